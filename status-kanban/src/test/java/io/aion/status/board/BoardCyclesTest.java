package io.aion.status.board;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.parser.ServicesParser;
import io.aion.status.cycle.CycleState;
import io.aion.status.cycle.CycleState.CauseCount;
import io.aion.status.cycle.CycleState.Delays;
import io.aion.status.cycle.ProcessWaits;
import io.aion.topology.Names.Instance;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

/**
 * Tests how the board (the live status) counts late cycles and names their causes, on a simulated clock in
 * microseconds. The source "sensor" must send a kanban (message) every 10 ms, and the receiver "control" must handle
 * each within 10 ms; {@code onTime()} is a percentage. The causes are "program" (sent late), "queue" (slow delivery),
 * "handler" (slow handling), "standstill" (no activity), "core" (waited for a CPU) and "collector" (garbage
 * collection). A cycle is one such period of 10 ms, and the goal is 99.9 % on time.
 */
class BoardCyclesTest {

    private static final long MS = 1_000;
    private static final long SECOND = 1_000 * MS;
    private static final long CYCLE = 10 * MS;
    private static final long START = 1_800_000_000L * SECOND;

    private final Board board = new Board(Board.MemoryLimits.DEFAULT);
    private final PriorityQueue<FinishedKanban> log =
            new PriorityQueue<>(Comparator.comparingLong(FinishedKanban::sentAt));
    /** The waits of the processes, keyed by the second at whose end they are sampled. */
    private final Map<Integer, ProcessWaits> waits = new HashMap<>();

    /** The sample for all other seconds: the CPU wait, the garbage collection pause, and the competing program. */
    private ProcessWaits defaultWaits = new ProcessWaits(0, 0, "");

    private int second;
    private int ids;
    private long handlerFreeAt;

    BoardCyclesTest() {
        applyCycle("10ms", "99.9%");
    }

    private void applyCycle(String cycle, String goal) {
        String text = """
                microservices:
                  sensor: {cycle: %1$s, onTime: %2$s, nextService: {default: [{name: control}]}}
                  control: {cycle: %1$s, onTime: %2$s}
                  other: {}
                """.formatted(cycle, goal);
        board.updateRoutes(
                ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "test")
                        .file()
                        .orElseThrow(),
                START + second * SECOND);
    }

    private String send(long at) {
        String id = "k" + ids++;
        log.add(new FinishedKanban(id, id, List.of(), "sensor", 1, "default", START + at, 0, 0));
        return id;
    }

    /** Sends a kanban. The handler starts after the delivery time, or later if it is still busy. */
    private void deliver(long at, long deliveryTime, long handlingTime) {
        String id = send(at);
        long entered = Math.max(START + at + deliveryTime, handlerFreeAt);
        handlerFreeAt = entered + handlingTime;
        log.add(new FinishedKanban("r" + id, id, List.of(id), "control", 1, "", handlerFreeAt, entered, handlerFreeAt));
    }

    /** Sends kanban that no receiver handles. The function gives the send time of the nth. */
    private void sendAll(int count, IntToLongFunction at) {
        for (int n = 0; n < count; n++) {
            send(at.applyAsLong(n));
        }
    }

    /** Sends one kanban per cycle. The functions give the delivery time and the handling time of the nth. */
    private void deliverAll(int count, IntToLongFunction deliveryTime, IntToLongFunction handlingTime) {
        for (int n = 0; n < count; n++) {
            deliver(n * CYCLE, deliveryTime.applyAsLong(n), handlingTime.applyAsLong(n));
        }
    }

    /** Advances to second {@code end}. The board reads the log 100 ms late. */
    private void runUntil(int end) {
        while (second < end) {
            long now = START + ++second * SECOND;
            while (!log.isEmpty() && log.peek().sentAt() + 100 * MS <= now) {
                FinishedKanban next = log.remove();
                board.recordFinished(next, next.sentAt() + 100 * MS);
            }
            ProcessWaits sample = waits.getOrDefault(second, defaultWaits);
            board.cycles()
                    .tick(
                            now,
                            SECOND,
                            true,
                            Map.of(new Instance("sensor", 1), sample, new Instance("control", 1), sample));
        }
    }

    private CycleState sensor() {
        return board.snapshot(START).cycles().getFirst();
    }

    private CycleState control() {
        return board.snapshot(START).cycles().getLast();
    }

    private static Delays delays(CycleState state) {
        return requireNonNull(state.delays());
    }

    @Test
    void jitterWithinACycleIsOnTime() {
        for (int n = 0; n < 1_000; n++) {
            // Each is sent 0 to 8 ms late, and takes 1 ms to deliver and 0.1 ms to handle.
            deliver(n * CYCLE + (n * 7 + 5) % 9 * MS, MS, 100);
        }
        runUntil(13);
        assertThat(board.cycles().states()).hasSize(2).allSatisfy(state -> {
            assertThat(state.onTime()).isEqualTo(100);
            assertThat(state.cycles()).isBetween(999L, 1_000L);
            assertThat(state.belowGoal()).isFalse();
        });
        assertThat(delays(control()).p50Ms()).isEqualTo(1.1);
    }

    @Test
    void aSourceThatCatchesUpHasStillMissedTheCyclesBetween() {
        // Kanban 500 is 74 ms late, and the next seven follow 0.1 ms apart. The last of them is on time.
        sendAll(1_000, n -> n >= 500 && n <= 507 ? 5_074 * MS + (n - 500) * 100 : n * CYCLE);
        runUntil(13);
        assertThat(sensor().causes()).containsExactly(new CauseCount("program", 7));
        assertThat(sensor().cycles()).isEqualTo(1_000);
        assertThat(sensor().onTime()).isEqualTo(99.3);
        assertThat(sensor().belowGoal()).isTrue();
        assertThat(delays(sensor()).longestMs()).isEqualTo(74);
        // The send times around the longest delay, in ms after kanban 500 was due.
        assertThat(delays(sensor()).nearbyMs()).contains(-10.0, 74.0, 74.7, 80.0);
    }

    @Test
    void sourceThatIsTooSlowMissesAProportionalShareOfCycles() {
        sendAll(800, n -> n * 12_500L); // every 12.5 ms, so it meets 4 of 5 cycles
        runUntil(13);
        assertThat(sensor().onTime()).isBetween(79.5, 80.5);
    }

    @Test
    void stalledSourceMissesCyclesButItsReceiverDoesNot() {
        // The source sends only during the first second.
        deliverAll(100, _ -> MS, _ -> MS);
        runUntil(21);
        assertThat(sensor().causes()).singleElement().returns("standstill", CauseCount::cause);
        assertThat(sensor().late()).isBetween(1_000L, 2_000L);
        assertThat(control().onTime()).isEqualTo(100);

        // The source resumes after 20 s, which are 2,000 cycles.
        sendAll(100, n -> 21_005 * MS + n * CYCLE);
        runUntil(25);
        assertThat(sensor().late()).as("each missed cycle counts once").isEqualTo(2_000);
        assertThat(delays(sensor()).longestMs()).isEqualTo(20_005);
        assertThat(delays(sensor()).p50Ms()).isBetween(8_000.0, 11_000.0);
    }

    @Test
    void aSourceThatNeverSendsHasTimeToStart() {
        runUntil(30); // A source gets 30 s to start.
        assertThat(sensor().onTime()).isNull();
        runUntil(45);
        assertThat(sensor().onTime()).isZero();
    }

    @Test
    void theStartOfAProgramIsNotLate() {
        // The receiver takes 3 s to start, so the first kanban and those behind it wait.
        deliverAll(1_000, n -> n == 0 ? 3 * SECOND : MS, _ -> MS);
        runUntil(13);
        assertThat(control().onTime()).isEqualTo(100);
    }

    @Test
    void aLogThatIsReadLateMakesNoCycleLate() {
        deliverAll(3_000, _ -> MS, _ -> MS);
        // The board reads the log at half speed, and falls ever further behind.
        for (int tick = 1; tick <= 62; tick++) {
            long now = START + tick * SECOND;
            while (!log.isEmpty() && log.peek().sentAt() < START + tick * SECOND / 2) {
                board.recordFinished(log.remove(), now);
            }
            board.cycles().tick(now, SECOND, true, Map.of());
        }
        assertThat(board.cycles().states()).extracting(CycleState::onTime).containsExactly(100.0, 100.0);
    }

    @Test
    void kanbanBehindALateOneShareItsCause() {
        // Handling one kanban for 52 ms makes 5 cycles late, and delivering one in 35 ms makes 3 late.
        deliverAll(1_000, n -> n == 800 ? 35 * MS : MS, n -> n == 600 ? 52 * MS : MS);
        runUntil(13);
        assertThat(control().causes()).containsExactly(new CauseCount("handler", 5), new CauseCount("queue", 3));
        assertThat(delays(control()).longestCause()).isEqualTo("handler");
        // 1 ms of delivery and 52 ms of handling.
        assertThat(delays(control()).longestMs()).isEqualTo(53);
    }

    @Test
    void aHandlerThatIsTooSlowStaysTheCauseAsItsBacklogGrows() {
        // The process also waits 50 ms per second for a CPU, which is too little to explain the delay.
        defaultWaits = new ProcessWaits(50 * MS, 0, "camera");
        deliverAll(6_000, _ -> MS, _ -> 30 * MS);
        runUntil(60);
        assertThat(control().onTime()).isZero();
        assertThat(control().causes()).singleElement().returns("handler", CauseCount::cause);
        // Each kanban takes 20 ms too long, so the delay grows to about 40 s in a minute.
        assertThat(control().late()).isBetween(4_300L, 5_000L);
        assertThat(delays(control()).longestMs()).isBetween(35_000.0, 42_000.0);
    }

    @Test
    void kanbanThatAReceiverDoesNotTakeAreLate() {
        deliverAll(100, _ -> MS, _ -> MS);
        sendAll(100, n -> SECOND + n * CYCLE);
        runUntil(20);
        assertThat(control().causes()).containsExactly(new CauseCount("standstill", 100));
    }

    @Test
    void receiverThatNeverReportsAHandledKanbanIsNotMeasured() {
        sendAll(100, n -> n * CYCLE);
        runUntil(20);
        assertThat(control().onTime()).isNull();
    }

    @Test
    void cpuWaitOrGcPauseIsTheCauseOnlyIfItExplainsTheDelay() {
        // A steady CPU wait of up to 50 ms per second counts as normal. Only the excess can explain a delay.
        defaultWaits = new ProcessWaits(60 * MS, 0, "");
        waits.put(1, new ProcessWaits(900 * MS, 900 * MS, "")); // the start
        waits.put(12, new ProcessWaits(70 * MS, 5 * MS, "camera"));
        waits.put(6, new ProcessWaits(115 * MS, 0, "camera"));
        waits.put(9, new ProcessWaits(60 * MS, 50 * MS, ""));
        // Handling is slow at 5.5 s (with a CPU wait), 8.5 s (with a collection) and 11.5 s (with only short waits).
        deliverAll(1_400, _ -> MS, n -> n > 500 && n % 300 == 250 ? 52 * MS : MS);
        runUntil(17);
        assertThat(control().causes())
                .containsExactlyInAnyOrder(
                        new CauseCount("handler", 5), new CauseCount("core", 5), new CauseCount("collector", 5));
        // The rival is the program that competed for the CPU.
        assertThat(control().rival()).isEqualTo("camera");
    }

    @Test
    void aProgramWhoseClockJumpsIsNotLate() {
        sendAll(300, n -> n * CYCLE);
        runUntil(4);
        // At second 4, the sensor sends a kanban whose timestamp is an hour ahead.
        board.recordFinished(
                new FinishedKanban("x", "x", List.of(), "sensor", 1, "default", START + 3_600 * SECOND, 0, 0),
                START + 4 * SECOND);
        runUntil(20);
        assertThat(sensor().clockJumpedAt()).isNotNull();
        assertThat(sensor().late()).isZero();
    }

    @Test
    void lateCyclesLeaveTheWindowAfterAnHour() {
        applyCycle("1s", "100%");
        // From second 10, all kanban are shifted by 1.5 s, which misses one cycle. lateByStep() counts the late cycles
        // in each of the last 60 minutes.
        sendAll(3_700, n -> n * SECOND + (n >= 10 ? 1_500 * MS : 0));
        runUntil(125);
        assertThat(sensor().lateByStep()).hasSize(60).endsWith(1L, 0L, 0L);
        assertThat(sensor().belowGoal()).isTrue();
        runUntil(3_690);
        assertThat(sensor().belowGoal()).isFalse();
    }

    @Test
    void newGoalKeepsTheCountsAndNewCycleLengthResetsThem() {
        // 80 % of the cycles are on time, which meets the new goal of 75 %.
        sendAll(800, n -> n * 12_500L);
        runUntil(12);
        applyCycle("10ms", "75%");
        runUntil(13);
        assertThat(sensor().late()).isPositive();
        assertThat(sensor().belowGoal()).isFalse();
        applyCycle("20ms", "75%");
        assertThat(sensor().cycles()).isZero();
    }
}
