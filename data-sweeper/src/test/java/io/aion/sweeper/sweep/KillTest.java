package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AtomicFile;
import io.aion.sweeper.files.KeptFiles;
import io.aion.testing.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills a process while it deletes old files (a sweep), and checks that the next sweeper completes the work. */
@Timeout(120)
class KillTest {

    private static final int KILLS = Integer.getInteger("aion.kills", 2);
    private static final int FILES = 2_000;
    /** Never treats the disk as full (100 %), so only the age rule deletes files. */
    private static final SweepSettings SETTINGS =
            new SweepSettings(100, 99, Duration.ofDays(1), Duration.ZERO, Duration.ofMinutes(1), Duration.ofDays(7));

    @TempDir(factory = SweeperTest.Memory.class)
    Path home;

    @Test
    void protectedFilesSurviveKillsAndAllOthersAreDeleted() {
        Seeds.once(this::sweepWithKills);
    }

    private void sweepWithKills(Random random) throws Exception {
        Path camera = Files.createDirectories(home.resolve("Data/camera_1"));
        Files.createDirectories(home.resolve("config"));
        Files.writeString(home.resolve("config/data-sweeper.yml"), "rules: [{service: camera, olderThan: 7d}]");
        KeptFiles kept = new KeptFiles(home, new AtomicFile(home.resolve("Data/.sweeper/kept")));
        for (int kill = 0; kill < KILLS; kill++) {
            for (int i = 0; i < FILES; i++) {
                Files.writeString(camera.resolve(kill + "." + i), "picture");
            }
            kept.protect("Data/camera_1/" + kill + "." + random.nextInt(FILES));
            killAfter(random.nextInt(30_000_000));
        }
        try (Sweeper sweeper = Sweepers.of(home, SETTINGS, Victim.CLOCK)) {
            sweeper.sweep().get(50, TimeUnit.SECONDS);
            assertThat(sweeper.history()).isNotEmpty();
        }
        try (Stream<Path> left = Files.list(camera)) {
            assertThat(left.map(file -> home.relativize(file).toString()))
                    .containsExactlyInAnyOrderElementsOf(kept.all());
        }
    }

    /** Starts a sweeper process, and kills it this long after it has announced its sweep. */
    private void killAfter(long nanos) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Victim.class.getName(),
                        home.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader output = process.inputReader()) {
            assertThat(output.readLine()).isEqualTo("sweeps");
            LockSupport.parkNanos(nanos);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** The process that is killed. */
    static final class Victim {
        private static final Clock CLOCK = Clock.offset(Clock.systemUTC(), Duration.ofDays(30));

        public static void main(String[] args) throws InterruptedException, ExecutionException, IOException {
            Sweeper sweeper = Sweepers.of(Path.of(args[0]), SETTINGS, CLOCK);
            System.out.println("sweeps");
            sweeper.sweep().get();
            // Exits when the test closes stdin, in case the test ends without killing this process.
            System.in.transferTo(OutputStream.nullOutputStream());
            System.exit(0);
        }
    }
}
