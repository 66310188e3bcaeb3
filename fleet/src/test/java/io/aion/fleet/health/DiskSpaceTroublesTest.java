package io.aion.fleet.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.HealthFacts.RemainingSpace;
import io.aion.spring.HealthFacts.SpillStatus;
import io.aion.spring.NamedQueueFile.Overflow;
import io.aion.spring.SpillFile.DroppedKanban;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the health alerts about full buffers and queues. A spill is a disk buffer for the messages (kanban) of a
 * stalled receiver, here "history". {@code RemainingSpace} holds the spills, the full receivers with the alarms that
 * they starve, a low-disk warning, and the overflows of queues.
 */
class DiskSpaceTroublesTest {
    private static final Instant EIGHT = Instant.parse("2026-03-02T08:12:00Z");
    private static final Instant NINE = Instant.parse("2026-03-02T09:00:00Z");

    @Test
    void spillsOfAReceiverGiveOneAlertWithTheTimeUntilFull() {
        // Receiver, start, waiting kanban, hours until full, dropped kanban, end
        List<SpillStatus> spills = List.of(
                new SpillStatus("history", NINE, 200, 31.4, null, null),
                new SpillStatus("history", EIGHT, 1_000, 31.4, null, null));

        assertThat(alerts(new RemainingSpace(spills, Map.of(), "", List.of())))
                .containsExactly("spill " + EIGHT
                        + ": 1200 kanban are waiting on disk; the disk buffer will be full in about 31 hours");
    }

    @Test
    void fullQueueAlertNamesTheAlarmsThatGetNoReadings() {
        assertThat(alerts(new RemainingSpace(List.of(), Map.of("history", List.of("hot", "silent")), "", List.of())))
                .containsExactly("full : its disk buffer is full. These alarms get no readings: hot, silent");
    }

    @Test
    void droppedKanbanAreReportedDuringAndAfterTheLoss() {
        DroppedKanban dropped = new DroppedKanban(512, EIGHT, NINE);
        String text = "AION has dropped 512 kanban that were sent from " + EIGHT + " to " + NINE;

        assertThat(alerts(new RemainingSpace(
                        List.of(new SpillStatus("history", EIGHT, 9, 0.0, dropped, null)), Map.of(), "", List.of())))
                .containsExactly(
                        "spill " + EIGHT + ": 9 kanban are waiting on disk; the disk buffer is full",
                        "drops : " + text);
        assertThat(alerts(new RemainingSpace(
                        List.of(new SpillStatus("history", EIGHT, 0, null, dropped, NINE)), Map.of(), "", List.of())))
                .containsExactly("dropped " + NINE + ": " + text);
    }

    @Test
    void fullNamedQueueAlertGivesTheStartTimeAndWarnsOfLoss() {
        // Receiver, virtual host, queue, start, end (null while the queue is full)
        var overflows =
                List.of(new Overflow("a", "v", "now", EIGHT, null), new Overflow("b", "v", "past", EIGHT, NINE));
        assertThat(alerts(new RemainingSpace(List.of(), Map.of(), "", overflows)))
                .satisfiesExactly(
                        full -> assertThat(full)
                                .startsWith("full " + EIGHT)
                                .contains("now has been full since " + EIGHT, "messages may be lost"),
                        over -> assertThat(over)
                                .startsWith("dropped " + NINE)
                                .contains("past was full from " + EIGHT + " to " + NINE));
    }

    /** Returns each alert as "code start: reason", where the start time may be empty. */
    private static List<String> alerts(RemainingSpace space) {
        return DiskSpaceTroubles.of(space).stream()
                .map(alert -> alert.code() + " " + alert.since() + ": " + alert.reason())
                .toList();
    }
}
