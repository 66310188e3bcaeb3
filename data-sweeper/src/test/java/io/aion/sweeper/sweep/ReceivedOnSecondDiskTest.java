package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.sweeper.watch.DataPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests sweeps (passes that delete old files) when an instance's folder {@code received} (files from other devices) or
 * {@code payload} (large message data) is on a second disk, through a link or a mount. {@code scene} is a temporary
 * AION_HOME, which it sweeps with a clock that is 30 days ahead.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("more")
class ReceivedOnSecondDiskTest {

    private static final String RECEIVED = "Data/recorder_1/received";
    /** The ID of a message from another device, which names the folder of its received files. */
    private static final String KANBAN = "0190a1b2-0000-8000-8000-00000000000a";

    private SweepScene scene;
    private Path usb;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        scene = new SweepScene(folder.toRealPath().resolve("home"));
        usb = Files.createDirectory(folder.toRealPath().resolve("usb"));
    }

    private void link(String path, Path target) throws IOException {
        Files.createDirectories(scene.home().resolve(path).getParent());
        Files.createSymbolicLink(scene.home().resolve(path), Files.createDirectories(target));
    }

    @Test
    void aFullDiskBehindALinkIsCleanedWithoutARule() throws Exception {
        link(RECEIVED, usb);
        assertCleaned(usb, RECEIVED + "/" + KANBAN);
    }

    @Test
    void aFullMountIsCleanedWithoutARule() throws Exception {
        assertCleaned(scene.home().resolve(RECEIVED), RECEIVED + "/" + KANBAN);
    }

    @Test
    void aMountBehindTheLinkOfItsInstanceIsCleaned() throws Exception {
        link("Data/recorder_1", usb);
        assertCleaned(usb.resolve("received"), RECEIVED + "/" + KANBAN);
    }

    @Test
    void payloadsOfAMountedInstanceAreCleaned() throws Exception {
        assertCleaned(scene.home().resolve("Data/recorder_1"), "Data/recorder_1/payload");
    }

    /** Mounts a small disk, fills 90 % of it with files in the folder, and checks that a sweep reduces this to 70 %. */
    private void assertCleaned(Path mountPoint, String folder) throws Exception {
        try (Mounts mounts = new Mounts()) {
            // 10 MB with 1,000 inodes
            mounts.tmpfs(Files.createDirectories(mountPoint), 10, 1_000);
            Path files = Files.createDirectories(scene.home().resolve(folder));
            for (int i = 0; i < 9; i++) {
                Files.write(files.resolve(i + ".mp4"), new byte[1 << 20]);
            }
            // Frees space above 80 % usage, down to 70 %. Payload files may be deleted after 7 days.
            SweepSettings usual =
                    new SweepSettings(80, 70, Duration.ofDays(1), Duration.ZERO, Duration.ZERO, Duration.ofDays(7));
            try (Sweeper sweeper =
                    Sweepers.of(scene.home(), usual, Clock.offset(Clock.systemUTC(), Duration.ofDays(8)))) {
                // No warning says that the folder was skipped.
                assertThat(sweeper.plan().get().troubles()).noneMatch(text -> text.startsWith(RECEIVED));
                assertThat(sweeper.sweep().get().files()).isEqualTo(2);
            }
        }
    }

    @Test
    void aRuleForAllOfDataDeletesOnlyCompleteFilesOfOtherDevices() throws Exception {
        link(RECEIVED, usb);
        Path received = scene.file(usb + "/" + KANBAN + "/1.jpg");
        // The folder .in-hand holds files that are still arriving.
        Path arriving = scene.file(usb + "/.in-hand/" + KANBAN + "/2.jpg");
        // This folder is not named after a message, so AION did not create it.
        Path foreign = scene.file(usb + "/holiday/3.jpg");
        scene.rules("rules: [{folder: Data, olderThan: 7d}]");
        assertThat(scene.sweep().files()).isEqualTo(1);
        assertThat(received.getParent()).doesNotExist();
        assertThat(arriving).exists();
        assertThat(foreign).exists();
    }

    @Test
    void fileOnTheSecondDiskIsAlsoRecognizedByItsRealPath() throws Exception {
        link(RECEIVED, usb);
        Path picture = scene.file(usb + "/" + KANBAN + "/1.jpg");
        scene.rules("rules: [{service: recorder, olderThan: 7d}]");
        String name = RECEIVED + "/" + KANBAN + "/1.jpg";
        assertThat(scene.kept().protect(picture.toString())).isEqualTo(name);
        assertThat(scene.sweep().files()).isZero();

        DataPaths data = new DataPaths(scene.home());
        data.refresh();
        assertThat(data.references().toDataPath(picture.toString())).contains(name);
    }

    @Test
    void folderThatTwoInstancesShareIsSkipped() throws Exception {
        link(RECEIVED, usb.resolve("inbox"));
        link("Data/recorder_2", usb);
        Path shared = scene.file(usb + "/inbox/" + KANBAN + "/1.jpg");
        scene.rules("rules: [{folder: Data/recorder_1, olderThan: 7d}]");
        scene.sweep();
        assertThat(shared).exists();
        assertThat(scene.plan().troubles())
                .singleElement()
                .asString()
                .startsWith(RECEIVED + " was skipped")
                .contains("Data/recorder_2");
    }

    @Test
    void personalDataIsErasedOnTheSecondDisk() throws Exception {
        link(RECEIVED, usb);
        // "" stands for the whole folder of the instance.
        for (String folder : List.of("", "received/" + KANBAN)) {
            Path picture = scene.file(usb + "/" + KANBAN + "/1.jpg");
            FileEraser.ErasureRun run = scene.erasure();
            run.eraseFolders("recorder", List.of(folder), entry -> true);
            assertThat(picture).doesNotExist();
            assertThat(run.unerasable()).isEmpty();
        }
    }
}
