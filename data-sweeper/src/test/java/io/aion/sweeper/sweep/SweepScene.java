package io.aion.sweeper.sweep;

import io.aion.spring.AtomicFile;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.waiting.NothingInUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Sets up an AION_HOME on a disk with free space, and sweeps it with a clock that is a month ahead. */
record SweepScene(Path home) {

    private static final SweepSettings SETTINGS =
            new SweepSettings(100, 99, Duration.ofDays(1), Duration.ZERO, Duration.ofMinutes(1), Duration.ofDays(7));
    private static final Clock LATER = Clock.offset(Clock.systemUTC(), Duration.ofDays(30));

    /** Writes a file of 5 bytes. The path is absolute or relative to AION_HOME. */
    Path file(String path) throws IOException {
        Files.createDirectories(home.resolve(path).getParent());
        return Files.writeString(home.resolve(path), "12345");
    }

    void rules(String text) throws IOException {
        Files.writeString(file("config/data-sweeper.yml"), text);
    }

    KeptFiles kept() throws IOException {
        return new KeptFiles(home, new AtomicFile(home.resolve("Data/.sweeper/kept")));
    }

    SweepResult sweep() throws Exception {
        try (Sweeper sweeper = Sweepers.of(home, SETTINGS, LATER)) {
            return sweeper.sweep().get(50, TimeUnit.SECONDS);
        }
    }

    SweepPlan plan() throws Exception {
        try (Sweeper sweeper = Sweepers.of(home, SETTINGS, LATER)) {
            return sweeper.plan().get(50, TimeUnit.SECONDS);
        }
    }

    FileEraser.ErasureRun erasure() throws IOException {
        return new FileEraser(home, kept(), new NothingInUse(), () -> DatabasePaths.EMPTY, SETTINGS.minAge(), LATER)
                .startRun(false);
    }
}
