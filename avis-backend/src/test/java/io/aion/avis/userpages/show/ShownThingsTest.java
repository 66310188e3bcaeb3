package io.aion.avis.userpages.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ShownThingsTest {

    @Test
    void anAlarmWithItsSourceInTheNameFindsTheMachinesTile() {
        assertThat(owner("machine.name", "press1", "press2")).contains("press1");
        assertThat(owner("machine.name", "press2")).isEmpty();
    }

    @Test
    void fullNameTakesPrecedence() {
        assertThat(owner("machine.name", "press1", "broker/press1")).contains("broker/press1");
    }

    @Test
    void aSlashInAnotherFieldIsPartOfTheName() {
        assertThat(owner("order", "press1")).isEmpty();
    }

    private static Optional<String> owner(String field, String... tiles) {
        return ShownThings.thingNameOf(
                JsonMapper.shared().createObjectNode().put(field, "broker/press1"), Set.of(tiles));
    }
}
