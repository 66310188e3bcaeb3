package io.aion.messaging.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.client.testing.Handling;
import io.aion.client.testing.Simulation;
import io.aion.kanban.Kanban;
import io.aion.messaging.Work;
import io.aion.messaging.state.JournalRecord.StoredOutput;
import io.aion.messaging.state.JournalRecord.UnsentOutputs;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a handler's persistent state and timers, beyond the conformance cases that all client libraries share. A
 * {@code Simulation} runs a handler on a simulated clock: {@code hand} delivers a kanban (a message), and
 * {@code advance} fires the due timers. Both return the outputs.
 */
class StoredStateTest {

    /** A handler that sends the highest pressure ("bar") 10 s after the first reading. */
    private static void peak(Work work) {
        Object peak = work.state().get("peak");
        if (!work.timer().isEmpty()) {
            work.state().delete("peak");
            work.finish(Kanban.of(Map.of("peak", Objects.requireNonNull(peak))));
            return;
        }
        if (peak == null) {
            work.setTimer("close", work.time().plusSeconds(10));
        }
        long bar = (Long) Objects.requireNonNull(work.kanban().metadata().get("bar"));
        work.state().set("peak", peak instanceof Long most ? Math.max(most, bar) : bar);
    }

    @Test
    void aSimulationCallsTimersOnItsClock() {
        Simulation run = new Simulation(StoredStateTest::peak);
        // This call fails, so the timer that it sets must be discarded.
        assertThatThrownBy(() -> run.hand(Kanban.empty())).hasCauseInstanceOf(NullPointerException.class);
        for (int bar : List.of(240, 180)) {
            assertThat(run.advance(Duration.ofSeconds(9))).isEmpty();
            assertThat(run.hand(Kanban.of(Map.of("bar", bar)))).isEmpty();
        }
        assertThat(run.state().get("peak")).isEqualTo(240L);
        assertThat(run.advance(Duration.ofSeconds(1)))
                .extracting(Kanban::metadata)
                .containsExactly(Map.of("peak", 240L));
        assertThat(run.state().names()).isEmpty();
    }

    @Test
    void peekingChangesNothingAndARemovalKeepsTheRest(@TempDir Path folder) throws IOException {
        String records = """
                {"state":{"a":"1","東":"2"},"timers":{"a":"019b76da-cf10-7000-8000-000000000000"},"handled":"k1"}
                {"unsent":{"id":"k1","outputs":[]}}
                {"state":{"half""";
        Path journal = Files.writeString(folder.resolve("journal"), records);

        assertThat(StoredState.peek(folder).entries()).isEqualTo(Map.of("a", "1", "東", "2"));
        assertThat(journal).usingCharset(StandardCharsets.UTF_8).hasContent(records);

        assertThat(StoredState.remove(folder, "a")).isEqualTo("1");
        StoredState next = new StoredState(new StateJournal(folder));
        assertThat(next.entries()).isEqualTo(Map.of("東", "2"));
        assertThat(next.timers()).extracting(StoredState.StoredTimer::name).containsExactly("a");
        assertThat(next.wasHandled("k1")).isTrue();
        assertThat(next.unsent()).hasSize(1);
    }

    @Test
    void stateValueSurvivesARoundTripOrIsRejected() {
        List<Object> value = List.of(1.0, 1L, BigInteger.TWO.pow(70), "half an emoji: \ud83d");
        Simulation run = new Simulation(work -> work.state().set("v", value));
        run.hand(Kanban.empty());
        assertThat(run.state().get("v")).isEqualTo(value);
        for (Object wrong : List.of(Double.NaN, new Object())) {
            Handling handling =
                    Handling.of(Kanban.empty()).by(work -> work.state().set("v", wrong));
            // The reason for which the kanban would be dead-lettered.
            assertThat(handling.givenUp()).contains("the state entry 'v'");
        }
    }

    @Test
    void journalStaysSmallAndKeepsStateTimersOutputsAndRecentIds(@TempDir Path folder) throws IOException {
        StoredState stored = new StoredState(new StateJournal(folder));
        StateChanges first = new StateChanges(Map.of(), "", Instant.EPOCH);
        first.setTimer("t", Instant.ofEpochMilli(5_000));
        // Input id, flow, traceparent, the handler's start and end times, and the outputs.
        UnsentOutputs open = new UnsentOutputs("open", "f", "", 1, 2, List.of(new StoredOutput("default.1", "{}")));
        stored.commit(first.toRecord(false).withHandled("", open));
        // Writes 2.5 MB in total to one entry.
        for (int n = 0; n < 2_500; n++) {
            stored.commit(JournalRecord.of(Map.of("n", "\"%1000d\"".formatted(n)), Map.of())
                    .withHandled("id" + n, null));
        }
        assertThat(Files.size(folder.resolve("journal"))).isLessThan(1_300_000);
        StoredState reopened = new StoredState(new StateJournal(folder));
        assertThat(reopened.entries()).isEqualTo(stored.entries());
        assertThat(reopened.nextDueTimer(5_000)).isPresent().isEqualTo(stored.nextDueTimer(5_000));
        assertThat(reopened.unsent()).containsExactly(open);
        // Only the last 2,000 ids are remembered.
        assertThat(List.of(reopened.wasHandled("id500"), reopened.wasHandled("id499")))
                .containsExactly(true, false);
    }

    @Test
    void aSecondProcessCannotOverwriteTheState(@TempDir Path folder) throws IOException {
        StoredState first = new StoredState(new StateJournal(folder));
        StoredState second = new StoredState(new StateJournal(folder));
        first.commit(JournalRecord.of(Map.of("n", "1"), Map.of()));
        assertThatThrownBy(() -> second.commit(JournalRecord.of(Map.of("n", "2"), Map.of())))
                .hasMessageContaining("Only one process");
        assertThat(new StoredState(new StateJournal(folder)).entries()).isEqualTo(Map.of("n", "1"));
    }
}
