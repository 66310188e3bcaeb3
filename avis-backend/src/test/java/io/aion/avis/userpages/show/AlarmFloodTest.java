package io.aion.avis.userpages.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class AlarmFloodTest {

    @Test
    void withoutAFloodEveryAlarmStays() {
        ObjectNode dashboard = dashboard(25, 20);
        assertThat(AlarmFlood.shorten(dashboard)).isFalse();
        assertThat(dashboard).isEqualTo(dashboard(25, 20));
    }

    @Test
    void aRowKeepsItsFirstAlarmAndThatOfItsValueAndCountsTheRest() {
        ObjectNode dashboard = dashboard(500, 17);
        assertThat(AlarmFlood.shorten(dashboard)).isTrue();
        assertThat(ids(dashboard.at("/items/0/things/499"))).containsExactly("499-0", "499-9");
        assertThat(dashboard.at("/items/0/things/499/omitted").asInt()).isEqualTo(15);
        assertThat(dashboard.path("omittedUnseen").asInt()).isEqualTo(8_500 - 1_000);
    }

    @Test
    void theLastAcknowledgedAlarmStaysAndOnlyOpenOnesAwaitAcknowledgement() {
        ObjectNode dashboard = dashboard(500, 17);
        JsonNode alarms = dashboard.at("/items/0/things/0/alarms");
        ((ObjectNode) alarms.get(14)).putObject("seen").put("at", 2_000);
        ((ObjectNode) alarms.get(15)).putObject("seen").put("at", 1_000);
        ((ObjectNode) alarms.get(16)).putObject("shelved");
        // A second entry with the same things counts no alarm twice.
        dashboard.withArray("items").add(dashboard.at("/items/0").deepCopy());
        AlarmFlood.shorten(dashboard);
        assertThat(ids(dashboard.at("/items/1/things/0"))).containsExactly("0-0", "0-9", "0-14");
        assertThat(dashboard.path("omittedUnseen").asInt()).isEqualTo(8_500 - 1_000 - 3);
    }

    private static List<String> ids(JsonNode thing) {
        return thing.path("alarms").findValuesAsString("id");
    }

    /** Returns rows that show the value of the tag {@code DB1.t9}. */
    private static ObjectNode dashboard(int rows, int alarmsPerRow) {
        ObjectNode dashboard = JsonMapper.shared().createObjectNode();
        ObjectNode repeat = dashboard.putArray("items").addObject();
        repeat.putArray("items").addObject().put("service", "plcs").put("field", "DB1_t9");
        repeat.withArray("items").addObject().put("kind", "alarms");
        for (int row = 0; row < rows; row++) {
            ArrayNode alarms = repeat.withArray("things").addObject().putArray("alarms");
            for (int tag = 0; tag < alarmsPerRow; tag++) {
                alarms.addObject().put("id", row + "-" + tag).put("field", "plcs.DB1.t" + tag);
            }
        }
        return dashboard;
    }
}
