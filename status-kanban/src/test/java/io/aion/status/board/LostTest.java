package io.aion.status.board;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests which kanban (messages) from service a to service b the board (the live status) counts as lost: those that are
 * neither handled, queued nor dead-lettered after a grace period of 15 s. In the fixture, {@code send(service, time)}
 * logs an output and returns its ID, {@code handle(service, id, start, end)} logs that it was handled, and
 * {@code depths(deadLetters, time)} reports the queue lengths in {@code waiting}. Most tests first let b handle one
 * kanban, because the board counts losses only for a receiver that reports its inputs ("parents"). {@code lost(time)}
 * returns the board's count at that time.
 */
class LostTest extends BoardFixture {

    /** A named queue is one that a microservice chooses itself, outside the routes of services.yml. */
    @Test
    void lossUnknownSinceIsKeptWhileQueueDepthsAreUnknown() {
        String since = "2026-03-02T08:00:00Z";
        // The last argument says since when a named queue has been full, and may have dropped kanban uncounted.
        board.updateDepths(
                new ReportedDepths(Map.of(), Map.of(), 0, 0, Map.of(), Optional.of(Instant.parse(since))), START);
        board.markDepthsUnknown();
        assertThat(board.snapshot(START).totals().lossUnknownSince()).isEqualTo(since);
    }

    @Test
    void kanbanSentToANamedQueueIsCountedAndNotLost() {
        // Arguments: ID, flow, parents, service, instance, key, target device, whether the key is a named queue, and
        // the times of sending, handler start and handler end.
        board.recordFinished(new FinishedKanban("x", "x", List.of(), "a", 1, "my.queue", "", true, START, 0, 0), START);
        depths(0);
        assertThat(lost(START + 16 * SECOND)).isZero();
        BoardState.Line line = line(board.snapshot(START + SECOND), "a");
        assertThat(line.out()).isEqualTo(1);
    }

    @Test
    void kanbanSentToAnotherDeviceIsNotLost() {
        handle("b", send("a", START), START, START);
        // "x" goes to the device "edge-2", and "y" below stays on this device.
        board.recordFinished(
                new FinishedKanban("x", "x", List.of(), "a", 1, "default", "edge-2", false, START, 0, 0), START);
        depths(0);
        assertThat(lost(START + 16 * SECOND)).isZero();
        assertThat(line(board.snapshot(START), "a").out()).isEqualTo(2);
        assertThat(line(board.snapshot(START), "a").lastOut())
                .isEqualTo(new BoardState.LastOut("x", "x", "default", "edge-2", IsoTimes.formatMicros(START)));
        board.recordFinished(new FinishedKanban("y", "y", List.of(), "a", 1, "default", "", false, START, 0, 0), START);
        assertThat(lost(START + 16 * SECOND)).as("the local kanban y is lost").isEqualTo(1);
    }

    @Test
    void batchedKanbanCountAsWaitingUntilTheirBatchLeavesTheQueue() {
        handle("b", send("a", START), START, START);
        // 30 readings travel in three batches of ten, and b handles the first batch.
        for (int n = 0; n < 30; n++) {
            FinishedKanban reading = new FinishedKanban("r" + n, "r" + n, List.of(), "a", 1, "default", START, 0, 0);
            board.recordFinished(reading, START);
            board.recordBatched(reading, n / 10, START);
        }
        for (int n = 0; n < 10; n++) {
            handle("b", "r" + n, START, START);
        }
        send("a", START);
        long later = START + 16 * SECOND;

        // Three messages wait: two batches and one single kanban, which are 21 kanban.
        waiting.put(B, 3L);
        depths(0, later);
        assertThat(board.snapshot(later).totals().waiting()).isEqualTo(21);
        assertThat(lost(later)).isZero();

        waiting.put(B, 0L);
        depths(0, later);
        assertThat(board.snapshot(later).totals().waiting()).isZero();
        assertThat(lost(later)).isEqualTo(21);
    }

    @Test
    void replacedProgramHasNoLossesUntilItReportsAnInput() {
        String file = "microservices:\n  a: {nextService: {default: [{name: b}]}}\n  b: %s\n";
        board.updateRoutes(
                parse(file.formatted("{readyMade: {sql: {url: 'sqlite:b.db', table: b}}}")), START - 60 * SECOND);
        handle("b", send("a", START), START, START);
        board.updateRoutes(parse(file.formatted("{command: [plain]}")), START);
        // The old program, an SQL connector, handles one more kanban. The new one may never report its inputs, so x and
        // y do not count as lost.
        handle("b", send("a", START), START, START);
        long later = START + 70 * SECOND;
        for (String id : List.of("x", "y")) {
            board.recordFinished(new FinishedKanban(id, id, List.of(), "a", 1, "default", later, 0, 0), later);
        }
        depths(0, later);
        assertThat(lost(later + 16 * SECOND)).isZero();

        // The new program reports an input, so the next missing kanban, z, counts.
        handle("b", "y", later, later);
        board.recordFinished(new FinishedKanban("z", "z", List.of(), "a", 1, "default", later, 0, 0), later);
        assertThat(lost(later + 16 * SECOND)).isEqualTo(1);
    }

    private static ServicesFile parse(String text) {
        return ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }

    @Test
    void kanbanMissingAfterTheGracePeriodIsLost() {
        handle("b", send("a", START), START, START);
        send("a", START);
        depths(0);
        assertThat(lost(START + 14 * SECOND)).isZero();
        assertThat(lost(START + 16 * SECOND)).isEqualTo(1);
    }

    @Test
    void aClockThatIsSetBackHidesNeitherRatesNorLosses() {
        handle("b", send("a", START), START, START);
        send("a", START);
        depths(0);
        long back = START - 3_600 * SECOND;
        // 50 kanban in 5 s.
        for (int i = 0; i < 50; i++) {
            send("a", back + i * SECOND / 10);
        }
        assertThat(line(board.snapshot(back + 5 * SECOND), "a").outRate()).isEqualTo(10.0);
        // Only the kanban from before the clock change is overdue.
        assertThat(lost(back + 5 * SECOND)).isEqualTo(1);
    }

    @Test
    void kanbanDroppedByAnOperatorIsNotLost() {
        handle("b", send("a", START), START, START);
        send("a", START);
        send("a", START);
        board.recordBacklogRemoved("b");
        send("a", START);
        depths(0);
        assertThat(lost(START + 16 * SECOND))
                .as("only the kanban sent after the operator dropped the backlog")
                .isEqualTo(1);
    }

    @Test
    void queuedOrDeadLetteredKanbanIsNotLost() {
        handle("b", send("a", START), START, START);
        send("a", START);
        send("a", START);
        depths(0);
        assertThat(lost(START + 16 * SECOND)).isEqualTo(2);
        waiting.put(B, 1L);
        depths(0);
        assertThat(lost(START + 16 * SECOND)).isEqualTo(1);
        depths(1);
        assertThat(lost(START + 16 * SECOND)).isZero();
    }

    @Test
    void kanbanSentBeforeTheFirstDepthReportIsNotLost() {
        Board restarted = new Board(Board.MemoryLimits.DEFAULT);
        restarted.updateRoutes(chain(), START);
        // x and y were sent 30 s before the first report, and never arrive. z shows that b reports its inputs.
        long before = START - 30 * SECOND;
        restarted.recordFinished(new FinishedKanban("x", "x", List.of(), "a", 1, "default", before, 0, 0), START);
        restarted.updateDepths(counts(0), START);
        restarted.recordFinished(new FinishedKanban("y", "y", List.of(), "a", 1, "default", before, 0, 0), START);
        restarted.recordFinished(new FinishedKanban("z", "z", List.of("w"), "b", 1, "", START, START, START), START);
        assertThat(restarted.snapshot(START + 60 * SECOND).totals().lost()).isZero();
        // A kanban sent after the report does count.
        long later = START + 60 * SECOND;
        restarted.recordFinished(new FinishedKanban("n", "n", List.of(), "a", 1, "default", later, 0, 0), later);
        assertThat(restarted.snapshot(later + 16 * SECOND).totals().lost()).isEqualTo(1);
    }

    @Test
    void kanbanSentWhileQueueDepthsAreUnknownIsNotLost() {
        handle("b", send("a", START), START, START);
        send("a", START);
        depths(0);
        assertThat(lost(START + 16 * SECOND)).isEqualTo(1);
        board.markDepthsUnknown();
        String pendingId = send("a", START + 20 * SECOND);
        assertThat(lost(START + 60 * SECOND))
                .as("the count is frozen while the depths are unknown")
                .isEqualTo(1);
        long back = START + 70 * SECOND;
        depths(0, back);
        assertThat(lost(back + SECOND))
                .as("the count stays frozen for the grace period, so that the log can catch up")
                .isEqualTo(1);
        handle("b", pendingId, back, back);
        assertThat(lost(back + 16 * SECOND)).isEqualTo(1);
    }

    @Test
    void resentDeadLettersDoNotHideALoss() {
        handle("b", send("a", START), START, START);
        String pendingId = send("a", START);
        depths(1);
        assertThat(lost(START + 16 * SECOND)).isZero();
        // An operator resends the dead letter, and b handles it. The next kanban never arrives.
        handle("b", pendingId, START + 20 * SECOND, START + 20 * SECOND);
        depths(0, START + 21 * SECOND);
        send("a", START + 30 * SECOND);
        assertThat(lost(START + 46 * SECOND)).isEqualTo(1);
    }

    @Test
    void lostAtRecordsWhenTheLossLastIncreased() {
        handle("b", send("a", START), START, START);
        depths(0);
        assertThat(board.snapshot(START + 16 * SECOND).totals().lostAt()).isNull();
        send("a", START);
        String first = IsoTimes.formatMicros(START + 17 * SECOND);
        assertThat(board.snapshot(START + 17 * SECOND).totals().lostAt()).isEqualTo(first);
        // While another kanban waits in the queue, the count of lost ones drops to 0. Then it returns to 1.
        waiting.put(B, 1L);
        depths(0, START + 18 * SECOND);
        waiting.put(B, 0L);
        depths(0, START + 19 * SECOND);
        assertThat(board.snapshot(START + 20 * SECOND).totals().lostAt())
                .as("returning to the earlier count is not a new loss")
                .isEqualTo(first);
        send("a", START);
        depths(0, START + 30 * SECOND);
        assertThat(board.snapshot(START + 90 * SECOND).totals().lostAt())
                .isEqualTo(IsoTimes.formatMicros(START + 30 * SECOND));
    }

    @Test
    void newLossUpdatesLostAtAfterThreeOverdueKanbanArrivedAfterAll() {
        handle("b", send("a", START), START, START);
        String[] late = {send("a", START), send("a", START), send("a", START)};
        depths(0);
        assertThat(lost(START + 16 * SECOND)).isEqualTo(3);
        for (String id : late) {
            handle("b", id, START + 17 * SECOND, START + 17 * SECOND);
        }
        assertThat(lost(START + 18 * SECOND)).isZero();
        send("a", START + 20 * SECOND);
        assertThat(board.snapshot(START + 40 * SECOND).totals().lostAt())
                .isEqualTo(IsoTimes.formatMicros(START + 40 * SECOND));
    }

    @Test
    void kanbanDeliveredSinceTheLastDepthReportIsNotLost() {
        handle("b", send("a", START), START, START);
        send("a", START);
        // The queue's own depth is 0, but the management API still counts 1 waiting (0 unacknowledged, 0 dequeued). The
        // fixture starts with 3 dead letters, so none is new.
        board.updateDepths(
                new ReportedDepths(
                        Map.of(B, 0L),
                        Map.of(B, new ReportedDepths.ApiCounts(1, 0, 0)),
                        3,
                        0,
                        Map.of(),
                        Optional.empty()),
                START + 16 * SECOND);
        assertThat(lost(START + 16 * SECOND)).isZero();
    }

    @Test
    void deadLettersOfAServiceThatReportsNoParentsDoNotHideALoss() {
        // a now sends to b and c. c never reports an input, and the dead letter is its copy of the first kanban.
        ServicesFile wider = Chains.file(Chains.service("a", "b", "c"), Chains.service("b"), Chains.service("c"));
        board.updateRoutes(wider, START - 30 * SECOND);
        handle("b", send("a", START), START, START);
        depths(1, START + SECOND);
        depths(1, START + 2 * SECOND);
        send("a", START + 3 * SECOND);
        assertThat(lost(START + 20 * SECOND)).isEqualTo(1);
    }

    @Test
    void kanbanDeadLetteredBeforeItsReceiverReportedAParentIsNotLost() {
        send("a", START);
        depths(1, START + 16 * SECOND);
        depths(1, START + 17 * SECOND);
        handle("b", send("a", START + 17 * SECOND), START + 17 * SECOND, START + 17 * SECOND);
        assertThat(lost(START + 40 * SECOND)).isZero();
    }

    @Test
    void kanbanHandledWithoutAnOutputIsNotLost() {
        handle("b", send("a", START), START, START);
        String pendingId = send("a", START);
        depths(0);
        board.recordHandled(B, pendingId, pendingId, START + 3);
        assertThat(lost(START + 16 * SECOND)).isZero();
        assertThat(line(board.snapshot(START + SECOND), "b").in()).isEqualTo(2);
    }

    @Test
    void kanbanForAServiceThatReportsNoParentsIsNotLost() {
        send("a", START);
        depths(0);
        assertThat(lost(START + 60 * SECOND)).isZero();
    }

    @Test
    void kanbanForAQueueOfUnknownDepthIsNotLost() {
        handle("b", send("a", START), START, START);
        send("a", START);
        waiting.remove(B);
        depths(0);
        assertThat(lost(START + 60 * SECOND)).isZero();
    }

    @Test
    void kanbanLoggedAfterTheOutputThatItCausedIsNotLost() {
        handle("b", "late", START, START);
        board.recordFinished(new FinishedKanban("late", "late", List.of(), "a", 1, "default", START, 0, 0), START);
        depths(0);
        assertThat(lost(START + 60 * SECOND)).isZero();
    }

    @Test
    void aLongQueueMakesNoFalseLoss() {
        handle("b", send("a", START), START, START);
        String[] ids = new String[500];
        for (int i = 0; i < 500; i++) {
            ids[i] = send("a", START + i);
        }
        waiting.put(B, 500L);
        depths(0);
        assertThat(lost(START + 60 * SECOND)).isZero();
        for (int i = 0; i < 500; i++) {
            handle("b", ids[i], START + i, START + i);
            waiting.put(B, 499L - i);
            depths(0);
            assertThat(lost(START + 60 * SECOND)).isZero();
        }
    }

    @Test
    void kanbanIsNotLostWhileLossDetectionIsSuspended() {
        handle("b", send("a", START), START, START);
        send("a", START);

        board.suspendLossDetection();
        // This report resumes the detection, after a grace period that ends at 35 s.
        depths(0, START + 20 * SECOND);

        assertThat(lost(START + 30 * SECOND)).isZero();
        assertThat(lost(START + 40 * SECOND)).as("detection has resumed").isEqualTo(1);
    }

    @Test
    void kanbanDroppedBeforeItWasCountedAsDeadIsNotLost() {
        handle("b", send("a", START), START, START);

        board.recordDropped(B, send("a", START));

        assertThat(lost(START + 60 * SECOND)).isZero();
    }

    @Test
    void removingAndRestoringAnEdgeCausesNoFalseLoss() {
        handle("b", send("a", START), START, START);
        send("a", START);

        // Reroutes a from b to c, and back. An edge is a route between two services.
        board.updateRoutes(Chains.file(Chains.service("a", "c"), Chains.service("b"), Chains.service("c")), START);
        board.updateRoutes(chain(), START);
        board.updateRoutes(chain(), START);
        send("a", START);

        assertThat(lost(START + 60 * SECOND)).isZero();
    }

    @Test
    void backlogIsNotLostWhileTheLogLagsBehindItsQueue() {
        handle("b", send("a", START), START, START);
        String first = send("a", START);
        String second = send("a", START);
        // b handles the first kanban a minute late. The second gets another grace period, as b is catching up.
        long later = START + 60 * SECOND;

        board.recordFinished(new FinishedKanban("x", first, List.of(first), "b", 1, "", later, later, later), later);

        assertThat(lost(later + SECOND)).isZero();
        assertThat(lost(later + 16 * SECOND)).isEqualTo(1);
        handle("b", second, later, later);
        assertThat(board.snapshot(later + 17 * SECOND).totals().lostAt())
                .as("the second kanban has arrived after all")
                .isNull();
    }

    @Test
    void newEdgeCountsOnlyOnceItsQueueIsCertainlyBound() {
        handle("b", send("a", START), START, START);
        handle("c", "some", START, START);
        // Adds a route (an edge) from a to c. The next kanban reaches only b, since c's queue may not be bound yet.
        ServicesFile wider = Chains.file(Chains.service("a", "b", "c"), Chains.service("b"), Chains.service("c"));
        board.updateRoutes(wider, START);
        String pendingId = send("a", START + 1);
        handle("b", pendingId, START + 1, START + 1);
        depths(0);
        assertThat(lost(START + 60 * SECOND)).isZero();
        // 16 s later, a kanban that reaches only b counts as lost at c.
        board.recordFinished(
                new FinishedKanban("n", "n", List.of(), "a", 1, "default", START, 0, 0), START + 16 * SECOND);
        handle("b", "n", START + 1, START + 1);
        assertThat(lost(START + 60 * SECOND)).isEqualTo(1);
    }
}
