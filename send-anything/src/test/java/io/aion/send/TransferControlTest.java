package io.aion.send;

import static io.aion.send.DevicePair.arrivals;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.cache.CacheSettings;
import io.aion.kanban.Kanban;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import io.aion.send.outgoing.CancelResult;
import io.aion.send.transfer.Transfer;
import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how an operator monitors, limits, pauses and cancels transfers to another device.
 *
 * <p>edge-1 sends kanban (messages) to edge-2 from the queues RECORDER and URGENT. {@code fill(queue, 1, 4)} queues k1
 * to k3, and {@code sendAtMost} limits the bytes per second.
 */
@OnRabbitMq
@SuppressWarnings("NullAway.Init") // set before each test
class TransferControlTest {

    private static final int MB = 1_000_000;

    private final List<Delivery> arrived = arrivals();
    private DevicePair devices;
    private DeviceReceiver receiver;
    private KanbanReader recorder;

    @BeforeEach
    void open() throws IOException {
        devices = new DevicePair();
        receiver = devices.receive();
        recorder = devices.record(arrived);
    }

    @AfterEach
    void close() throws IOException {
        recorder.close();
        receiver.close();
        devices.close();
    }

    private Kanban kanbanWithFile(String name, int bytes) throws IOException {
        Path own = Files.createDirectories(devices.here.resolve("Data/sensor_1"));
        return Kanban.empty()
                .withFiles(
                        "",
                        List.of(Files.write(own.resolve(name), new byte[bytes]).toString()));
    }

    private List<String> ids() {
        return arrived.stream().map(delivery -> delivery.trail().id()).toList();
    }

    private List<Transfer> transfers() {
        return devices.transfers.traffic("edge-2").transfers();
    }

    /** Counts the incomplete copies of the file "large" on edge-2. */
    private long partialFileCount() throws IOException {
        Path data = devices.there.resolve("Data/recorder_1/.in-hand/arriving");
        if (!Files.exists(data)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(data)) {
            return files.filter(file -> file.endsWith("large")).count();
        } catch (UncheckedIOException e) {
            // The folder is being deleted.
            return 1;
        }
    }

    @Test
    void smallKanbanOfAnotherQueueOvertakeALargeFileThatTheLimitSlowsDown() throws Exception {
        devices.put(DevicePair.RECORDER, "large", kanbanWithFile("large", 6 * MB));
        devices.put(DevicePair.RECORDER, "behind", Kanban.empty());
        long begin = System.nanoTime();
        devices.sendAtMost("300K");
        soon().until(() -> !transfers().isEmpty() && transfers().getFirst().transferredBytes() > 0);
        devices.put(DevicePair.URGENT, "small", kanbanWithFile("small", 10_000));
        devices.put(DevicePair.URGENT, "plain", Kanban.empty());
        Transfer large = transfers().getFirst();
        assertThat(large.identity().kanbanId()).isEqualTo("large");
        assertThat(large.fileCount()).isOne();
        assertThat(large.totalBytes()).isEqualTo(6 * MB);
        soon().until(() -> arrived.size() >= 2);
        devices.sendAtMost("2M");
        soon().until(() -> arrived.size() == 4);
        double seconds = (System.nanoTime() - begin) / 1e9;
        assertThat(ids()).containsExactly("small", "plain", "large", "behind");
        // 6 MB take about 3 s, even at 2 MB/s.
        assertThat(seconds).isGreaterThan(2.8);
        assertThat(devices.transfers.traffic("edge-2").sentBytes()).isBetween(6L * MB, 6L * MB + 100_000);
        soon().until(() -> transfers().isEmpty());
    }

    @Test
    void cancelledTransferMovesToTheDeadLetterQueueAndLaterKanbanArrive() throws Exception {
        devices.put(DevicePair.RECORDER, "large", kanbanWithFile("large", 20 * MB));
        devices.fill(DevicePair.RECORDER, 1, 4);
        devices.sendAtMost("1M");
        soon().until(() -> partialFileCount() == 1);
        // k1 is still queued behind the active transfer, so it is not found.
        assertThat(devices.senders().cancel("edge-2", "k1")).isEqualTo(CancelResult.UNKNOWN);
        assertThat(devices.senders().cancel("edge-2", "large")).isEqualTo(CancelResult.DONE);
        assertThat(devices.dead().reason()).contains("not forwarded to device 'edge-2': cancelled by an operator");
        soon().until(() -> arrived.size() == 3);
        assertThat(ids()).containsExactly("k1", "k2", "k3");
        soon().until(() -> partialFileCount() == 0);
    }

    @Test
    void pauseSurvivesARestartAndFilesResumeWhereTheyStopped() throws Exception {
        devices.put(DevicePair.RECORDER, "large", kanbanWithFile("large", 4 * MB));
        devices.fill(DevicePair.RECORDER, 1, 4);
        devices.sendAtMost("1M");
        soon().until(() -> !transfers().isEmpty() && transfers().getFirst().transferredBytes() > MB);
        devices.sendAtMost("100K");
        // There is no device edge-3.
        assertThat(devices.senders().setPaused("edge-3", true)).isFalse();
        assertThat(devices.senders().setPaused("edge-2", true)).isTrue();
        assertThat(devices.fault())
                .isEqualTo("paused by an operator; 'aionctl transfer resume edge-2' resumes sending");
        soon().until(() -> transfers().getFirst().isInterrupted());

        // Restarts the sender.
        devices.use(CacheSettings.NONE);
        devices.sendAtMost("1000M");
        assertThat(devices.fault()).startsWith("paused");
        // A waiting kanban can be cancelled during the pause.
        assertThat(devices.senders().cancel("edge-2", "k2")).isEqualTo(CancelResult.DONE);
        assertThat(devices.dead().reason()).contains("cancelled by an operator");
        assertThat(arrived).isEmpty();

        long before = devices.transfers.traffic("edge-2").sentBytes();
        devices.senders().setPaused("edge-2", false);
        devices.put(DevicePair.RECORDER, "last", Kanban.empty());
        soon().until(() -> ids().contains("last"));
        assertThat(ids()).containsExactly("large", "k1", "k3", "last");
        // More than 1 MB of the 4 MB was sent before the pause. One chunk may be repeated.
        assertThat(devices.transfers.traffic("edge-2").sentBytes() - before).isLessThan(3 * MB + 300_000);
        assertThat(Path.of(arrived.getFirst().kanban().fileList().getFirst())).hasSize(4 * MB);
    }
}
