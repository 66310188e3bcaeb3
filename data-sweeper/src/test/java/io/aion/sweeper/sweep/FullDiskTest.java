package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.sweeper.files.DiskMeter;
import io.aion.sweeper.rules.DiskUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests sweeps (passes that delete old files) on a small dedicated file system that is filled to the last byte or
 * inode. Without a rule, a sweep may delete only payload files, rotated logs and files received from other devices. The
 * sweeper's clock is a month ahead.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("more")
class FullDiskTest {

    private static final Duration MONTH = Duration.ofDays(30);
    /**
     * Frees space above 80 % usage, down to 70 %. The check interval and the pause after a sweep are 100 ms each. The
     * minimum age for deletion is a minute, and 7 days for payload files.
     */
    private static final SweepSettings SETTINGS = new SweepSettings(
            80, 70, Duration.ofMillis(100), Duration.ofMillis(100), Duration.ofMinutes(1), Duration.ofDays(7));

    @TempDir
    Path folder;

    private Path home;
    private @Nullable Mounts mounts;

    @BeforeEach
    void prepare() throws Exception {
        Mounts own = new Mounts();
        mounts = own;
        home = Files.createDirectory(folder.resolve("small"));
        mount(own, home);
        Files.createDirectories(home.resolve("Data/camera_1/payload"));
        Files.createDirectories(home.resolve("run/camera-001"));
        Files.createDirectory(home.resolve("config"));
    }

    /** Mounts a file system of 16 MB with 1000 inodes. */
    void mount(Mounts mounts, Path here) throws Exception {
        mounts.tmpfs(here, 16, 1_000);
    }

    @AfterEach
    void unmount() throws Exception {
        if (mounts != null) {
            mounts.close();
        }
    }

    private Sweeper sweeper() throws IOException {
        return Sweepers.of(home, SETTINGS, Clock.offset(Clock.systemUTC(), MONTH));
    }

    /** Writes a file. The age only orders the files: a larger one gives an earlier modification time. */
    private Path write(String name, int bytes, int relativeAgeSeconds) throws IOException {
        Path file = Files.write(home.resolve(name), new byte[bytes]);
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(10_000 - relativeAgeSeconds)));
        return file;
    }

    /** Fills the disk with a file that belongs to the microservice, and that no built-in rule may delete. */
    private void fill() throws IOException {
        try (var out = Files.newOutputStream(home.resolve("Data/camera_1/own"))) {
            while (true) {
                out.write(new byte[4096]);
            }
        } catch (IOException e) {
            assertThat(home.toFile().getUsableSpace()).isLessThan(4096);
        }
    }

    @Test
    void diskNeverLooksLargerThanItIsWhileFilesAreWritten() throws Exception {
        FutureTask<Path> writer = new FutureTask<>(() -> {
            for (int i = 0; i < 500; i++) {
                Files.delete(write("Data/camera_1/own", 1_000_000, 0));
            }
            return home;
        });
        Thread.ofPlatform().start(writer);
        long largestBytes = 0;
        while (!writer.isDone()) {
            largestBytes = Math.max(
                    largestBytes, new DiskMeter(home).usageWithoutInodes().totalBytes());
        }
        writer.get();
        assertThat(largestBytes).isBetween(1L, home.toFile().getTotalSpace());
    }

    @Test
    void sweepDeletesOnlyAionsOwnFilesOldestFirstUntilThereIsSpace() throws Exception {
        for (int i = 0; i < 100; i++) {
            write("Data/camera_1/payload/p" + i, 100_000, i);
        }
        write("run/camera-001/output.log.1", 100_000, 5_000);
        Files.createDirectories(home.resolve("Data/recorder_1/received/11111111-2222-8333-8444-555555555555/day"));
        write("Data/recorder_1/received/11111111-2222-8333-8444-555555555555/day/clip", 100_000, 5_000);
        // These two are the oldest files, but a sweep may not delete the current log or the process record.
        write("run/camera-001/output.log", 10, 6_000);
        write("run/camera-001/record", 10, 6_000);
        fill();
        try (Sweeper sweeper = sweeper()) {
            SweepPlan plan = sweeper.plan().get(50, TimeUnit.SECONDS);
            assertThat(plan.disks().getFirst().usedPercent()).isEqualTo(100);
            sweeper.start();
            await().atMost(Duration.ofSeconds(50))
                    .until(() -> new DiskMeter(home).usage().usedBytesPercent() <= 70.5);
            // Returns after the automatic sweep has ended.
            sweeper.sweep().get(50, TimeUnit.SECONDS);
        }
        DiskUsage usage = new DiskMeter(home).usage();
        assertThat(usage.usedBytesPercent()).isBetween(68.0, 70.5);
        assertThat(home.resolve("run/camera-001/output.log.1")).doesNotExist();
        assertThat(home.resolve("Data/recorder_1/received")).isEmptyDirectory();
        assertThat(home.resolve("run/camera-001/output.log")).exists();
        assertThat(home.resolve("run/camera-001/record")).exists();
        assertThat(home.resolve("Data/camera_1/own")).exists();
        assertThat(home.resolve("Data/camera_1/payload/p99")).doesNotExist();
        assertThat(home.resolve("Data/camera_1/payload/p0")).exists();
    }

    /**
     * AION has promised the sending device space for its files, so only ignoreMicroservices and keepLast protect
     * received files from a full disk.
     */
    @Test
    void fullDiskDeletesReceivedFilesThatARuleHasNotExpired() throws Exception {
        String received = "Data/recorder_1/received/11111111-2222-8333-8444-555555555555/";
        Files.createDirectories(home.resolve(received));
        for (String rules : List.of(
                "ignoreMicroservices: [{microservice: recorder}]",
                "rules: [{folder: Data, olderThan: 90d, keepLast: 1000}]",
                "rules: [{folder: Data, olderThan: 90d, keepLast: 1000, dryRun: yes}]",
                "rules: [{folder: Data, olderThan: 1d, dryRun: yes}]",
                "rules: [{folder: Data, olderThan: 90d}]")) {
            Files.writeString(home.resolve("config/data-sweeper.yml"), rules);
            for (int i = 0; i < 70; i++) {
                write(received + i, 100_000, i);
            }
            fill();
            try (Sweeper sweeper = sweeper()) {
                sweeper.sweep().get(50, TimeUnit.SECONDS);
            }
            // File 69 is the oldest, and file 0 the newest.
            boolean stay = rules.startsWith("ignore") || rules.contains("keepLast");
            assertThat(home.resolve(received + 69).toFile().exists()).as(rules).isEqualTo(stay);
            assertThat(home.resolve(received + 0)).as(rules).exists();
            assertThat(home.resolve("Data/camera_1/own")).as(rules).exists();
            Files.delete(home.resolve("Data/camera_1/own"));
        }
    }

    @Test
    void sweepFreesInodesWhenNoneAreLeft() throws Exception {
        int files = 0;
        try {
            while (true) {
                write("Data/camera_1/payload/p" + files, 0, 0);
                files++;
            }
        } catch (IOException e) {
            assertThat(new DiskMeter(home).usage().freeInodes()).isZero();
        }
        try (Sweeper sweeper = sweeper()) {
            SweepResult swept = sweeper.sweep().get(50, TimeUnit.SECONDS);
            // 30 % of about 1,000 inodes
            assertThat(swept.files()).isBetween(300L, 310L);
            assertThat(new DiskMeter(home).usage().usedInodesPercent()).isBetween(69.0, 71.0);
            assertThat(sweeper.history()).hasSize(1);
        }
    }

    /** The pause after a sweep is 10 minutes here, so only the higher usage can trigger the later sweeps. */
    @Test
    void fillingFurtherEndsThePauseAfterASweep() throws Exception {
        Files.writeString(home.resolve("config/data-sweeper.yml"), "rules: [{service: camera, whenFull: yes}]");
        SweepSettings slow = new SweepSettings(
                80, 70, Duration.ofMillis(200), Duration.ofMinutes(10), Duration.ofMinutes(1), Duration.ofDays(7));
        int files = 0;
        try (Sweeper sweeper = Sweepers.of(home, slow, Clock.offset(Clock.systemUTC(), MONTH))) {
            sweeper.start();
            for (int level = 84; level <= 92; level += 4) {
                long deletedBefore = sweeper.deletedFiles();
                while (usedPercentOfDisk() <= level && sweeper.deletedFiles() == deletedBefore) {
                    write("Data/camera_1/" + files++, 160_000, 0);
                }
                await("a sweep at " + level + " %")
                        .atMost(Duration.ofSeconds(20))
                        .until(() -> sweeper.deletedFiles() > deletedBefore);
            }
        }
    }

    /** The sweeper checks the disk every 10 s, as by default, and the writer needs only 40 s to fill it. */
    @Test
    void fastWriterNeverFillsTheDisk() throws Exception {
        Files.writeString(home.resolve("config/data-sweeper.yml"), "rules: [{service: camera, whenFull: yes}]");
        SweepSettings usual = new SweepSettings(
                80, 70, Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofMinutes(1), Duration.ofDays(7));
        double peakPercent = 0;
        try (Sweeper sweeper = Sweepers.of(home, usual, Clock.offset(Clock.systemUTC(), MONTH))) {
            sweeper.sweep().get(50, TimeUnit.SECONDS);
            sweeper.start();
            for (int i = 0; i < 210; i++) {
                // The first 150 files fill about 72 % of the disk at once. Then the writer adds 400 kB a second.
                LockSupport.parkNanos(i < 150 ? 0 : 200_000_000);
                write("Data/camera_1/" + i, 80_000, -i);
                peakPercent = Math.max(peakPercent, usedPercentOfDisk());
            }
            assertThat(sweeper.deletedFiles()).isPositive();
        }
        assertThat(peakPercent).isBetween(80.0, 95.0);
    }

    private double usedPercentOfDisk() {
        return 100 - 100.0 * home.toFile().getUsableSpace() / home.toFile().getTotalSpace();
    }
}
