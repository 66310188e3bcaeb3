package io.aion.fleet.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import io.aion.spring.Notices;
import io.aion.spring.RoutesFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the health alerts (troubles) that come from AION's home folder and its disk: overdue routes, stalled storage,
 * wear of a memory card, and notices that scripts leave as files.
 */
class HomeWatchTest {

    private static final ServicesFile FILE = ServicesParser.parse("""
            microservices:
              camera: {nextService: {default: [{name: detector}]}}
              detector: {always: yes, inMemory: yes}
              press: {nextService: {default: [{name: table}]}}
              table: {always: yes}
            """.getBytes(StandardCharsets.UTF_8), "services.yml")
            .file()
            .orElseThrow();
    /** The live status: camera and detector handle 30 messages per second, and press and table handle 10. */
    private static final HealthFacts.Board BOARD = new HealthFacts.Board(
            Map.of("camera", 30, "detector", 30, "press", 10, "table", 10).entrySet().stream()
                    .map(one ->
                            new HealthFacts.Traffic(one.getKey(), 1, 0, 0, one.getValue(), one.getValue(), 0, 0, false))
                    .toList(),
            List.of(),
            0,
            0,
            0,
            null,
            null,
            true,
            HealthFacts.RuleStorage.NO_PROBLEMS,
            Map.of());

    @TempDir
    Path folder;

    private long now;
    private long sectors;

    @Test
    void reportsAMicroserviceThatWaitsForItsRoutes() throws IOException {
        AionHome home = new AionHome(folder);
        HomeWatch watch = new HomeWatch(home, () -> FILE, Optional.empty());
        // The second map gives the microservices whose routes are overdue, with the reason.
        new RoutesFile(home).write(Map.of(), Map.of("press", "a queue still has a consumer"), "", Map.of(), false);
        assertThat(watch.troubles(BOARD))
                .singleElement()
                .asString()
                .contains("no-routes", "press is waiting for its new routes", "a queue still has a consumer");

        new RoutesFile(home).write(Map.of(), Map.of(), "", Map.of(), false);
        assertThat(watch.troubles(BOARD)).isEmpty();
    }

    @Test
    void reportsAStalledStorageUntilItAnswers() throws Exception {
        AionHome home = new AionHome(folder);
        HomeWatch watch = new HomeWatch(home, () -> FILE, Optional.empty());
        // Reading a named pipe blocks until somebody writes to it.
        Path pipe = Files.createDirectories(home.config()).resolve(".routes.json");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        assertThat(watch.troubles(BOARD)).singleElement().matches(alert -> alert.reportsUnresponsive("AION_HOME"));

        try (var _ = Files.newOutputStream(pipe)) {
            Files.delete(pipe);
        }
        await().until(() -> watch.troubles(BOARD).isEmpty());
    }

    /** The alert needs more than 10 GB a day for 10 minutes, on a memory card (mmcblk). */
    @Test
    void warnsOfMemoryCardWearWhileSteadyWritesLast() throws IOException {
        HomeWatch watch = encryptedOn("mmcblk0");

        // 64 MB a minute is 92 GB a day. The route to detector is already in memory, so the advice names the other.
        assertThat(alertsAfterWriting(watch, 11, 64))
                .singleElement()
                .asString()
                .contains("92 GB a day", "mmcblk0", "press -> table", "Set 'inMemory: yes' on table");
        // The alert clears when the writes drop.
        assertThat(alertsAfterWriting(watch, 2, 1)).isEmpty();
    }

    @Test
    void repeatedBurstsCountAsWearButASingleBurstDoesNot() throws IOException {
        HomeWatch watch = encryptedOn("mmcblk0");
        alertsAfterWriting(watch, 20, 1);
        assertThat(alertsAfterWriting(watch, 3, 500)).isEmpty();
        // One minute of 500 MB in every five.
        for (int burst = 0; burst < 20; burst++) {
            alertsAfterWriting(watch, 1, 500);
            alertsAfterWriting(watch, 4, 0);
        }
        assertThat(alertsAfterWriting(watch, 1, 0)).hasSize(1);
    }

    @Test
    void writesToAnSsdAreMeasuredWithoutAWarning() throws IOException {
        HomeWatch watch = encryptedOn("nvme0n1");

        assertThat(alertsAfterWriting(watch, 30, 64)).isEmpty();
        // Not a memory card (false), and 64 MB a minute as bytes per day.
        assertThat(watch.diskWrites()).contains(new DiskWrites("nvme0n1", false, 92_160_000_000L));
    }

    @Test
    void restartAlertExpiresAfterAnHourButAFailedBackupStays() throws IOException {
        HomeWatch watch = encryptedOn("sda");
        Notices notices = new Notices(new AionHome(folder));
        notices.write("restarted.redis", "no answer");
        notices.write("backup-failed", "no room");

        assertThat(alertsAfterWriting(watch, 59, 0)).containsExactly("no room", "no answer");
        assertThat(alertsAfterWriting(watch, 2, 0)).containsExactly("no room");
    }

    /** Creates the sysfs entries of a LUKS volume on a partition of the disk. */
    private HomeWatch encryptedOn(String disk) throws IOException {
        Path partition = Files.createDirectories(folder.resolve(disk + "/p2"));
        Files.writeString(partition.resolve("partition"), "2\n");
        Files.createSymbolicLink(
                Files.createDirectories(folder.resolve("dm-0/slaves")).resolve("p2"), partition);
        return new HomeWatch(
                new AionHome(folder), () -> FILE, Optional.of(BlockDevice.underlyingDisk(folder.resolve("dm-0"))));
    }

    /** Simulates some minutes with this many megabytes written in each, and returns the reasons of the alerts. */
    private List<String> alertsAfterWriting(HomeWatch watch, int minutes, long megabytesEach) throws IOException {
        for (int minute = 0; minute < minutes; minute++) {
            sectors += megabytesEach * 1_000_000 / 512;
            Files.writeString(
                    folder.resolve(watch.diskWrites().orElseThrow().disk() + "/stat"),
                    "   91   2  733  4   55   6 " + sectors + "  8  0  9 10\n");
            now += 60_000;
            watch.sample(now);
        }
        return watch.troubles(BOARD).stream().map(DeviceTrouble::reason).toList();
    }
}
