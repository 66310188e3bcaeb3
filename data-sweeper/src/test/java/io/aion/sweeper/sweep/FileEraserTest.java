package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AtomicFile;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.waiting.NothingInUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the deletion of files with personal data by folder and date. The calls erase the folder "frames" in each
 * instance of the microservice "camera", such as {@code Data/camera_1/frames}.
 */
class FileEraserTest {

    /** The file was just restored from a backup, with its original modification time. */
    @Test
    void restoredFileIsErasedByItsOriginalDate(@TempDir Path home) throws Exception {
        Path frames = Files.createDirectories(home.resolve("Data/camera_1/frames"));
        Instant day = Instant.now().minus(Duration.ofDays(30));
        Path restored = Files.writeString(frames.resolve("restored"), "picture");
        Files.setLastModifiedTime(restored, FileTime.from(day));
        Path recent = Files.writeString(frames.resolve("recent"), "picture");
        FileEraser.ErasureRun run = startRun(home);
        long cutoffMillis = day.plusSeconds(60).toEpochMilli();
        run.eraseFolders("camera", List.of("frames"), entry -> entry.modifiedAt() < cutoffMillis);
        assertThat(run.fileCount()).isEqualTo(1);
        assertThat(restored).doesNotExist();
        assertThat(recent).exists();
    }

    /** A link is reported only if its target is due for erasure. A link to the newest picture is not reported. */
    @Test
    void linkIsNotFollowedButExpiredFilesBehindItAreReported(@TempDir Path home) throws Exception {
        Path frames = Files.createDirectories(home.resolve("Data/camera_1/frames"));
        Path usb = Files.createDirectories(home.resolve("usb/day"));
        Files.createSymbolicLink(frames.resolve("usb"), usb.getParent());
        Files.createSymbolicLink(frames.resolve("nowhere"), home.resolve("nothing"));
        Path recent = Files.writeString(frames.resolve("recent"), "picture");
        Files.createSymbolicLink(frames.resolve("latest"), recent);
        Path old = Files.writeString(usb.resolve("old"), "picture");
        long cutoffMillis = Instant.now().minusSeconds(3_600).toEpochMilli();
        FileEraser.ErasureRun before = startRun(home);
        before.eraseFolders("camera", List.of("frames"), entry -> entry.modifiedAt() < cutoffMillis);
        assertThat(before.unerasable()).isEmpty();
        Files.setLastModifiedTime(old, FileTime.fromMillis(cutoffMillis - 1));
        FileEraser.ErasureRun after = startRun(home);
        after.eraseFolders("camera", List.of("frames"), entry -> entry.modifiedAt() < cutoffMillis);
        assertThat(after.unerasable()).singleElement().asString().contains("does not follow symbolic links");
        assertThat(after.retryReasons().messages()).as("what to try again for").isEmpty();
        assertThat(old).exists();
    }

    /** Starts a real erasure (not a dry run), in which no file is protected or in use. */
    private static FileEraser.ErasureRun startRun(Path home) throws IOException {
        return new FileEraser(
                        home,
                        new KeptFiles(home, new AtomicFile(home.resolve("Data/.sweeper/kept"))),
                        new NothingInUse(),
                        () -> DatabasePaths.EMPTY,
                        Duration.ofMinutes(1),
                        Clock.systemUTC())
                .startRun(false);
    }
}
