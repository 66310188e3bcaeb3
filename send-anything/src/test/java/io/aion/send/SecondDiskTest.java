package io.aion.send;

import static io.aion.send.DevicePair.RECORDER;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payload;
import io.aion.cache.Payloads;
import io.aion.cache.Place;
import io.aion.kanban.Kanban;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.files.OutgoingFiles;
import io.aion.send.incoming.DeviceReceiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

/**
 * Tests file transfers to a microservice whose folder {@code received} links to another file system, here
 * {@code /dev/shm}. Incomplete files are normally staged in {@code .in-hand}, on the first disk.
 *
 * <p>{@code devices} has a sender, edge-1, and a receiver, edge-2. {@code put} and {@code fill(queue, from, to)} queue
 * kanban (messages) on edge-1, {@code record} collects those that reach edge-2, and {@code fault} says why they are
 * waiting. The proxy stalls a transfer after {@code holdAfter} bytes.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("more")
class SecondDiskTest extends FileTransferFixture {

    private static final Path MEMORY = Path.of("/dev/shm");

    private Path disk;
    private Path recorderFolder;

    @BeforeEach
    void makeDisk() throws IOException {
        assumeTrue(
                Files.isWritable(MEMORY) && !Files.getFileStore(MEMORY).equals(Files.getFileStore(devices.there)),
                "no second file system");
        disk = Files.createTempDirectory(MEMORY, "second-disk-");
        recorderFolder = Files.createDirectories(devices.there.resolve("Data/recorder_1"));
    }

    @AfterEach
    void removeDisk() throws IOException {
        FileSystemUtils.deleteRecursively(disk);
    }

    private Payloads payloads(String instance, Path home) {
        return new Payloads(instance, home, Cache.at(CacheSettings.NONE), CacheSettings.NONE, DevicePair.CLOCK);
    }

    @Test
    void filesAreWrittenDirectlyToTheLinkedDiskAndPayloadsToTheFirstDisk() throws Exception {
        Files.createSymbolicLink(recorderFolder.resolve("received"), disk);
        Path picture = files.write("picture.jpg", 3_000_000);
        try (Payloads here = payloads("sensor_1", devices.here);
                Payloads there = payloads("recorder_1", devices.there);
                DeviceProxy proxy = new DeviceProxy(devices.port);
                DeviceReceiver _ = devices.receive();
                KanbanReader _ = devices.record(arrived)) {
            // A payload is data that a kanban carries by reference. This one is stored in a file.
            Payload payload = Payload.of(new byte[] {1, 2, 3}).in(Place.FILE);
            devices.put(
                    RECORDER,
                    "k0",
                    here.write(here.attach(files.kanban(picture), Map.of("p", payload)))
                            .kanban());
            devices.fill(RECORDER, 1, 2);
            proxy.holdAfter = 1_000_000;
            devices.send(proxy.port);

            soon().until(() -> files.below(disk.toString()).stream().anyMatch(file -> file.endsWith("picture.jpg")));
            assertThat(files.below("recorder_1/.in-hand"))
                    .as("nothing is staged on the first disk, which may be too small")
                    .isEmpty();
            proxy.release();
            soon().until(() -> arrived.size() == 2);

            Kanban read = arrived.getFirst().kanban();
            assertThat(Path.of(read.fileList().getFirst())).startsWith(disk).hasSameBinaryContentAs(picture);
            assertThat(there.read(read, "p")).containsExactly(1, 2, 3);

            // The microservice can forward the file to a third device.
            try (OutgoingFiles onward = OutgoingFiles.list(
                    devices.there.resolve("Data"),
                    Kanban.empty().withFiles(read.dataPath(), read.fileList()),
                    arrived.getFirst().trail())) {
                assertThat(onward.totalBytes()).isEqualTo(3_000_000);
            }
        }
    }

    @Test
    void filesAreCopiedWithTheirHolesIfTheDiskIsLinkedDuringTheTransfer() throws Exception {
        Path picture = files.write("shots/day/picture.jpg", 3_000_000);
        // A sparse file of 20 MiB, with 100 kB of data at 5 MiB.
        Path image = files.sparse("disk.img", 20 << 20, 5 << 20);
        devices.put(RECORDER, "k0", files.kanban(files.own.resolve("shots"), image));
        try (DeviceProxy proxy = new DeviceProxy(devices.port);
                DeviceReceiver _ = devices.receive();
                KanbanReader _ = devices.record(arrived)) {
            proxy.holdAfter = 1_000_000;
            devices.send(proxy.port);
            soon().until(() -> !files.below("recorder_1/.in-hand").isEmpty());
            Files.createSymbolicLink(recorderFolder.resolve("received"), disk);
            proxy.release();
            soon().until(() -> arrived.size() == 1);
        }
        List<String> read = arrived.getFirst().kanban().fileList();
        assertThat(Path.of(read.get(0), "day/picture.jpg")).hasSameBinaryContentAs(picture);
        assertThat(Files.mismatch(Path.of(read.get(1)), image)).isEqualTo(-1);
        // The copy is still sparse, and only the record of the transfer's progress stays on the first disk.
        assertThat(SensorFiles.allocated(Path.of(read.get(1)))).isLessThan(5 << 20);
        assertThat(files.below("recorder_1/.in-hand")).allMatch(file -> file.endsWith("progress"));
    }

    @Test
    void kanbanWaitWithTheReasonWhileTheLinkedDiskIsMissing() throws Exception {
        Files.createSymbolicLink(recorderFolder.resolve("received"), disk.resolve("mounted"));
        devices.put(RECORDER, "k0", files.kanban(files.write("note", 10)));
        try (DeviceReceiver _ = devices.receive();
                KanbanReader _ = devices.record(arrived)) {
            devices.send();
            soon().until(() -> devices.fault().contains("a broken symbolic link. If it links to an unmounted disk"));
            Files.createDirectory(disk.resolve("mounted"));
            soon().until(() -> arrived.size() == 1);
        }
        assertThat(Path.of(arrived.getFirst().kanban().fileList().getFirst())).hasSize(10);
    }

    @Test
    void linkNamedReceivedExposesNoOtherFilesToOtherDevices() throws Exception {
        Files.writeString(disk.resolve("token"), "secret");
        // Here the link is in the sender's folder, and leads out of AION's data folder.
        Files.createSymbolicLink(files.own.resolve("received"), disk);
        devices.put(RECORDER, "k0", files.kanban(files.own.resolve("received/token")));
        try (DeviceReceiver _ = devices.receive()) {
            devices.send();
            assertThat(devices.dead().reason()).contains("only files in that folder can be sent");
        }
    }
}
