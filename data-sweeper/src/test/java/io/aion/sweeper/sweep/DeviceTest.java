package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AtomicFile;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.RulesSource;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.waiting.WaitingKanbanIndex;
import io.aion.sweeper.waiting.World;
import io.aion.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates devices with random files, links, queued messages (kanban), deletion rules, clock jumps and kills. A sweep
 * (a pass that deletes old files) must never delete a file that is in use or outside {@code Data}. {@code World}
 * simulates the queues: {@code needed()} gives the files that queued kanban refer to, and {@code waiting()} the
 * sweeper's index of them.
 */
class DeviceTest {

    /** Never treats the disk as full (100 %), and never deletes a file under a minute old. */
    private static final SweepSettings SETTINGS =
            new SweepSettings(100, 99, Duration.ofDays(1), Duration.ZERO, Duration.ofMinutes(1), Duration.ofDays(7));

    private static final List<String> FILES = IntStream.range(0, 24)
            .mapToObj(i -> "Data/camera_" + i % 3 + (i % 2 == 0 ? "/day/" : "/") + i)
            .toList();
    private static final List<String> RULES = List.of(
            "{folder: Data, olderThan: 0s, keepLast: 2}",
            "{folder: Data, maxFiles: 3}",
            "{service: camera, maxSize: 1k}",
            "{pattern: '*1*', olderThan: 1h}",
            "{folder: Data, unusedFor: 1h}",
            "{folder: Data/camera_0, maxFiles: 0}");

    @TempDir(factory = SweeperTest.Memory.class)
    Path folder;

    private int devices;
    private int deletedFiles;

    @Test
    void sweepNeverDeletesFilesInUseOrOutsideData() {
        int runs = Seeds.forEach(15, random -> check(random, Files.createDirectory(folder.resolve("d" + devices++))));
        // A sweeper that deletes nothing would pass all other checks. A single seed may have nothing to delete.
        assertThat(deletedFiles).as("deleted files").isGreaterThanOrEqualTo(runs - 1);
    }

    private void check(Random random, Path top) throws Exception {
        Path home = Files.createDirectories(top.resolve("home"));
        Path outside = Files.createDirectories(top.resolve("outside/day"));
        Files.createDirectories(home.resolve("config"));
        Files.createFile(outside.resolve("1"));
        Files.createFile(outside.resolveSibling("precious"));
        String first = RULES.get(random.nextInt(RULES.size()));
        String second = RULES.get(random.nextInt(RULES.size()));
        Files.writeString(home.resolve("config/data-sweeper.yml"), "rules: [" + first + ", " + second + "]");
        RulesSource rules = new RulesSource(
                home.resolve("config/data-sweeper.yml"),
                new AtomicFile(home.resolve("Data/.sweeper/rules.yml")),
                SETTINGS.minAge());
        World world = new World(random);
        Map<String, AutoCloseable> open = new HashMap<>();
        for (int sweep = 0; sweep < 8; sweep++) {
            write(random, home, top.resolve("outside"));
            for (int step = random.nextInt(60); step > 0; step--) {
                world.step(FILES);
            }
            reopen(random, home, open);
            Set<String> before = files(home);
            sweep(home, rules, world.waiting(), Duration.ofDays(random.nextInt(1, 400)));
            Set<String> deleted = before.stream()
                    .filter(file -> !Files.exists(home.resolve(file), LinkOption.NOFOLLOW_LINKS))
                    .collect(Collectors.toSet());
            assertThat(deleted).matches(all -> all.stream().noneMatch(world.needed()::contains), "needed by no kanban");
            assertThat(deleted).matches(all -> all.stream().noneMatch(open::containsKey), "open in no process");
            deletedFiles += deleted.size();
        }
        assertThat(outside.resolve("1")).exists();
        assertThat(outside.resolveSibling("precious")).exists();
        for (AutoCloseable each : open.values()) {
            each.close();
        }
    }

    /** Writes random files, and sometimes creates a link to a folder outside AION_HOME. */
    private static void write(Random random, Path home, Path outside) throws IOException {
        Path link = home.resolve("Data/camera_" + random.nextInt(3) + "/day");
        if (random.nextInt(4) == 0 && !Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(link.getParent());
            Files.createSymbolicLink(link, outside.resolve("day"));
        }
        for (String name : FILES) {
            Path file = home.resolve(name);
            if (random.nextInt(3) > 0 && !Files.isSymbolicLink(file.getParent())) {
                Files.createDirectories(file.getParent());
                Files.write(file, new byte[random.nextInt(500)]);
            }
        }
    }

    /** Closes the open files and opens a new random selection. */
    private static void reopen(Random random, Path home, Map<String, AutoCloseable> open) throws Exception {
        for (AutoCloseable each : open.values()) {
            each.close();
        }
        open.clear();
        for (String file : files(home)) {
            if (random.nextInt(8) == 0) {
                open.put(file, Files.newByteChannel(home.resolve(file), StandardOpenOption.READ));
            }
        }
    }

    private static Set<String> files(Path home) throws IOException {
        try (Stream<Path> all = Files.walk(home.resolve("Data"))) {
            return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .map(file -> home.relativize(file).toString())
                    .filter(file -> !file.startsWith("Data/.sweeper"))
                    .collect(Collectors.toSet());
        }
    }

    /** Sweeps with a new sweeper whose clock is ahead by the given time. */
    private static void sweep(Path home, RulesSource rules, WaitingKanbanIndex waiting, Duration later)
            throws Exception {
        Path own = home.resolve("Data/.sweeper");
        try (Sweeper sweeper = new Sweeper(
                home,
                own,
                SETTINGS,
                rules,
                new KeptFiles(home, new AtomicFile(own.resolve("kept"))),
                filesInUse(waiting),
                Clock.offset(Clock.systemUTC(), later))) {
            sweeper.sweep().get(50, TimeUnit.SECONDS);
            assertThat(rules.faults()).isEmpty();
        }
    }

    private static FilesInUse filesInUse(WaitingKanbanIndex waiting) {
        return new FilesInUse() {
            @Override
            public String useReason(long path) {
                return waiting.locate(path) instanceof WaitingKanbanIndex.KanbanLocation.Nowhere ? "" : "a kanban";
            }

            @Override
            public String uncertaintyReason(long written) {
                // Unseen kanban are missing from the index, and may need any file.
                return waiting.hasUnseen() ? "unseen" : "";
            }

            @Override
            public String note() {
                return "";
            }
        };
    }
}
