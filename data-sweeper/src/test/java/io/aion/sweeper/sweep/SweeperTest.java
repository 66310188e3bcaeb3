package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aion.spring.AtomicFile;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.RulesSource;
import io.aion.sweeper.rules.FileVerdict;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.waiting.LastUses;
import io.aion.sweeper.waiting.NothingInUse;
import io.aion.sweeper.waiting.PathHash;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Tests the sweeper, which deletes old files by rules, on real folders. The tests age files by moving the sweeper's
 * clock ahead. A sweep's {@code files()} counts the deleted files, and a plan previews the next sweep.
 */
@SuppressWarnings("NullAway.Init") // set before each test
class SweeperTest {

    /** Never treats the disk as full (100 %), and never deletes a file under a minute old. */
    private static final SweepSettings SETTINGS =
            new SweepSettings(100, 99, Duration.ofDays(1), Duration.ZERO, Duration.ofMinutes(1), Duration.ofDays(7));

    private static final Duration MONTH = Duration.ofDays(30);

    /** Uses a folder in memory if possible, because creating 100,000 files on a busy disk can take minutes. */
    @TempDir(factory = Memory.class)
    Path home;

    static final class Memory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "aion")
                    : Files.createTempDirectory("aion");
        }
    }

    private Path camera;
    private Sweeper sweeper;
    private KeptFiles kept;
    private FilesInUse filesInUse = new NothingInUse();

    @BeforeEach
    void prepare() throws IOException {
        camera = Files.createDirectories(home.resolve("Data/camera_1"));
        Files.createDirectory(home.resolve("config"));
        restartAfter(Duration.ZERO);
    }

    @AfterEach
    void close() {
        sweeper.close();
    }

    /** Replaces the sweeper with one whose clock is ahead by the given time. */
    private void restartAfter(Duration time) throws IOException {
        if (sweeper != null) {
            sweeper.close();
        }
        Path own = home.resolve("Data/.sweeper");
        kept = new KeptFiles(home, new AtomicFile(own.resolve("kept")));
        RulesSource source = new RulesSource(
                home.resolve("config/data-sweeper.yml"), new AtomicFile(own.resolve("rules.yml")), SETTINGS.minAge());
        sweeper = new Sweeper(home, own, SETTINGS, source, kept, filesInUse, Clock.offset(Clock.systemUTC(), time));
    }

    private void rules(String text) throws IOException {
        Files.writeString(home.resolve("config/data-sweeper.yml"), text);
    }

    private Path file(String name) throws IOException {
        Files.createDirectories(camera.resolve(name).getParent());
        return Files.writeString(camera.resolve(name), "12345");
    }

    private SweepResult sweep() throws Exception {
        return sweeper.sweep().get(3, TimeUnit.MINUTES);
    }

    private List<String> remainingFiles() throws IOException {
        try (Stream<Path> files = Files.walk(camera)) {
            return files.filter(file -> !Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))
                    .map(file -> camera.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void noMicroserviceFileIsDeletedWithoutRules() throws Exception {
        file("a");
        file("payload/p");
        restartAfter(MONTH);
        assertThat(sweep().files()).isZero();
        assertThat(remainingFiles()).containsExactly("a", "payload/p");
    }

    @Test
    void unusedForCountsFromTheLastUse() throws Exception {
        rules("rules: [{service: camera, unusedFor: 7d}]");
        file("never");
        file("used");
        file("day/1");
        LastUses uses = new LastUses();
        filesInUse = new FilesInUse() {
            @Override
            public String useReason(long path) {
                return "";
            }

            @Override
            public String uncertaintyReason(long written) {
                return "";
            }

            @Override
            public long lastUse(long path) {
                return uses.lastUse(path);
            }

            @Override
            public String note() {
                return "";
            }
        };
        // On day 5, a message (kanban) uses one file and one folder.
        long usedAt = Instant.now().plus(Duration.ofDays(5)).toEpochMilli();
        uses.recordUse(PathHash.of("Data/camera_1/used"), usedAt);
        uses.recordUse(PathHash.of("Data/camera_1/day"), usedAt);
        restartAfter(Duration.ofDays(8));
        // Each line: whether the files would be deleted, the reason, and their number.
        assertThat(sweeper.plan().get(50, TimeUnit.SECONDS).files())
                .extracting(line -> line.goes() + " " + line.reason() + " " + line.files())
                .containsExactly(
                        "true unused for longer than the rule allows 1", "false a kanban may have used it recently 2");
        assertThat(sweep().files()).isEqualTo(1);
        assertThat(remainingFiles()).containsExactly("day/1", "used");
        // That use is now 8 days ago.
        restartAfter(Duration.ofDays(13));
        assertThat(sweep().files()).isEqualTo(2);
    }

    /** A copied file keeps its old modification time, so its age counts from its creation on this disk. */
    @Test
    void ageCountsFromArrival() throws Exception {
        rules("rules: [{service: camera, olderThan: 7d}]");
        Path copied = file("copied");
        Files.setLastModifiedTime(copied, FileTime.from(Instant.parse("2001-01-01T00:00:00Z")));
        // This file will be modified again a month later, so it stays.
        Path modifiedLater = file("known");
        boolean hasCreationTime = Files.readAttributes(copied, BasicFileAttributes.class)
                .creationTime()
                .toInstant()
                .isAfter(Instant.parse("2002-01-01T00:00:00Z"));
        assumeTrue(hasCreationTime, "left out: this file system does not know when a file arrived");
        assertThat(sweep().files()).isZero();
        restartAfter(MONTH);
        Files.setLastModifiedTime(modifiedLater, FileTime.from(Instant.now().plus(MONTH)));
        assertThat(sweep().files()).isEqualTo(1);
        assertThat(remainingFiles()).containsExactly("known");
    }

    @Test
    void newestAndProtectedFilesAreKept() throws Exception {
        rules("rules: [{folder: Data/camera_1, pattern: '*.jpg', maxFiles: 2}]");
        for (int i = 0; i < 6; i++) {
            Files.setLastModifiedTime(
                    file("d/" + i + ".jpg"), FileTime.from(Instant.now().plusSeconds(100 + i)));
        }
        file("other.txt");
        kept.protect("Data/camera_1/d/0.jpg");
        kept.protect(camera.resolve("d/1.jpg").toString());
        restartAfter(MONTH);
        SweepPlan plan = sweeper.plan().get(50, TimeUnit.SECONDS);
        // Each line: whether the files would be deleted, the reason, and their number.
        assertThat(plan.files())
                .extracting(line -> line.goes() + " " + line.reason() + " " + line.files())
                .contains(
                        "true exceeds maxFiles or maxSize 2",
                        "false within the rule's limits 2",
                        "false protected by 'aionctl keep' 2",
                        "false no rule matches it 1");
        assertThat(sweep().files()).isEqualTo(2);
        assertThat(remainingFiles()).containsExactly("d/0.jpg", "d/1.jpg", "d/4.jpg", "d/5.jpg", "other.txt");
        assertThat(sweeper.keptCount(FileVerdict.KEPT)).isEqualTo(2);
        kept.unprotect("Data/camera_1/d/0.jpg");
        assertThat(sweep().files()).isEqualTo(1);
        // The history lists both sweeps.
        assertThat(sweeper.history()).hasSize(2);
    }

    @Test
    void invalidRulesFileLeavesTheLastValidRulesInEffect() throws Exception {
        rules("rules: [{service: camera, olderThan: 7d, pattern: '*.tmp'}]");
        file("a.tmp");
        file("a.jpg");
        sweep();
        // Invalid, because the age has no unit.
        rules("rules: [{service: camera, olderThan: 7}]");
        restartAfter(MONTH);
        assertThat(sweep().files()).isEqualTo(1);
        assertThat(remainingFiles()).containsExactly("a.jpg");
        assertThat(sweeper.plan().get(50, TimeUnit.SECONDS).faults())
                .singleElement()
                .asString()
                .startsWith("data-sweeper.yml:1:");
    }

    @Test
    void planListsARuleThatMatchesNoFile() throws Exception {
        // "camera-1" is a typo for "camera_1".
        rules("rules: [{pattern: '*.jpg', olderThan: 7d}, {folder: Data/camera-1, olderThan: 7d}]");
        file("a.jpg");
        // Each line: the rule's name, and the number of files that it matches.
        assertThat(sweeper.plan().get(50, TimeUnit.SECONDS).files())
                .extracting(line -> line.rule() + " " + line.files())
                .containsExactly("line 1: Data *.jpg 1", "line 1: Data/camera-1 0");
    }

    @Test
    void aDryRunDeletesNothing() throws Exception {
        rules("rules: [{service: camera, olderThan: 7d, dryRun: yes}]");
        file("a");
        restartAfter(MONTH);
        assertThat(sweeper.plan().get(50, TimeUnit.SECONDS).files().getFirst().goes())
                .isTrue();
        assertThat(sweep().files()).isZero();
    }

    /** A file whose name Java cannot decode is deleted by the bytes of its name. */
    @Test
    void filesWithUndecodableOrUnusualNamesAreDeleted() throws Exception {
        rules("rules: [{service: camera, olderThan: 7d}]");
        Process touch = new ProcessBuilder(
                        "bash", "-c", "touch \"$0\"/$'\\xff\\xfe' \"$0\"/$'a\\nb' \"$0\"/-rf", camera + "")
                .start();
        assertThat(touch.waitFor()).isZero();
        restartAfter(MONTH);
        assertThat(sweep().files()).isEqualTo(3);
        assertThat(remainingFiles()).isEmpty();
    }

    @Test
    void unreadableFolderIsReported() throws Exception {
        assumeTrue(!"root".equals(System.getProperty("user.name")), "left out: root can read every folder");
        rules("rules: [{service: camera, olderThan: 7d}]");
        file("closed/a");
        file("open/a");
        Files.setPosixFilePermissions(camera.resolve("closed"), PosixFilePermissions.fromString("---------"));
        restartAfter(MONTH);
        SweepResult swept = sweep();
        Files.setPosixFilePermissions(camera.resolve("closed"), PosixFilePermissions.fromString("rwx------"));
        assertThat(swept.files()).isEqualTo(1);
        assertThat(swept.troubles()).singleElement().asString().contains("closed");
    }

    @Test
    @Tag("more")
    void sweepHandlesAHundredThousandFilesWhileSomeVanish() throws Exception {
        rules("rules: [{service: camera, maxFiles: 10}]");
        for (int i = 0; i < 100_000; i++) {
            if (i % 1_000 == 0) {
                Files.createDirectory(camera.resolve("f" + i / 1_000));
            }
            Files.createFile(camera.resolve("f" + i / 1_000).resolve("n" + i));
        }
        List<String> newest = IntStream.range(0, 10).mapToObj(i -> "newest" + i).toList();
        for (String name : newest) {
            Files.setLastModifiedTime(file(name), FileTime.from(Instant.now().plusSeconds(3_600)));
        }
        restartAfter(MONTH);
        AtomicInteger vanished = new AtomicInteger();
        Thread other = Thread.ofPlatform().start(() -> {
            for (int i = 0; i < 100_000; i += 50) {
                File file = camera.resolve("f" + i / 1_000).resolve("n" + i).toFile();
                vanished.addAndGet(file.delete() ? 1 : 0);
            }
        });
        sweep();
        other.join();
        // Each file that vanishes between two passes can let another file stay.
        assertThat(remainingFiles().size()).isBetween(10, vanished.get() + 10);
        sweep();
        assertThat(remainingFiles()).isEqualTo(newest);
    }

    /** This is more than a device usually has in one folder, but some programs never create a second folder. */
    @Test
    @Tag("long")
    void sweepHandlesAMillionFilesInOneFolder() throws Exception {
        rules("rules: [{service: camera, maxFiles: 10}]");
        for (int i = 0; i < 1_000_000; i++) {
            Files.createFile(camera.resolve("n" + i));
        }
        restartAfter(MONTH);
        assertThat(sweeper.sweep().get(10, TimeUnit.MINUTES).files()).isEqualTo(999_990);
        assertThat(remainingFiles()).hasSize(10);
    }
}
