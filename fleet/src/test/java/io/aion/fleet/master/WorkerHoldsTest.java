package io.aion.fleet.master;

import static io.aion.fleet.master.SimulatedFleet.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.fleet.rollout.Rollout.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * Tests held workers, to which the master sends no changes. A worker is held by an operator, or because the master does
 * not know its part: the services.yml that was generated for it.
 *
 * <p>A master device deploys services.yml to simulated workers. {@code text(mode)} is a services.yml whose microservice
 * {@code press} behaves as the mode says: "good" (the initial mode), "better" and "best" work, and "givesUp" fails on
 * 10 % of its messages. {@code run} takes simulated seconds, and workers report every 2 s.
 */
class WorkerHoldsTest {

    @TempDir
    private Path folder;

    @TempDir
    private Path backup;

    private SimulatedFleet fleet;

    @BeforeEach
    void open() throws Exception {
        fleet = new SimulatedFleet(folder, 3, new Random(1));
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void aHeldWorkerKeepsItsRevisionOverARestartUntilItIsReleased() throws Exception {
        String before = fleet.file().revisions().getFirst().id();
        fleet.workers().setHeld("press-01", true);
        fleet.close();
        fleet.open();
        fleet.apply(text("better"));
        fleet.runToEnd();

        String after = fleet.file().revisions().getFirst().id();
        assertThat(fleet.rollout().held()).containsExactly("press-01");
        // Each simulated worker reports the AION version 1.2.
        assertThat(fleet.workers().status())
                .extracting(worker -> List.of(worker.state(), worker.revision(), worker.aionVersion()))
                .containsExactly(
                        List.of("held", before, "1.2"),
                        List.of("current", after, "1.2"),
                        List.of("current", after, "1.2"));
        fleet.workers().setHeld("press-01", false);
        fleet.run(2);
        assertThat(fleet.running("better")).hasSize(3);
        assertThatThrownBy(() -> fleet.workers().setHeld("pres-01", true)).hasMessageContaining("is not a worker");
    }

    @Test
    void changeForOnlyHeldWorkersWaitsAndIsEvaluatedAfterTheirRelease() throws Exception {
        fleet.running("good").forEach(name -> fleet.workers().setHeld(name, true));
        fleet.apply(text("givesUp"));
        fleet.run(400);
        assertThat(fleet.rollout().summary()).contains("disconnected or held");

        fleet.running("good").forEach(name -> fleet.workers().setHeld(name, false));
        fleet.runToEnd();

        // The rollout has stopped at its first worker.
        assertThat(fleet.everRan("givesUp")).hasSize(1);
    }

    @Test
    void chosenWorkerGetsTheChangeFirst() throws Exception {
        fleet.workers().setFirstWorker("press-03");
        fleet.apply(text("better"));
        fleet.run(4);

        assertThat(fleet.running("better")).containsExactly("press-03");
    }

    @Test
    void aRestoredMasterDowngradesOnlyTheWorkerThatAPersonReleases() throws Exception {
        restoreMasterFromAnOlderBackup();
        // "more" runs on the master, so this is no new file for the workers.
        fleet.apply(text("good") + "  more: {}\n");
        fleet.run(400);

        assertThat(fleet.running("better")).hasSize(3);
        assertThat(fleet.workers().status()).allMatch(worker -> worker.why().contains("this master does not know"));
        fleet.workers().setHeld("press-02", false);
        fleet.run(2);
        assertThat(fleet.running("good")).containsExactly("press-02");
    }

    @Test
    void restoredMasterRollsOutANewFileInStepsWhileOtherWorkersKeepTheirs() throws Exception {
        restoreMasterFromAnOlderBackup();

        fleet.apply(text("givesUp"));
        fleet.runToEnd();
        // The failing change has reached only press-01.
        assertThat(fleet.running("better")).containsExactly("press-02", "press-03");

        fleet.apply(text("best"));
        fleet.runToEnd();
        assertThat(fleet.running("best")).hasSize(3);
    }

    @Test
    void applyingTheFileThatTheWorkersRunReleasesThem() throws Exception {
        restoreMasterFromAnOlderBackup();

        fleet.apply(text("better"));
        fleet.run(4);
        assertThat(fleet.running("better")).hasSize(3);
        fleet.runToEnd();

        assertThat(fleet.workers().status()).extracting(WorkerStatus::state).containsOnly("current");
    }

    /**
     * parts.json records the parts that the master has sent. Without it, press-03 and its old part must not be held.
     */
    @Test
    void masterWithoutAPartsFileRecognizesThePartsOfItsRevisions() throws Exception {
        fleet.away.add("press-03");
        fleet.apply(text("better"));
        fleet.runToEnd();
        fleet.close();
        Files.delete(folder.resolve("parts.json"));
        fleet.open();

        fleet.away.clear();
        fleet.run(4);

        assertThat(fleet.running("better")).hasSize(3);
    }

    /** Leaves the workers running "better", while the restored master knows only "good". */
    private void restoreMasterFromAnOlderBackup() throws Exception {
        FileSystemUtils.copyRecursively(folder, backup);
        fleet.apply(text("better"));
        fleet.workers().changeRollout(State.PROMOTED);
        fleet.run(4);
        fleet.restore(backup);
        fleet.run(60);
        assertThat(fleet.running("better")).hasSize(3);
    }
}
