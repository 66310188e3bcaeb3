package io.aion.fleet.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AionHome;
import io.aion.spring.audit.AuditEntry;
import io.aion.spring.audit.AuditLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a master device rolls out a new AION version to three simulated workers.
 * {@code testing/system-tests/upgrade} tests it with real workers.
 *
 * <p>A worker runs the mode "good" before the upgrade, and "new" after it. Workers in {@code away} are unreachable, and
 * {@code run} takes simulated seconds.
 */
class UpgradeRolloutTest {

    /** The folder of services.yml. AION stores programs next to this folder. */
    private final Path folder;

    UpgradeRolloutTest(@TempDir Path home) {
        folder = home.resolve("config");
    }

    @Test
    void workerThatIsUnreachableDuringItsRestartIsNotReplaced() throws Exception {
        try (SimulatedFleet fleet = startUpgrade()) {
            fleet.away.add("press-01");
            fleet.run(200);
            assertThat(fleet.everRan("new")).containsExactly("press-01");
            fleet.away.clear();
            fleet.upgradeHangs = false;
            fleet.runToEnd();
            assertThat(fleet.rollout().state()).isEqualTo("done");
            assertThat(fleet.running("new")).hasSize(3);
        }
    }

    @Test
    void newAlertAboutMixedMachinesDoesNotStopTheUpgrade() throws Exception {
        // In this mode, the new version raises a health alert: a rule gets the mixed readings of several machines.
        try (SimulatedFleet fleet = startUpgrade("mixes")) {
            fleet.upgradeHangs = false;
            fleet.runToEnd();
            fleet.run(600);
            assertThat(fleet.rollout().state()).isEqualTo("done");
            assertThat(fleet.running("mixes")).hasSize(3);
        }
    }

    @Test
    void workerThatNeverReconnectsStopsTheUpgrade() throws Exception {
        try (SimulatedFleet fleet = startUpgrade()) {
            fleet.away.add("press-01");
            fleet.runToEnd();
            assertThat(fleet.rollout().state()).isEqualTo("stopped");
            assertThat(fleet.everRan("new")).containsExactly("press-01");
        }
    }

    @Test
    void workerThatFailsToUpgradeStopsTheUpgradeWithItsReason() throws Exception {
        try (SimulatedFleet fleet = startUpgrade()) {
            fleet.upgradeFault = "its Java does not run here";
            assertThat(fleet.runToEnd()).isLessThan(10);
            assertThat(fleet.rollout().summary()).contains("press-01 can't run the AION version from next: its Java");
            assertThat(fleet.running("good")).hasSize(3);
        }
    }

    @Test
    void auditLogRecordsTheUpgradeAndItsRollback() throws Exception {
        try (SimulatedFleet fleet = startUpgrade()) {
            fleet.upgradeFault = "its Java does not run here";
            fleet.runToEnd();
            List<AuditEntry> entries = new ArrayList<>();
            audit().read(Instant.EPOCH, entries::add);
            assertThat(entries)
                    .filteredOn(entry -> entry.action().equals("upgrade"))
                    .extracting(entry -> entry.subject().replaceFirst(",.*", ""))
                    .containsExactly("workers to the AION in next", "workers to their installed AION");
        }
    }

    private AuditLog audit() {
        return new AuditLog(new AionHome(folder), Clock.systemUTC());
    }

    private SimulatedFleet startUpgrade() throws Exception {
        return startUpgrade("new");
    }

    /**
     * Starts an upgrade to the archive in the folder "next". The first worker does not complete it until the test
     * clears {@code upgradeHangs}.
     */
    private SimulatedFleet startUpgrade(String mode) throws Exception {
        Path archives = Files.createDirectories(folder.resolve("next"));
        new GZIPOutputStream(Files.newOutputStream(archives.resolve("aion-2.tar.gz"))).close();
        SimulatedFleet fleet = new SimulatedFleet(folder, 3, new Random(1));
        new NonApiChangeAuditor(audit(), new AionHome(folder)).watch(fleet.file());
        fleet.upgradeHangs = true;
        fleet.apply("aionArchives: next\n" + SimulatedFleet.text(mode));
        fleet.run(10);
        return fleet;
    }
}
