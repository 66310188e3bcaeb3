package microservice;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.spring.client.KanbanTester;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Passes messages (kanban) to the microservice and checks its outputs. A load above 0.8 is an alert. */
@SpringBootTest
class {{Camel}}ServiceTest {

    @Autowired
    private KanbanTester aion;

    @Test
    void aHighLoadIsAnAlert() {
        Kanban output = aion.hand(Map.of("load", 0.93)).outputs().get(0);
        assertThat(output.connectionKey()).isEqualTo("alert");
        assertThat(output.metadata()).isEqualTo(Map.of("load", 0.93, "seen", true));
    }

    @Test
    void aLoadAtTheLimitIsNotAnAlert() {
        assertThat(aion.hand(Map.of("load", 0.8)).outputs().get(0).connectionKey()).isEqualTo("default");
    }

    @Test
    void aKanbanWithoutALoadGoesToTheDeadLetterQueue() {
        assertThat(aion.hand(Map.of()).givenUp()).contains("load");
    }
}
