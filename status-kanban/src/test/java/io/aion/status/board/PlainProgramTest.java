package io.aion.status.board;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.topology.Names.Instance;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the board (the live status) for programs without AION's client, whose kanban (messages) have no IDs or times,
 * and which never report a handled input. The fixture's {@code left} is RabbitMQ's count of kanban that have left each
 * queue, and {@code depths(0)} reports it to the board. The board shows such kanban as "unreported".
 */
class PlainProgramTest extends BoardFixture {

    @Test
    void kanbanWithoutATimeIsDatedByItsArrival() {
        for (int i = 0; i < 5; i++) {
            board.recordFinished(new FinishedKanban("", "", List.of(), "a", 1, "default", 0, 0, 0), START);
        }

        BoardState.Line source = line(board.snapshot(START + SECOND), "a");
        assertThat(source.lastOut())
                .isNotNull()
                .extracting(BoardState.LastOut::at)
                .isEqualTo(IsoTimes.formatMicros(START));
        assertThat(source.ageMs()).isEqualTo(1_000);
        // 5 kanban, averaged over 5 s.
        assertThat(source.outRate()).isEqualTo(1);
    }

    @Test
    void kanbanConsumedByASinkAreCountedAcrossARabbitMqRestart() {
        left = 12;
        depths(0);
        board.markDepthsUnknown();
        // RabbitMQ has restarted and counts from 0 again, so the total is 12 + 3.
        left = 3;
        depths(0);

        assertThat(line(board.snapshot(START), "b").unreported()).isEqualTo(15);
    }

    @Test
    void aClientThatReportsHasNothingUnreported() {
        handle("b", send("a", START), START, START);
        left = 1;
        depths(0);

        assertThat(line(board.snapshot(START), "b").unreported()).isZero();
    }

    @Test
    void onlyKanbanConsumedSinceTheBoardStartedAreCounted() {
        Board restarted = new Board(Board.MemoryLimits.DEFAULT);
        restarted.updateRoutes(chain(), START);
        left = 500;
        // The queue of c appears after the board's start, so only its 500 kanban are new.
        waiting.remove(new Instance("c", 1));
        restarted.updateDepths(counts(0), START);
        waiting.put(new Instance("c", 1), 0L);
        restarted.updateDepths(counts(0), START);

        assertThat(line(restarted.snapshot(START), "b").unreported()).isZero();
        assertThat(line(restarted.snapshot(START), "c").unreported()).isEqualTo(500);
    }
}
