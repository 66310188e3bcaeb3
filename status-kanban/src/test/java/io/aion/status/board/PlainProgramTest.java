package io.aion.status.board;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.topology.Names.Instance;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Programs without AION's client send no ids, times or receipts. */
class PlainProgramTest extends BoardFixture {

    @Test
    void aSourceIsDatedByItsArrival() {
        for (int i = 0; i < 5; i++) {
            board.recordFinished(new FinishedKanban("", "", List.of(), "a", 1, "default", 0, 0, 0), START);
        }

        BoardState.Line source = line(board.snapshot(START + SECOND), "a");
        assertThat(source.lastOut())
                .isNotNull()
                .extracting(BoardState.LastOut::at)
                .isEqualTo(IsoTimes.formatMicros(START));
        assertThat(source.ageMs()).isEqualTo(1_000);
        assertThat(source.outRate()).isEqualTo(1);
    }

    @Test
    void kanbanConsumedByASinkAreCountedAcrossARabbitMqRestart() {
        left = 12;
        depths(0);
        board.markDepthsUnknown();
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
        waiting.remove(new Instance("c", 1));
        restarted.updateDepths(counts(0), START);
        waiting.put(new Instance("c", 1), 0L);
        restarted.updateDepths(counts(0), START);

        assertThat(line(restarted.snapshot(START), "b").unreported()).isZero();
        assertThat(line(restarted.snapshot(START), "c").unreported()).isEqualTo(500);
    }
}
