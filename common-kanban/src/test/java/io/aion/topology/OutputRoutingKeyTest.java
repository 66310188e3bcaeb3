package io.aion.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the routing key of a microservice's output, {@code CONNECTION_KEY.INSTANCE[.device.DEVICE]}, which
 * {@code Names.afterKey} builds with percent-encoded parts. In a parsed key, 0 means no valid instance number, and ""
 * no device.
 */
class OutputRoutingKeyTest {

    @Test
    void routingKeyParsesBackIntoItsParts() {
        for (String key : List.of("default", "x.*#%y", "device", "a.device", "1", "kanban", "größe")) {
            assertThat(OutputRoutingKey.parse(Names.afterKey(key, 12))).contains(new OutputRoutingKey(key, 12, ""));
            for (String device : List.of("edge-2", "ot.her", "7", "device", "1.device.1", "100%25")) {
                String named = Names.afterKey(key, 12, device);
                assertThat(named.split("\\.")).hasSize(4);
                assertThat(OutputRoutingKey.parse(named)).contains(new OutputRoutingKey(key, 12, device));
                // Receipts and progress reports use the same exchange, so their keys must differ from those of outputs.
                assertThat(Names.isReceiptKey(named) || Names.isProgressKey(named))
                        .isFalse();
            }
        }
        assertThat(Names.afterKey("x.y", 3, "ot.her")).isEqualTo("x%2Ey.3.device.ot%2Eher");
        assertThat(Names.deviceBindingKey("ot.her")).isEqualTo("*.*.device.ot%2Eher");
        assertThat(Names.deviceQueue("ot.her")).isEqualTo("device.ot%2Eher");
    }

    @Test
    void malformedKeyIsParsedAsFarAsPossible() {
        assertThat(OutputRoutingKey.parse("")).isEmpty();
        assertThat(OutputRoutingKey.parse("default")).isEmpty();
        assertThat(OutputRoutingKey.parse("a.b.1")).contains(new OutputRoutingKey("a.b", 1, ""));
        assertThat(OutputRoutingKey.parse("default.x")).contains(new OutputRoutingKey("default", 0, ""));
        assertThat(OutputRoutingKey.parse("default.99999999999")).contains(new OutputRoutingKey("default", 0, ""));
        assertThat(OutputRoutingKey.parse("a.device.1")).contains(new OutputRoutingKey("a.device", 1, ""));
        assertThat(OutputRoutingKey.parse(".device.1")).contains(new OutputRoutingKey(".device", 1, ""));
        assertThat(OutputRoutingKey.parse("1.device.2")).contains(new OutputRoutingKey("1.device", 2, ""));
        assertThat(OutputRoutingKey.parse("%zz.1.device.%z")).contains(new OutputRoutingKey("%zz", 1, "%z"));
    }
}
