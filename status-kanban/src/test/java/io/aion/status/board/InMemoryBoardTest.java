package io.aion.status.board;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.parser.ServicesParser;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * An in-memory kanban can be missing from its queue (lost) or from the log (unlogged). The board distinguishes the two.
 */
class InMemoryBoardTest extends BoardFixture {

    private static final long LATER = START + 16 * SECOND;

    @BeforeEach
    void inMemory() {
        String file = "microservices: {a: {nextService: {default: [{name: b}]}}, b: {inMemory: yes}}";
        board.updateRoutes(
                ServicesParser.parse(file.getBytes(UTF_8), "services.yml")
                        .file()
                        .orElseThrow(),
                START - 60 * SECOND);
        handle("b", "from before the board began", START, START);
        handle("b", send("a", START), START, START);
        depths(0);
    }

    @Test
    void kanbanDroppedByARabbitMqRestartIsLost() {
        send("a", START);
        assertThat(lostAndUnlogged()).containsExactly(1L, 0L);
    }

    @Test
    void kanbanThatAKilledSourceDidNotLogIsUnlogged() {
        handle("b", "in its last batch", START, START);
        assertThat(board.snapshot(START + SECOND).totals().unlogged()).isZero();
        assertThat(lostAndUnlogged()).containsExactly(0L, 1L);
    }

    @Test
    void lateBatchAndManualSendAreNeitherLostNorUnlogged() {
        handle("b", "late", START, START);
        board.recordFinished(new FinishedKanban("late", "late", List.of(), "a", 1, "default", START, 0, 0), START);
        board.recordDirectSend("b", "by hand");
        handle("b", "by hand", START, START);
        assertThat(lostAndUnlogged()).containsExactly(0L, 0L);
    }

    @Test
    void backlogLongerThanTheBoardsMemoryIsNeitherLostNorUnlogged() {
        Stream.generate(() -> send("a", START)).limit(300).toList().forEach(id -> handle("b", id, START, START));
        assertThat(lostAndUnlogged()).containsExactly(0L, 0L);
    }

    private List<Long> lostAndUnlogged() {
        BoardState.Totals totals = board.snapshot(LATER).totals();
        return List.of(totals.lost(), totals.unlogged());
    }
}
