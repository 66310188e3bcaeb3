package io.aion.ctl.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.ctl.json.JsonReader;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests when {@code aionctl top} shows the last output line of an instance that seems to be starting, because it
 * handles no kanban (messages) yet.
 */
class StartingInstancesTest {

    private static final String SERVICES = """
            [{"name": "eyes", "instances": [{"number": 1, "state": "running"}]},
             {"name": "alert", "instances": [{"number": 1, "state": "waiting"}]}]""";

    @Test
    void showsWhatAnInstancePrintsWhileNothingFlows() {
        assertThat(lines(0, 0, 0, "Downloading opencv (60 MB)\n"))
                .containsExactly("eyes-1 last printed: Downloading opencv (60 MB)");
        assertThat(lines(0, 0, 0, "{\"level\": \"INFO\", \"message\": \"loads the model\"}"))
                .containsExactly("eyes-1 last printed: loads the model");
        assertThat(lines(0, 0, 0, "")).isEmpty();
    }

    @Test
    void whileKanbanFlowShowsOnlyAnInstanceThatHasABacklogAndHandledNothing() {
        assertThat(lines(9, 9, 0, "makes its environment")).hasSize(1);
        assertThat(lines(9, 0, 0, "is prepared")).isEmpty();
        assertThat(lines(9, 8, 1, "is prepared")).isEmpty();
    }

    /**
     * Returns the lines that {@code top} shows, given the total number of kanban in the pipeline, the numbers that wait
     * for and were handled by the instance of "eyes", and its last output.
     */
    private static List<String> lines(int totalKanban, int waiting, int handled, String output) {
        String board = """
                {"totals": {"kanban": %d}, "services": [{"service": "eyes", "number": 1, "waiting": %d, "in": %d, "out": 0}]}""".formatted(totalKanban, waiting, handled);
        return StartingInstances.lastOutputLines(
                JsonReader.read(board), JsonReader.read(SERVICES), (service, number) -> output);
    }
}
