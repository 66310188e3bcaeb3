package io.aion.send;

import static io.aion.send.DevicePair.RECORDER;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Tests that the holes of sparse files take no space on the receiving device, and do not cross the network.
 *
 * <p>{@code files.sparse(name, length, offsets...)} creates a file with 100 kB of data at each offset, and
 * {@code allocated} returns the disk space that a file occupies.
 */
class SparseFilesTest extends FileTransferFixture {

    private static final int MB = 1 << 20;

    @Test
    @EnabledOnOs(OS.LINUX)
    void holesAnywhereInAFileArePreservedAcrossDisconnects() throws Exception {
        long[] offsets = LongStream.range(0, 30).map(i -> i * MB).toArray();
        List<Path> sent = List.of(
                files.sparse("hole-first", 20 * MB, 20 * MB),
                files.sparse("hole-last", 20 * MB, 0),
                files.sparse("only-hole", 20 * MB),
                files.sparse("many-holes", 40 * MB, offsets));
        devices.put(RECORDER, "k0", files.kanban(sent.toArray(Path[]::new)));
        try (DeviceProxy proxy = new DeviceProxy(devices.port);
                DeviceReceiver _ = devices.receive();
                KanbanReader _ = devices.record(arrived)) {
            proxy.cutAt = MB;
            devices.send(proxy.port);
            soon().until(() -> arrived.size() == 1);

            // The cut has happened. The files are 100 MB long, but hold only 3.2 MB of data.
            assertThat(proxy.cutAt).isEqualTo(Long.MAX_VALUE);
            assertThat(proxy.passed.get()).isLessThan(8 * MB);
        }
        for (int i = 0; i < sent.size(); i++) {
            Path received = Path.of(arrived.getFirst().kanban().fileList().get(i));
            assertThat(Files.mismatch(received, sent.get(i))).isEqualTo(-1);
            assertThat(SensorFiles.allocated(received)).isLessThan(SensorFiles.allocated(sent.get(i)) + MB);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileThatIsLongerThanTheFreeSpaceArrivesIfItsDataFit() throws Exception {
        long length = Files.getFileStore(devices.there).getUsableSpace() * 2;
        devices.put(RECORDER, "k0", files.kanban(files.sparse("disk.img", length, 0, length / 2)));
        try (DeviceReceiver _ = devices.receive();
                KanbanReader _ = devices.record(arrived)) {
            devices.send();
            soon().until(() -> arrived.size() == 1);
        }
        assertThat(Path.of(arrived.getFirst().kanban().fileList().getFirst())).hasSize(length);
    }

    /** An older AION sends the holes of a sparse file as zeros. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void longRunsOfZerosBecomeHoles() throws Exception {
        byte[] content = new byte[20 * MB];
        content[5 * MB + 3] = 1;
        Path dense = Files.write(files.own.resolve("zeros"), content);
        devices.put(RECORDER, "k0", files.kanban(dense));
        try (DeviceReceiver _ = devices.receive();
                KanbanReader _ = devices.record(arrived)) {
            devices.send();
            soon().until(() -> arrived.size() == 1);
        }
        Path received = Path.of(arrived.getFirst().kanban().fileList().getFirst());
        assertThat(Files.mismatch(received, dense)).isEqualTo(-1);
        assertThat(SensorFiles.allocated(received)).isLessThan(8 * MB);
    }
}
