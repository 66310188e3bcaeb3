package io.aion.status.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.parser.ServicesParser;
import io.aion.status.board.Board;
import io.aion.status.board.FinishedKanban;
import io.aion.status.board.ReportedDepths;
import io.aion.status.cache.TestTemplates;
import io.aion.status.history.LastDay.ServiceDay;
import io.aion.testing.OnServers;
import io.aion.testing.TestRedis;
import io.aion.topology.Names.Instance;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Tests the 24-hour history of the board (the live status) on a real Redis. The history has 288 periods of five
 * minutes, each with the rates and the longest queue of every microservice. A cycle is the interval at which a
 * microservice must send a kanban (message).
 */
@OnServers
class BoardHistoryTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    /** The index of the current period, which is the last. {@code NOW - 12} is an hour earlier. */
    private static final int NOW = HistoryPeriod.PERIODS_PER_DAY - 1;

    private final String namespace = UUID.randomUUID().toString();
    private final StringRedisTemplate redis = TestTemplates.of(TestRedis.get().url());

    @Test
    void keepsRatesAndTheLongestQueueOverARestart() {
        simulateRun(NOON, 30, 7);
        simulateRun(NOON.plusSeconds(60), 10, 2);
        LastDay day = readLastDay(NOON.plusSeconds(3_600));
        assertThat(day.from()).isEqualTo("2026-02-28T13:05:00Z");
        // A period is "watched" if AION ran in it. Both runs fall into the period that starts at noon.
        assertThat(day.watched()).hasSize(288).containsOnlyOnce(true);
        assertThat(day.watched().get(NOW - 12)).isTrue();
        ServiceDay reader = day.services().getFirst();
        assertThat(reader.handled().get(NOW - 12))
                .as("30 + 10 kanban in two runs of 10 s")
                .isEqualTo(2.0);
        assertThat(reader.waiting().get(NOW - 12))
                .as("7 kanban at each of two instances")
                .isEqualTo(14);
    }

    @Test
    void nextDayOverwritesTheSamePeriodOfThePreviousDay() {
        Instant tomorrow = NOON.plus(Duration.ofDays(1));
        simulateRun(NOON, 30, 7);
        assertThat(readLastDay(tomorrow).services()).isEmpty();
        simulateRun(tomorrow, 10, 0);
        // The Redis hash has one field per period.
        assertThat(redis.opsForHash().size("aion:history:" + namespace)).isEqualTo(1);
        assertThat(readLastDay(tomorrow).services().getFirst().handled().get(NOW))
                .isEqualTo(1.0);
        assertThat(readLastDay(NOON).services())
                .as("tomorrow's data is hidden if the clock is set back")
                .isEmpty();
    }

    @Test
    void keepsTheBestResultOfACycleThatWasMeasuredForAMinute() {
        // This run is perfect, but lasts only 30 s.
        sendAtInterval(30, 1_000_000);
        assertThat(new BestCycleStore(redis, namespace).all()).isEmpty();
        // Sending every 1.25 s meets about 80 % of the cycles. Every 2 s is worse, and is not kept.
        sendAtInterval(101, 1_250_000);
        sendAtInterval(101, 2_000_000);
        assertThat(new BestCycleStore(redis, namespace).all()).singleElement().satisfies(kept -> {
            assertThat(kept.cycleMs()).isEqualTo(1_000);
            assertThat(kept.onTime()).isBetween(79.0, 82.0);
        });
    }

    /** Simulates a run of AION in which a source with a cycle of 1 s sends every {@code micros} microseconds. */
    private void sendAtInterval(int count, long micros) {
        Board board = new Board(Board.MemoryLimits.DEFAULT);
        board.updateRoutes(
                ServicesParser.parse("microservices: {a: {cycle: 1s}}".getBytes(StandardCharsets.UTF_8), "services.yml")
                        .file()
                        .orElseThrow(),
                1);
        for (int i = 1; i <= count; i++) {
            board.recordFinished(
                    new FinishedKanban("k" + i, "k" + i, List.of(), "a", 1, "default", i * micros, 0, 0), i * micros);
            board.cycles().tick(i * micros, micros, true, Map.of());
        }
        try (BoardHistory history = history(board, NOON)) {
            history.sample(0);
        }
    }

    /**
     * Simulates a run of AION in which the reader handles {@code handled} kanban in 10 s, while {@code waitingAtEach}
     * wait at each of its two instances.
     */
    private void simulateRun(Instant at, int handled, long waitingAtEach) {
        Board board = new Board(Board.MemoryLimits.DEFAULT);
        board.updateRoutes(
                ServicesParser.parse(
                                "microservices:\n  reader:\n    scale: 2\n".getBytes(StandardCharsets.UTF_8),
                                "services.yml")
                        .file()
                        .orElseThrow(),
                1);
        finish(board, "from before the start");
        try (BoardHistory history = history(board, at)) {
            history.sample(0);
            for (int i = 0; i < handled; i++) {
                finish(board, "k" + i);
            }
            Map<Instance, Long> waiting =
                    Map.of(new Instance("reader", 1), waitingAtEach, new Instance("reader", 2), waitingAtEach);
            board.updateDepths(new ReportedDepths(waiting, Map.of(), 0, 0, Map.of(), Optional.empty()), 1);
            history.sample(Duration.ofSeconds(10).toNanos());
        }
    }

    private static void finish(Board board, String id) {
        board.recordFinished(new FinishedKanban(id, id, List.of("parent of " + id), "reader", 1, "", 1, 1, 1), 1);
    }

    private LastDay readLastDay(Instant at) {
        try (BoardHistory history = history(new Board(Board.MemoryLimits.DEFAULT), at)) {
            return history.lastDay(name -> true);
        }
    }

    private BoardHistory history(Board board, Instant at) {
        return new BoardHistory(() -> board.snapshot(1), redis, namespace, Clock.fixed(at, ZoneOffset.UTC));
    }
}
