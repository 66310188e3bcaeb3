package io.aion.status.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import io.aion.log.LogEntry;
import io.aion.status.board.FinishedKanban;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogEntryMapperTest {

    @Test
    void tracedMessageBelongsToItsSenderWithTheQueueAsKey() {
        for (String key : List.of("to.face%2Eid.012.my%2Equeue", "to.face%2Eid.012.my%2Equeue.vision")) {
            List<FinishedKanban> read = read("traced", key);
            assertThat(read)
                    .containsExactly(
                            new FinishedKanban("", "", List.of(), "face.id", 12, "my.queue", "", true, 0, 0, 0));
        }
        assertThat(read("traced", "to.face.%zz.q")).isEmpty();
    }

    @Test
    void kanbanForAnotherDeviceKeepsItsSenderAndTargetDevice() {
        assertThat(read("after.face%2Eid", "x%2Ey.12.device.edge%2E2"))
                .containsExactly(new FinishedKanban("", "", List.of(), "face.id", 12, "x.y", "edge.2", false, 0, 0, 0));
        assertThat(read("after.a", "default.1"))
                .containsExactly(new FinishedKanban("", "", List.of(), "a", 1, "default", "", false, 0, 0, 0));
    }

    private static List<FinishedKanban> read(String exchange, String key) {
        return LogEntryMapper.toFinishedKanban(
                new LogEntry(0, 1, new AMQP.BasicProperties(), exchange, key, new byte[0]));
    }
}
