package io.aion.status.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.LogMessage;
import io.aion.services.parser.ServicesParser;
import io.aion.status.board.Board;
import io.aion.status.board.BoardState;
import io.aion.status.board.Depths;
import io.aion.status.cycle.CycleState;
import io.aion.testing.Seeds;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** A chain a > b > c with a cycle of 1 ms. A board that reads summaries shows the same as one that opens each batch. */
class BatchSummaryBoardTest {

    private static final long SECOND = 1_000_000;
    private static final long START = 1_800_000_000L * SECOND;
    private static final int KANBAN = 12_000;
    private static final byte[] BODY = KanbanCodec.toJson(Kanban.empty());
    private static final String FILE = """
            microservices:
              a: {cycle: 1ms, nextService: {default: [{name: b}]}}
              b: {always: yes, cycle: 1ms, inMemory: yes, nextService: {default: [{name: c}]}}
              c: {always: yes, cycle: 1ms, inMemory: yes}
            """;

    @Test
    void aSteadyChainIsCountedWithoutItsBodies() {
        Seeds.forEach(1, random -> {
            List<LogEntry> log = new Chain(random).run(false);
            BoardState state =
                    read(log.stream().map(BatchSummaryBoardTest::withoutBody).toList(), true);

            assertSame(state, read(log, false));
            assertThat(state.services()).extracting(BoardState.Line::in).containsExactly(0L, 12_000L, 12_000L);
            assertThat(state.totals().lost()).isZero();
        });
    }

    @Test
    void lostUnloggedAndRepeatedKanbanAreFound() {
        Seeds.forEach(5, random -> {
            Chain chain = new Chain(random);
            List<LogEntry> log = chain.run(true);
            BoardState state = read(log, true);

            assertSame(state, read(log, false));
            assertThat(state.totals().lost()).isEqualTo(chain.lost);
            assertThat(state.totals().unlogged()).isEqualTo(30);
            assertThat(state.totals().repeated()).isEqualTo(chain.repeated);
        });
    }

    /** So the kanban of the first seconds had no partner, as when the board begins in the middle of the log. */
    @Test
    void matchingResumesAfterAGap() {
        List<LogEntry> log = new Chain(new Random(1)).run(false);
        log.removeIf(entry -> entry.exchange().equals("after.a") && entry.sent() < START + SECOND);
        List<LogEntry> closed = log.stream()
                .map(entry -> entry.sent() > START + 2 * SECOND ? withoutBody(entry) : entry)
                .toList();

        assertSame(read(closed, true), read(log, false));
    }

    /** With summaries, a hop also counts when its end is logged first. Causes and delays depend on the order of the log in the same way. */
    private static void assertSame(BoardState state, BoardState opened) {
        assertThat(state)
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*[hH]op.*", "cycles")
                .isEqualTo(opened);
        assertThat(counts(state.cycles())).isEqualTo(counts(opened.cycles()));
        assertThat(state.totals().hopP50Ms()).isEqualTo(0.3);
    }

    private static List<String> counts(List<CycleState> cycles) {
        return cycles.stream().map(one -> one.late() + " of " + one.cycles()).toList();
    }

    private static LogEntry withoutBody(LogEntry entry) {
        return new LogEntry(0, 0, entry.properties(), entry.exchange(), entry.routingKey(), new byte[0]);
    }

    private static BoardState read(List<LogEntry> log, boolean bySummary) {
        Board board = new Board(Board.Limits.DEFAULT);
        board.routes(ServicesParser.parse(FILE.getBytes(UTF_8), "test").file().orElseThrow(), START - SECOND);
        Depths.Count empty = new Depths.Count(0, 0, 0);
        board.depths(
                new Depths(Map.of(), Map.of(new Instance("b", 1), empty, new Instance("c", 1), empty), 0, 0),
                START - SECOND);
        int next = 0;
        for (long now = START; now < START + 40 * SECOND; now += SECOND) {
            for (; next < log.size() && log.get(next).sent() <= now; next++) {
                feed(board, log.get(next), bySummary);
            }
            board.expireBatches(now);
            board.cycles().tick(now, SECOND, true, Map.of());
        }
        return board.state(START + 40 * SECOND);
    }

    private static void feed(Board board, LogEntry message, boolean bySummary) {
        long now = message.sent();
        LogRecord.batch(message)
                .filter(_ -> bySummary)
                .ifPresentOrElse(
                        batch -> board.finished(batch, now),
                        () -> message.unpacked()
                                .forEach(entry -> LogRecord.read(entry).forEach(one -> board.finished(one, now))));
    }

    private static final class Chain {

        private final RandomGenerator random;
        private final List<LogEntry> log = new ArrayList<>();
        private long lost;
        private long repeated;

        Chain(RandomGenerator random) {
            this.random = random;
        }

        List<LogEntry> run(boolean faults) {
            List<Trail> a = new ArrayList<>();
            for (long sent = START; a.size() < KANBAN; sent += 1_000) {
                a.add(Trail.first(new UUID(sent / 1_000 << 16 | 0x7000, random.nextLong()).toString(), "a", 1, sent));
            }
            List<Trail> b = handle("b", a, faults);
            List<Trail> c = handle("c", b, faults);
            if (faults) {
                a.subList(6_000, 6_030).clear();
            }
            List.of(a, b, c).forEach(trails -> publish(trails, faults));
            log.sort(Comparator.comparingLong(LogEntry::sent));
            return log;
        }

        private List<Trail> handle(String service, List<Trail> inputs, boolean faults) {
            List<Trail> outputs = new ArrayList<>();
            long left = 0;
            for (Trail input : inputs) {
                if (faults && outputs.size() > 7_000 && random.nextInt(700) == 0) {
                    lost++;
                } else {
                    long entered = input.sent() + 300;
                    left = Math.max(left + 1, entered + random.nextInt(800));
                    outputs.add(new Trail(
                            service + input.id(),
                            input.flow(),
                            List.of(input.id()),
                            service,
                            1,
                            left,
                            entered,
                            left,
                            ""));
                }
            }
            return outputs;
        }

        /** With faults, some batches are too small for a summary, and some repeat the end of the one before. */
        private void publish(List<Trail> trails, boolean faults) {
            for (int from = 0; from < trails.size(); ) {
                int size = faults && random.nextInt(40) == 0 ? 3 : random.nextInt(32, 100);
                int to = trails.size() - from < 132 ? trails.size() : from + size;
                int again = faults && random.nextInt(60) == 0 ? Math.min(from, 20) : 0;
                repeated += again;
                log.add(entry(trails.subList(from - again, to)));
                from = to;
            }
        }

        private static LogEntry entry(List<Trail> trails) {
            Instance sender = new Instance(trails.getFirst().service(), 1);
            long now = trails.getLast().sent();
            boolean receipt = sender.service().equals("c");
            LogMessage message = receipt
                    ? LogMessage.receipt(sender, trails, now)
                    : LogMessage.batch(
                            sender,
                            trails.stream()
                                    .map(trail -> new LogBatch.Copy("default.1", trail, BODY))
                                    .toList(),
                            now);
            return new LogEntry(
                    0,
                    0,
                    message.properties(),
                    Names.after(sender.service()),
                    receipt ? Names.receiptKey(1) : Names.batchKey(1),
                    message.body());
        }
    }
}
