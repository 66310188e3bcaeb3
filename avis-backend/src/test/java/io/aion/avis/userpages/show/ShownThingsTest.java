package io.aion.avis.userpages.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests which dashboard tile an alarm belongs to. The alarm is always about "broker/press1": the machine "press1",
 * prefixed with its source, the connector "broker".
 */
class ShownThingsTest {

    @Test
    void anAlarmWithItsSourceInTheNameFindsTheMachinesTile() {
        assertThat(tileFor("machine.name", "press1", "press2")).contains("press1");
        assertThat(tileFor("machine.name", "press2")).isEmpty();
    }

    @Test
    void fullNameTakesPrecedence() {
        assertThat(tileFor("machine.name", "press1", "broker/press1")).contains("broker/press1");
    }

    @Test
    void aSlashInAnotherFieldIsPartOfTheName() {
        assertThat(tileFor("order", "press1")).isEmpty();
    }

    /** Returns which of the tiles gets an alarm that has "broker/press1" in the given field. */
    private static Optional<String> tileFor(String field, String... tiles) {
        return ShownThings.thingNameOf(
                JsonMapper.shared().createObjectNode().put(field, "broker/press1"), Set.of(tiles));
    }
}
