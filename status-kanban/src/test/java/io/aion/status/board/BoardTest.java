package io.aion.status.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the counts and latencies of the board, which is the live status of microservices; a hop is the delivery of a
 * kanban (message) from "a" to "b". The inherited {@code send(service, sentAt)} logs an output and returns its ID, and
 * {@code handle(service, inputId, startedAt, endedAt)} logs its handling with one output. Times are in microseconds,
 * and {@code START} is 2027-01-15T08:00:00Z.
 */
class BoardTest extends BoardFixture {

    @Test
    void startupWaitIsShownAsLatencyOnlyUntilARealHopIsMeasured() {
        handle("b", send("a", START), START + SECOND, START + SECOND);
        String queued = send("a", START + SECOND / 2);
        assertThat(board.snapshot(START).totals())
                .extracting(BoardState.Totals::hopP99Ms, BoardState.Totals::hopsAreStarts)
                .containsExactly(1_000.0, true);

        handle("b", send("a", START + 2 * SECOND), START + 2 * SECOND + 400, START + 3 * SECOND);
        handle("b", queued, START + 3 * SECOND, START + 3 * SECOND);
        assertThat(board.snapshot(START).totals())
                .extracting(BoardState.Totals::hopP99Ms, BoardState.Totals::hopsAreStarts)
                .containsExactly(0.4, false);
    }

    @Test
    void showsTheLastKanbanInAndOutAndTheHop() {
        String kanbanId = send("a", START);
        handle("b", kanbanId, START + 2_000, START + 5_000);
        BoardState state = board.snapshot(START + SECOND);
        BoardState.Line line = line(state, "b");
        assertThat(line.in()).isEqualTo(1);
        assertThat(line.out()).isEqualTo(1);
        assertThat(line.lastIn()).isEqualTo(new BoardState.LastIn(kanbanId, kanbanId, "2027-01-15T08:00:00.002000Z"));
        assertThat(line.hopP50Ms()).isEqualTo(2.0);
        assertThat(line.ageMs()).isEqualTo(995); // since b's output at 5 ms
        assertThat(state.totals().hopP99Ms()).isEqualTo(2.0);
        assertThat(state.totals().kanban()).isEqualTo(2);
    }

    @Test
    void timeInTheDeadLetterQueueDoesNotCountAsHopLatency() {
        String kanbanId = send("a", START);
        board.recordResend(B, kanbanId, kanbanId, START + 360 * SECOND);
        handle("b", kanbanId, START + 360 * SECOND + 2_000, START + 361 * SECOND);

        assertThat(board.snapshot(START + 361 * SECOND).totals().hopP99Ms()).isEqualTo(2.0);
    }

    @Test
    void kanbanWithSeveralOutputsCountsAsOneInput() {
        String kanbanId = send("a", START);
        handle("b", kanbanId, START + 1, START + 2);
        handle("b", kanbanId, START + 1, START + 3);
        BoardState.Line line = line(board.snapshot(START + SECOND), "b");
        assertThat(line.in()).isEqualTo(1);
        assertThat(line.out()).isEqualTo(2);
    }

    @Test
    void ratesAreOverTheLastFiveSeconds() {
        for (int i = 0; i < 100; i++) {
            send("a", START + i * SECOND / 10);
        }
        assertThat(line(board.snapshot(START + 10 * SECOND), "a").outRate()).isEqualTo(10.0);
        assertThat(line(board.snapshot(START + 20 * SECOND), "a").outRate()).isZero();
    }

    @Test
    void totalsCountDuplicateAndReorderedKanban() {
        // The arguments: ID, flow, parents, service, instance, key, send time, and the handler's start and end. "y" is
        // older than "x", which has the same key. "z" has another key, so its order does not count.
        board.recordFinished(new FinishedKanban("x", "x", List.of(), "a", 1, "default", START + 5, 0, 0), START);
        board.recordFinished(new FinishedKanban("x", "x", List.of(), "a", 1, "default", START + 5, 0, 0), START);
        board.recordFinished(new FinishedKanban("y", "y", List.of(), "a", 1, "default", START + 4, 0, 0), START);
        board.recordFinished(new FinishedKanban("z", "z", List.of(), "a", 1, "other", START + 3, 0, 0), START);
        BoardState.Totals totals = board.snapshot(START).totals();
        assertThat(totals.kanban()).isEqualTo(3);
        assertThat(totals.repeated()).isEqualTo(1);
        assertThat(totals.reordered()).isEqualTo(1);
    }

    @Test
    void linesOfUnknownInstancesHaveALimit() {
        for (int number = 1; number < 1_000; number++) {
            board.recordFinished(
                    new FinishedKanban("", "", List.of(), "stranger", number, "default", START, 0, 0), START);
        }
        // The fixture allows 10 lines for instances that services.yml does not list, besides the listed ones.
        assertThat(board.snapshot(START).services()).hasSizeLessThanOrEqualTo(16);
    }
}
