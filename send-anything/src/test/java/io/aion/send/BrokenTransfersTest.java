package io.aion.send;

import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.cache.CacheSettings;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests file transfers between two devices when a connection, a device, a disk or a file fails.
 *
 * <p>{@code devices} has a sender, edge-1, and a receiver, edge-2. {@code put} and {@code fill(queue, from, to)} queue
 * kanban (messages) on edge-1, {@code record} collects those that reach edge-2, and {@code fault} says why they are
 * waiting. The proxy between them counts bytes in {@code passed}, and stalls after {@code holdAfter} bytes.
 */
@Tag("more")
class BrokenTransfersTest extends FileTransferFixture {

    private static final int CHUNK = 256 * 1024;

    @Test
    void transferResumesAfterEachDisconnect() throws Exception {
        int large = 24 << 20;
        int cuts = 6;
        Path file = files.write("large", large);
        for (int i = 0; i < 1_000; i++) {
            files.write("many/" + i, i * 10);
        }
        devices.put(DevicePair.RECORDER, "k0", files.kanban(file, files.own.resolve("many")));
        try (DeviceProxy proxy = new DeviceProxy(devices.port);
                DeviceReceiver receiving = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            proxy.cutAtEach(LongStream.rangeClosed(1, cuts).map(i -> i * large / cuts));
            devices.send(proxy.port);
            soon().until(() -> arrived.size() == 1);
            Kanban read = arrived.getFirst().kanban();
            assertThat(Path.of(read.fileList().get(0))).hasSameBinaryContentAs(file);
            assertThat(files.below(read.fileList().get(1))).hasSize(1_000);
            // The small files add 5 MB, names and hashes some overhead, and each cut may repeat a chunk.
            assertThat(proxy.passed.get()).isBetween((long) large, large + 7_000_000L + (cuts + 1) * CHUNK);
            assertThat(receiving.portError()).isEmpty();
            assertThat(recorder.stats().repeated()).isZero();
        }
    }

    @Test
    void kanbanDoNotOvertakeALargeFileWhenRabbitMqDisconnects() throws Exception {
        devices.put(DevicePair.RECORDER, "k0", files.kanban(files.write("large", 32 << 20)));
        devices.fill(DevicePair.RECORDER, 1, 3);
        try (DeviceProxy proxy = new DeviceProxy(devices.port);
                DeviceReceiver receiving = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            proxy.holdAfter = 10 << 20;
            devices.send(proxy.port);
            soon().until(() -> proxy.passed.get() > 9 << 20);
            // RabbitMQ drops the sender's connections while the file of k0 is stalled, so it delivers k0 to k2 again.
            devices.sender.closeConnections();
            // BY_NAME is a second queue to edge-2, so k5 need not wait.
            devices.fill(DevicePair.BY_NAME, 5, 6);
            soon().until(() -> !arrived.isEmpty());
            soon().until(() -> devices.sender.countMessages(DevicePair.RECORDER) == 0);
            proxy.release();
            soon().until(() -> arrived.size() == 4);
            assertThat(arrived.stream().map(each -> each.trail().id())).containsExactly("k5", "k0", "k1", "k2");
            assertThat(receiving.portError()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
    }

    /** Third-party senders may omit the ID. Two identical messages then count as two kanban. */
    @Test
    void transferOfKanbanWithoutAnIdAlsoResumes() throws Exception {
        int large = 12 << 20;
        byte[] body = KanbanCodec.toJson(files.kanban(files.write("large", large)));
        try (Connection connection = devices.sender.connect();
                Channel channel = connection.createChannel()) {
            for (int i = 0; i < 2; i++) {
                channel.basicPublish("", DevicePair.RECORDER, new AMQP.BasicProperties(), body);
            }
        }
        try (DeviceProxy proxy = new DeviceProxy(devices.port);
                DeviceReceiver receiving = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            proxy.cutAtEach(LongStream.rangeClosed(1, 6).map(i -> i * large / 3 - CHUNK));
            devices.send(proxy.port);
            soon().until(() -> arrived.size() == 2);
            // Restarting both transfers after the last disconnect would send four times the size. The margin covers a
            // disconnect that hits both transfers, and buffered data.
            assertThat(proxy.passed.get()).isLessThan(3L * large);
            assertThat(arrived)
                    .allSatisfy(
                            each -> assertThat(Path.of(each.kanban().fileList().getFirst()))
                                    .hasSize(large));
            assertThat(arrived.get(0).kanban().fileList())
                    .isNotEqualTo(arrived.get(1).kanban().fileList());
            assertThat(receiving.portError()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
    }

    @Test
    void transferResumesAfterBothSidesAreKilled() throws Exception {
        Path file = files.write("large", 64 << 20);
        devices.put(DevicePair.RECORDER, "k0", files.kanban(file));
        Process receiver = devices.receiveInOwnProcess();
        Process sender = null;
        try (DeviceProxy proxy = new DeviceProxy(devices.port);
                KanbanReader recorder = devices.record(arrived)) {
            proxy.holdAfter = 16 << 20;
            sender = devices.sendInOwnProcess(proxy.port);
            // Wait until the receiver has written all complete chunks, which are slightly smaller than their frames.
            // Data that a slow receiver has not read would be sent again.
            soon().until(() -> files.below("recorder_1").stream()
                    .anyMatch(part -> part.toFile().length() >= (16 << 20) - CHUNK - 20_000));
            receiver.destroyForcibly().waitFor();
            sender.destroyForcibly().waitFor();
            proxy.release();
            try (DeviceReceiver again = devices.receive()) {
                devices.send(proxy.port);
                soon().until(() -> arrived.size() == 1);
                assertThat(again.portError()).isEmpty();
            }
            assertThat(Path.of(arrived.getFirst().kanban().fileList().getFirst()))
                    .hasSameBinaryContentAs(file);
            // The file was sent only once, apart from two chunks and the protocol's overhead.
            assertThat(proxy.passed.get()).isLessThan((64 << 20) + 2 * CHUNK + 100_000);
            assertThat(recorder.isReading()).isTrue();
        } finally {
            receiver.destroyForcibly();
            if (sender != null) {
                sender.destroyForcibly();
            }
        }
    }

    @Test
    void fileModifiedOrDeletedDuringTheTransferMovesItsKanbanToTheDeadLetterQueue() throws Exception {
        try (DeviceReceiver receiving = devices.receive();
                KanbanReader recorder = devices.record(arrived)) {
            for (String scenario : List.of("grows", "vanishes")) {
                try (DeviceProxy proxy = new DeviceProxy(devices.port)) {
                    proxy.holdAfter = 8 << 20;
                    Path first = files.write("first", 40 << 20);
                    Path second = files.write("second", 1_000);
                    devices.put(DevicePair.RECORDER, scenario, files.kanban(first, second));
                    devices.put(DevicePair.RECORDER, "next " + scenario, Kanban.of(Map.of("i", 1)));
                    // Restarts the sender.
                    devices.use(CacheSettings.NONE);
                    devices.send(proxy.port);
                    soon().until(() -> proxy.passed.get() > 7 << 20);
                    if (scenario.equals("grows")) {
                        Files.writeString(second, "more");
                    } else {
                        Files.delete(second);
                    }
                    proxy.released.countDown();
                    assertThat(devices.dead().reason())
                            .contains(
                                    scenario.equals("grows")
                                            ? "was modified while it was being sent"
                                            : "does not exist");
                    soon().until(() -> !arrived.isEmpty());
                    assertThat(arrived.removeFirst().trail().id()).isEqualTo("next " + scenario);
                    // The receiver deletes the partly received files.
                    soon().until(() -> files.below("recorder_1").isEmpty());
                }
            }
            assertThat(receiving.portError()).isEmpty();
            assertThat(recorder.isReading()).isTrue();
        }
    }

    @Test
    void fullReceivingDiskBlocksOnlyKanbanWithFiles() throws Exception {
        Path file = files.write("file", 10);
        Path large = files.write("large", 5 << 20);
        try (KanbanReader recorder = devices.record(arrived)) {
            // This receiver must keep more bytes free than any disk has.
            try (DeviceReceiver full = devices.receive(Long.MAX_VALUE / 2)) {
                devices.put(DevicePair.RECORDER, "k0", files.kanban(file));
                devices.put(DevicePair.RECORDER, "k1", files.kanban(large));
                devices.send();
                soon().until(() -> devices.fault().contains("the receiving disk is full"));
                // k5 has no files, and uses a second queue to edge-2.
                devices.fill(DevicePair.BY_NAME, 5, 6);
                soon().until(() -> arrived.size() == 1);
                assertThat(full.portError()).isEmpty();
            }
            try (DeviceReceiver roomy = devices.receive()) {
                soon().until(() -> arrived.size() == 3);
                assertThat(roomy.portError()).isEmpty();
            }
            assertThat(arrived.stream().map(each -> each.trail().id())).containsExactly("k5", "k0", "k1");
            assertThat(recorder.isReading()).isTrue();
        }
    }
}
