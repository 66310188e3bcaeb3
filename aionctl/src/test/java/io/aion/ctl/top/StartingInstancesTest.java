package io.aion.ctl.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.ctl.json.JsonReader;
import java.util.List;
import org.junit.jupiter.api.Test;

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

    private static List<String> lines(int flowed, int waiting, int handled, String output) {
        String board = """
                {"totals": {"kanban": %d}, "services": [{"service": "eyes", "number": 1, "waiting": %d, "in": %d, "out": 0}]}""".formatted(flowed, waiting, handled);
        return StartingInstances.lastOutputLines(
                JsonReader.read(board), JsonReader.read(SERVICES), (service, number) -> output);
    }
}
