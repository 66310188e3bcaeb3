package io.aion.status.board;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.parser.ServicesParser;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that the board (the live status) distinguishes a kanban (message) for an {@code inMemory} receiver that was
 * logged but never handled (lost) from one that was handled but never logged (unlogged). The fixture's
 * {@code send(service, time)} logs an output and returns its ID, {@code handle(service, id, start, end)} logs that the
 * kanban was handled, and {@code depths(0)} reports empty queues.
 */
class InMemoryBoardTest extends BoardFixture {

    /** A time after the grace period of 15 s, in which a kanban may still be in transit. */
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
        // The log gets the sender's entry after the receiver's.
        board.recordFinished(new FinishedKanban("late", "late", List.of(), "a", 1, "default", START, 0, 0), START);
        board.recordDirectSend("b", "by hand");
        handle("b", "by hand", START, START);
        assertThat(lostAndUnlogged()).containsExactly(0L, 0L);
    }

    @Test
    void backlogLongerThanTheBoardsMemoryIsNeitherLostNorUnlogged() {
        // The fixture's board remembers at most 100 expected kanban for each instance.
        Stream.generate(() -> send("a", START)).limit(300).toList().forEach(id -> handle("b", id, START, START));
        assertThat(lostAndUnlogged()).containsExactly(0L, 0L);
    }

    private List<Long> lostAndUnlogged() {
        BoardState.Totals totals = board.snapshot(LATER).totals();
        return List.of(totals.lost(), totals.unlogged());
    }
}
