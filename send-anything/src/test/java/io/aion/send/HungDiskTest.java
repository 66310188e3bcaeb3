package io.aion.send;

import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aion.messaging.receiving.KanbanReader;
import io.aion.send.incoming.DeviceReceiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests file transfers between two devices while the disk of one receiving microservice is frozen, so that each write
 * to it hangs.
 *
 * <p>RECORDER and BY_NAME are two queues on the sending device, and only the files of RECORDER go to the frozen disk.
 * The proxy stalls the video until the disk is frozen. Incomplete files are in {@code .in-hand}.
 */
@Tag("more")
class HungDiskTest extends FileTransferFixture {

    @Test
    void hungDiskBlocksOnlyItsOwnQueueUntilItResponds(@TempDir Path folder) throws Exception {
        String image = folder.resolve("image").toString();
        String disk = Files.createDirectories(devices.there.resolve("Data/recorder_1"))
                .toString();
        assumeTrue(
                run("mkfs.ext4", "-q", image, "32M") && run("mount", "-o", "loop", image, disk),
                "left out: needs root and a loop device");
        Path video = files.write("video", 3_000_000);
        try (DeviceProxy proxy = new DeviceProxy(devices.port);
                DeviceReceiver _ = devices.receive();
                KanbanReader _ = devices.record(arrived)) {
            devices.put(DevicePair.RECORDER, "video", files.kanban(video));
            proxy.holdAfter = 1_000_000;
            devices.send(proxy.port);
            soon().until(() -> files.below("recorder_1/.in-hand").stream().anyMatch(file -> file.endsWith("video")));
            assumeTrue(run("fsfreeze", "--freeze", disk), "left out: the disk cannot be frozen");
            try {
                proxy.release();
                devices.put(
                        DevicePair.BY_NAME,
                        "report",
                        files.kanban(files.write("report", 5)).withConnectionKey("alert"));
                soon().until(() -> arrived.size() == 1);
                soon().until(() ->
                        devices.fault().contains("Data/recorder_1 on the receiving device has not responded"));
            } finally {
                run("fsfreeze", "--unfreeze", disk);
            }
            soon().until(() -> arrived.size() == 2);
            assertThat(Path.of(arrived.getLast().kanban().fileList().getFirst()))
                    .hasSameBinaryContentAs(video);
        } finally {
            run("umount", "--lazy", disk);
        }
    }

    private static boolean run(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
