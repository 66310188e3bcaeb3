package io.aion.status.board;

import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Provides a {@link Board} (the live status), and methods that feed it log entries and queue depths. */
abstract class BoardFixture {

    static final long SECOND = 1_000_000;
    static final long START = 1_800_000_000L * SECOND;
    static final Instance B = new Instance("b", 1);

    final Board board = new Board(new Board.MemoryLimits(10, 1_000, 100, Duration.ofSeconds(15)));
    final Map<Instance, Long> waiting = new HashMap<>(Map.of(B, 0L, new Instance("c", 1), 0L));
    /** The number of kanban that have left each queue. */
    long left;

    private int next;

    BoardFixture() {
        board.updateRoutes(chain(), START - 60 * SECOND);
        board.updateDepths(counts(3), START - 60 * SECOND);
    }

    String send(String service, long sent) {
        String id = "k" + next++;
        board.recordFinished(new FinishedKanban(id, id, List.of(), service, 1, "default", sent, 0, 0), START);
        return id;
    }

    void handle(String service, String parent, long entered, long left) {
        String id = "k" + next++;
        board.recordFinished(
                new FinishedKanban(id, parent, List.of(parent), service, 1, "default", left, entered, left), START);
    }

    /** Reports the queue depths, with {@code dead} new dead letters since the first report. */
    void depths(long dead) {
        depths(dead, START);
    }

    void depths(long dead, long now) {
        board.updateDepths(counts(3 + dead), now);
    }

    ReportedDepths counts(long dead) {
        Map<Instance, ReportedDepths.ApiCounts> counted = new HashMap<>();
        waiting.forEach((instance, length) ->
                counted.put(instance, new ReportedDepths.ApiCounts(length, Math.min(1, length), left)));
        return new ReportedDepths(waiting, counted, dead, 0, Map.of(), Optional.empty());
    }

    long lost(long now) {
        return board.snapshot(now).totals().lost();
    }

    static BoardState.Line line(BoardState state, String service) {
        return state.services().stream()
                .filter(line -> line.service().equals(service))
                .findFirst()
                .orElseThrow();
    }

    static ServicesFile chain() {
        return Chains.file(Chains.service("a", "b"), Chains.service("b"), Chains.service("c"));
    }
}
