package io.aion.status.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import io.aion.log.LogEntry;
import io.aion.status.board.FinishedKanban;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how the sender and target of a logged kanban (message) are parsed from its exchange and routing key, in which a
 * dot inside a name is {@code %2E}. The expected fields after the empty ID, flow and parents are: service, instance,
 * key, target device, whether it is traced, and three absent times.
 */
class LogEntryMapperTest {

    /** A traced message goes to a queue that its sender chose: {@code to.<service>.<instance>.<queue>[.<vhost>]}. */
    @Test
    void tracedMessageBelongsToItsSenderWithTheQueueAsKey() {
        for (String key : List.of("to.face%2Eid.012.my%2Equeue", "to.face%2Eid.012.my%2Equeue.vision")) {
            List<FinishedKanban> mapped = mapEntry("traced", key);
            assertThat(mapped)
                    .containsExactly(
                            new FinishedKanban("", "", List.of(), "face.id", 12, "my.queue", "", true, 0, 0, 0));
        }
        assertThat(mapEntry("traced", "to.face.%zz.q")).isEmpty();
    }

    /** The exchange is {@code after.<service>}, and the routing key is {@code <key>.<instance>[.device.<name>]}. */
    @Test
    void kanbanForAnotherDeviceKeepsItsSenderAndTargetDevice() {
        assertThat(mapEntry("after.face%2Eid", "x%2Ey.12.device.edge%2E2"))
                .containsExactly(new FinishedKanban("", "", List.of(), "face.id", 12, "x.y", "edge.2", false, 0, 0, 0));
        assertThat(mapEntry("after.a", "default.1"))
                .containsExactly(new FinishedKanban("", "", List.of(), "a", 1, "default", "", false, 0, 0, 0));
    }

    @Test
    void recordOfAnOutageIsNoOutputOfItsConnector() {
        assertThat(mapEntry("after.press", "aion-outage.1")).isEmpty();
    }

    private static List<FinishedKanban> mapEntry(String exchange, String key) {
        return LogEntryMapper.toFinishedKanban(
                new LogEntry(0, 1, new AMQP.BasicProperties(), exchange, key, new byte[0]));
    }
}
