package io.aion.fleet.help;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which Kubernetes Events are created for health alerts (troubles). An alert must last 20 s, and is repeated
 * after 50 minutes, because Kubernetes deletes an Event after an hour.
 */
class EventPlannerTest {

    private static final DeviceTrouble DOWN = PipelineTrouble.DOWN.createAlert("press", "no image");

    private final EventPlanner planner = new EventPlanner();

    @Test
    void alertCreatesAnEventOnceItPersistsBeforeTheEventExpiresAndWhenItClears() {
        assertThat(eventsAt(0, DOWN, PipelineTrouble.UNKNOWN.createAlert("Redis", "")))
                .isEmpty();
        // The first attempt to create the Event fails, so the next update must retry it.
        assertThatIllegalStateException()
                .isThrownBy(() -> planner.update(List.of(DOWN), 20_000, _ -> {
                    throw new IllegalStateException("no API server");
                }));
        assertThat(eventsAt(30, DOWN)).containsExactly("Down: press is down. See: aionctl explain press");
        // Crashing and being down count as the same alert.
        assertThat(eventsAt(40, PipelineTrouble.CRASHING.createAlert("press", "")))
                .isEmpty();
        assertThat(eventsAt(3_500, DOWN)).hasSize(1);
        assertThat(eventsAt(3_510)).containsExactly("Cleared: Over: press is down");
    }

    @Test
    void eventQuotesNoKanban() {
        DeviceTrouble rejected = PipelineTrouble.GIVES_UP.createAlert("erp", "unknown badge 4711");
        DeviceTrouble moved = PipelineTrouble.RESTARTED.createAlert("AION", "AION has moved from node a to node b");
        eventsAt(0, rejected, moved);

        assertThat(eventsAt(30, rejected, moved))
                .containsExactly(
                        "GivesUp: erp moves kanban to the dead-letter queue",
                        "Restarted: AION was restarted. AION has moved from node a to node b");
    }

    @Test
    void eachRefusedFileIsAnEventAtOnce() {
        assertThat(eventsAt(0, PipelineTrouble.REFUSED_FILE.createAlert("", "line 3")))
                .singleElement()
                .asString()
                .startsWith("RefusedFile");
        assertThat(eventsAt(30, PipelineTrouble.REFUSED_FILE.createAlert("", "line 3")))
                .isEmpty();
        assertThat(eventsAt(40, PipelineTrouble.REFUSED_FILE.createAlert("", "line 7")))
                .hasSize(1);
    }

    /** Reports the alerts that are active at this time, and returns the new Events as "reason: message". */
    private List<String> eventsAt(long seconds, DeviceTrouble... troubles) {
        List<String> events = new ArrayList<>();
        planner.update(List.of(troubles), seconds * 1_000, one -> events.add(one.reason() + ": " + one.message()));
        return events;
    }
}
