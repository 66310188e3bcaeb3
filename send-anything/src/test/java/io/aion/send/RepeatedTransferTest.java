package io.aion.send;

import static io.aion.send.DevicePair.RECORDER;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.outgoing.DeviceSenders;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Tests what happens to delivered files when the sending device restarts, and a kanban (message) comes again with the
 * same ID but other files. The tests tell the files apart by size: {@code files.write(name, bytes)}.
 */
class RepeatedTransferTest extends FileTransferFixture {

    /** Sends one kanban from a new sender, which remembers no IDs, and waits until the next one has arrived. */
    private void sendAfterRestart(String id, Path... paths) throws Exception {
        devices.put(RECORDER, id, files.kanban(paths));
        String lastId = "last" + arrived.size();
        devices.put(RECORDER, lastId, files.kanban());
        try (DeviceSenders _ = DeviceParts.sending(devices.sender.amqp(), devices.here, devices.port)) {
            soon().until(() ->
                    arrived.stream().anyMatch(each -> each.trail().id().equals(lastId)));
        }
        // The acknowledgements may have been lost with the sender, so start with an empty queue.
        try (Connection connection = devices.sender.connect();
                Channel channel = connection.createChannel()) {
            channel.queueDelete(RECORDER);
            DevicePair.quorum(channel, RECORDER);
        }
    }

    private Path arrivedFile(int kanban, int file) {
        return Path.of(arrived.get(kanban).kanban().fileList().get(file));
    }

    @Test
    void aDroppedDuplicateLeavesTheDeliveredFilesUnchanged() throws Exception {
        try (DeviceReceiver _ = devices.receive();
                KanbanReader _ = devices.record(arrived)) {
            sendAfterRestart("k", files.write("report-1.csv", 10), files.write("latest.csv", 11));
            sendAfterRestart("k", files.write("report-2.csv", 20), files.write("latest.csv", 21));
        }
        assertThat(arrived).filteredOn(each -> each.trail().id().equals("k")).hasSize(1);
        assertThat(arrivedFile(0, 0)).hasSize(10);
        assertThat(arrivedFile(0, 1)).hasSize(11);
    }

    @Test
    void afterARestartOfTheReceiverBothKanbanFindTheirFiles() throws Exception {
        try (KanbanReader _ = devices.record(arrived)) {
            for (int run = 1; run <= 2; run++) {
                try (DeviceReceiver _ = devices.receive()) {
                    sendAfterRestart("k", files.write("day/report-" + run, run), files.write("latest.csv", 10 * run));
                }
            }
        }
        assertThat(arrivedFile(0, 0)).hasSize(1);
        assertThat(arrivedFile(0, 0).resolveSibling("report-2")).hasSize(2);
        assertThat(arrivedFile(0, 1)).hasSize(20);
    }
}
