package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests sweeps (passes that delete old files) with {@code Data} on a failing disk and on an overlay file system. The
 * sweeper's clock is 30 days ahead, so every file has expired.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("more")
class FileSystemsTest {

    /** Never treats the disk as full (100 %), so only the age rule deletes files. */
    private static final SweepSettings SETTINGS =
            new SweepSettings(100, 99, Duration.ofDays(1), Duration.ZERO, Duration.ofMinutes(1), Duration.ofDays(7));

    @TempDir
    Path home;

    private Sweeper sweeper() throws IOException {
        Files.createDirectories(home.resolve("config"));
        Files.writeString(home.resolve("config/data-sweeper.yml"), "rules: [{service: camera, olderThan: 7d}]");
        return Sweepers.of(home, SETTINGS, Clock.offset(Clock.systemUTC(), Duration.ofDays(30)));
    }

    private static SweepResult sweep(Sweeper sweeper) throws Exception {
        return sweeper.sweep().get(50, TimeUnit.SECONDS);
    }

    private static void write(Path folder, int files) throws IOException {
        Files.createDirectories(folder);
        for (int i = 0; i < files; i++) {
            Files.writeString(folder.resolve("p" + i), "picture");
        }
    }

    @Test
    void readOnlyDiskIsReportedAndSweptOnceItIsWritable() throws Exception {
        try (Mounts mounts = new Mounts()) {
            Path data = Files.createDirectory(home.resolve("Data"));
            // 8 MB with 200 inodes
            Mounts.ext4(home.resolve("image"), 8, 200);
            mounts.image(home.resolve("image"), data);
            write(data.resolve("camera_1"), 3);
            try (Sweeper sweeper = sweeper()) {
                assertThat(Mounts.run("mount", "-o", "remount,ro", data.toString()))
                        .isTrue();
                SweepResult swept = sweep(sweeper);
                assertThat(swept.files()).isZero();
                assertThat(swept.troubles()).first().asString().contains("can't be deleted", "read-only");
                assertThat(Mounts.run("mount", "-o", "remount,rw", data.toString()))
                        .isTrue();
                assertThat(sweep(sweeper).files()).isEqualTo(3);
            }
        }
    }

    /** Simulates the removal of a memory card. Data in the kernel's cache stays readable. */
    @Test
    void removedDiskIsReportedAndSweptWhenItIsBack() throws Exception {
        try (Mounts mounts = new Mounts()) {
            Path data = Files.createDirectory(home.resolve("Data"));
            Path image = home.resolve("image");
            Path copy = home.resolve("copy");
            Mounts.ext4(image, 8, 200);
            mounts.image(image, data);
            write(data.resolve("camera_1"), 3);
            mounts.unmount(data);
            Files.copy(image, copy);
            mounts.image(image, data);
            try (Sweeper sweeper = sweeper();
                    RandomAccessFile card = new RandomAccessFile(image.toFile(), "rw")) {
                // Emptying the image removes the card. Its copy is the card that comes back.
                card.setLength(0);
                SweepResult swept = sweep(sweeper);
                assertThat(swept.files()).isZero();
                assertThat(swept.troubles()).first().asString().contains("Data", "the disk");
                mounts.unmount(data);
                Files.move(copy, image, StandardCopyOption.REPLACE_EXISTING);
                mounts.image(image, data);
                assertThat(sweep(sweeper).files()).isEqualTo(3);
            }
        }
    }

    /** Containers use such an overlay file system. */
    @Test
    void fileOfALowerLayerIsDeletedOnlyFromTheOverlay() throws Exception {
        try (Mounts mounts = new Mounts()) {
            Path data = Files.createDirectory(home.resolve("Data"));
            Path lower = home.resolve("lower");
            write(lower.resolve("camera_1"), 3);
            mounts.overlay(
                    data,
                    lower,
                    Files.createDirectory(home.resolve("upper")),
                    Files.createDirectory(home.resolve("work")));
            write(data.resolve("camera_1/day"), 2);
            try (Sweeper sweeper = sweeper();
                    InputStream open = Files.newInputStream(data.resolve("camera_1/p1"))) {
                // All five files but the open one.
                assertThat(sweep(sweeper).files()).isEqualTo(4);
                assertThat(open.read()).isEqualTo('p');
            }
            assertThat(data.resolve("camera_1/p1")).exists();
            assertThat(lower.resolve("camera_1/p0")).exists();
        }
    }
}
