package io.aion.messaging.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.aion.kanban.Kanban;
import io.aion.messaging.KanbanRefused;
import org.junit.jupiter.api.Test;

/**
 * Tests the routing key of an output: connection key, instance number (here 2) and, for a remote target,
 * {@code device.NAME}. The exchange {@code after.a} takes the outputs of the service "a".
 */
class PublishTargetTest {

    private static final Kanban KANBAN = Kanban.empty().withProcessNumber(2);

    @Test
    void routingKeyNamesOnlyARemoteDevice() {
        assertThat(key("", "edge-1")).isEqualTo("default.2");
        assertThat(key("edge-1", "edge-1")).isEqualTo("default.2");
        assertThat(key("edge-2", "edge-1")).isEqualTo("default.2.device.edge-2");
        assertThat(key("edge-2", "")).isEqualTo("default.2.device.edge-2");
        assertThat(key("a.*#%b", "a")).isEqualTo("default.2.device.a%2E%2A%23%25b");
        assertThat(PublishTarget.forOutput(
                        "after.a", KANBAN.withConnectionKey("x.y").withNextDeviceName("d"), "me"))
                .isEqualTo(new PublishTarget("after.a", "x%2Ey.2.device.d"))
                .isEqualTo(PublishTarget.onAfterExchange("a", "x.y", 2, "d"));
    }

    @Test
    void aNameThatMakesTheKeyTooLongIsRefused() {
        int maxLength = 255 - "default.2.device.".length();
        assertThat(key("d".repeat(maxLength), "")).hasSize(255);
        assertThatExceptionOfType(KanbanRefused.class)
                .isThrownBy(() -> key("d".repeat(maxLength + 1), ""))
                .withMessageContaining("255 bytes");
        assertThat(key("d".repeat(1_000), "d".repeat(1_000))).isEqualTo("default.2");
    }

    /** Returns the routing key of an output that {@code localDevice} addresses to {@code device}. */
    private static String key(String device, String localDevice) {
        return PublishTarget.forOutput("after.a", KANBAN.withNextDeviceName(device), localDevice)
                .routingKey();
    }
}
