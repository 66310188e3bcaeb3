package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests how {@code ServerAlarm} describes RabbitMQ's disk and memory alarms, which block all kanban (messages). The
 * input is the node data of the management API, in the format of RabbitMQ 3.10 and 4.3.
 */
class ServerAlarmTest {

    @Test
    void diskOrMemoryAlarmOfAnyNodeIsReported() {
        String healthy = "{\"disk_free\":84103589888,\"disk_free_alarm\":false,\"disk_free_limit\":1000000000,"
                + "\"mem_used\":150000000,\"mem_alarm\":false,\"mem_limit\":400000000}";
        assertThat(alarm(healthy)).isEmpty();
        assertThat(alarm()).isEmpty();
        assertThat(alarm(
                        healthy,
                        healthy.replace("84103589888", "812345678")
                                .replace("disk_free_alarm\":false", "disk_free_alarm\":true")))
                .isEqualTo("RabbitMQ accepts no kanban: its disk has 812 MB free, and it needs 1000 MB");
        assertThat(alarm(healthy.replace("150000000", "420000000").replace("mem_alarm\":false", "mem_alarm\":true")))
                .isEqualTo("RabbitMQ accepts no kanban: it uses 420 MB of memory, and its limit is 400 MB");
    }

    private static String alarm(String... nodes) {
        return ServerAlarm.describe(JsonMapper.shared().readTree("[" + String.join(",", nodes) + "]"));
    }
}
