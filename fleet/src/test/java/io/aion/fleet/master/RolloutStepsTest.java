package io.aion.fleet.master;

import static io.aion.fleet.master.SimulatedFleet.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.fleet.rollout.Rollout.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which version of services.yml each worker runs during a staged rollout, including stops, restarts and
 * unreachable ({@code away}) workers. The three steps add 1, 2 and 17 workers, and last at least 60 s each.
 *
 * <p>A master device deploys services.yml to simulated workers. {@code text(mode)} is a services.yml whose microservice
 * {@code press} behaves as the mode says: "good" (the initial mode) and "better" work, "givesUp" fails on 10 % of its
 * kanban (messages), and "halves" handles half as many. {@code run} takes simulated seconds, and workers report every 2
 * s.
 */
class RolloutStepsTest {

    private static final int WORKERS = 20;

    @TempDir
    private Path folder;

    private SimulatedFleet fleet;

    @BeforeEach
    void open() throws Exception {
        fleet = new SimulatedFleet(folder, WORKERS, new Random(1));
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void changeReachesOneWorkerThenATenthThenAllButARollbackIsImmediate() throws Exception {
        assertThat(fleet.rollout().state())
                .as("the initial deployment needs no rollout")
                .isEqualTo("none");
        // The unreachable worker is skipped, and catches up when it returns.
        fleet.away.add("press-01");
        fleet.apply(text("better"));

        fleet.run(56);
        assertThat(fleet.running("better")).containsExactly("press-02");
        assertThat(fleet.workers().status().getLast().state()).isEqualTo("waiting");
        fleet.run(70);
        assertThat(fleet.running("better")).containsExactly("press-02", "press-03", "press-04");
        fleet.runToEnd();
        assertThat(fleet.rollout().state()).isEqualTo("done");
        assertThat(fleet.running("good")).containsExactly("press-01");

        fleet.away.clear();
        assertAllRun("better");
        // Returning to a file that has passed before is a rollback.
        fleet.apply(text("good"));
        assertAllRun("good");
    }

    @Test
    void stoppedRolloutKeepsTheFileAndRollsBackEveryDevice() throws Exception {
        fleet.apply(text("givesUp"));
        // givenUp() counts the failed kanban by worker.
        fleet.runUntil(() -> !fleet.rollout().givenUp().isEmpty());
        fleet.away.add("press-20");
        fleet.runToEnd();
        fleet.away.clear();

        assertAllRun("good");
        assertThat(fleet.everRan("givesUp")).containsExactly("press-01");
        assertThat(fleet.rollout().givenUp()).containsOnlyKeys("press-01");
        assertThat(folder.resolve("services.yml")).hasContent(text("givesUp"));
        assertThat(fleet.file().faults().getFirst().message()).contains("rolled back: press failed on");
        assertThat(fleet.file().revisions().getFirst().author().via()).isEqualTo("rollout");

        // The next attempt is still compared with the metrics from before the first, so it stops within a step.
        fleet.apply(text("halves"));
        assertThat(fleet.runToEnd()).isLessThan(60);
        // The same file can be tried again, and an operator can force (promote) it after it was stopped.
        fleet.apply(text("halves"));
        assertThat(fleet.rollout().state()).isEqualTo("running");
        fleet.runToEnd();
        fleet.workers().changeRollout(State.PROMOTED);
        assertAllRun("halves");
        assertThat(fleet.file().faults()).isEmpty();
    }

    @Test
    void operatorCanPauseUndoAndRestartARollout() throws Exception {
        assertThatThrownBy(() -> fleet.workers().changeRollout(State.PAUSED))
                .hasMessageContaining("there is no roll-out");
        fleet.apply(text("better"));
        fleet.workers().changeRollout(State.PAUSED);
        fleet.run(400);
        assertThat(fleet.running("better")).hasSize(1);
        fleet.workers().changeRollout(State.RUNNING);
        fleet.run(4);
        assertThat(fleet.running("better")).hasSize(3);

        assertThat(fleet.workers().changeRollout(State.UNDONE).state()).isEqualTo("undone");
        assertAllRun("good");
        fleet.workers().changeRollout(State.RUNNING);
        fleet.run(4);
        assertThat(fleet.running("better")).hasSize(1);

        fleet.apply(text("good"));
        assertAllRun("good");
        // A rollout cannot be resumed after another file was applied.
        assertThatThrownBy(() -> fleet.workers().changeRollout(State.RUNNING))
                .hasMessageContaining("apply the change again");
    }

    @Test
    void secondChangeRestartsTheRolloutUnlessItAffectsOnlyTheMaster() throws Exception {
        fleet.apply(text("better"));
        fleet.run(80);
        // "more" runs on the master, so the rollout stays at its second step.
        fleet.apply("# moves each line\n" + text("better") + "  more: {}\n");
        fleet.run(4);
        assertThat(fleet.running("better")).hasSize(3);

        // This change starts again at one worker, and the others return to "good".
        fleet.apply(text("givesUp"));
        fleet.run(4);
        assertThat(fleet.running("good")).hasSize(WORKERS - 1);
        fleet.runToEnd();
        assertAllRun("good");
    }

    @Test
    void stoppedRolloutRollsBackToTheLastFileThatPassedAllSteps() throws Exception {
        fleet.apply(text("better"));
        fleet.runUntil(() -> fleet.running("better").size() == WORKERS);

        // "better" has reached all workers, but has not passed its last step yet.
        fleet.apply(text("givesUp"));
        fleet.runToEnd();

        assertAllRun("good");
        fleet.apply(text("better"));
        fleet.run(4);
        assertThat(fleet.running("better"))
                .as("a file that never passed a rollout starts at one worker again")
                .hasSize(1);
    }

    @Test
    void lastStepFailsIfItsWorkersBecomeUnreachable() throws Exception {
        fleet.apply(text("better"));
        fleet.runUntil(() -> fleet.running("better").size() == WORKERS);
        fleet.run(4);
        fleet.away.addAll(fleet.rollout().steps().getLast().devices());

        fleet.runToEnd();

        assertThat(fleet.rollout().state()).isEqualTo("stopped");
    }

    @Test
    void refusingDeviceIsReplacedAndAVanishingDeviceStopsTheRollout() throws Exception {
        fleet.refusing.add("press-01");
        fleet.apply(text("better"));
        fleet.runUntil(() -> fleet.running("better").equals(List.of("press-02")));
        fleet.run(4);
        fleet.away.add("press-02");

        fleet.runToEnd();

        assertThat(fleet.rollout().summary()).contains("stopped", "press-02 applied the change, but is unreachable");
        fleet.away.clear();
        assertAllRun("good");
    }

    @Test
    void failuresThatAppearAfterTheFirstStepStillStopTheRollout() throws Exception {
        // This version starts to fail after 80 s, during the second step.
        fleet.apply(text("givesUpLate"));

        fleet.runToEnd();

        assertThat(fleet.rollout().state()).isEqualTo("stopped");
        assertThat(fleet.everRan("givesUpLate")).hasSize(3);
    }

    @Test
    void deviceThatStopsReportingMetricsStopsTheRollout() throws Exception {
        // This version brings down the worker's RabbitMQ, and with it the metrics.
        fleet.apply(text("endsRabbitMq"));

        fleet.runToEnd();

        assertThat(fleet.rollout().summary()).contains("stopped", "reports no metrics");
        assertThat(fleet.everRan("endsRabbitMq")).containsExactly("press-01");
    }

    @Test
    void deviceThatHasBeenIdleForMinutesIsNotChosenFirst() throws Exception {
        fleet.idle.add("press-01");
        fleet.run(320);
        fleet.apply(text("better"));

        fleet.run(4);

        assertThat(fleet.running("better")).containsExactly("press-02");
    }

    @Test
    void newEdgeFromTheMasterReachesAllWorkersAtOnce() throws Exception {
        // An edge is a route between microservices. "orders" runs on the master, like "office" from text().
        fleet.apply(text("givesUp") + "  orders: {nextService: {default: [{name: press}]}}\n");
        assertAllRun("givesUp");

        fleet.runToEnd();

        assertAllRun("good");
        // The rollback has also removed "orders".
        assertThat(fleet.file().current().microservices()).containsOnlyKeys("office");
    }

    /**
     * Kills the master after the given number of its five writes. An apply writes services.yml, its revision and the
     * rollout state. A stop writes the rollout state and a revision.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void killAfterAnyWriteLeavesAConsistentState(int writes) throws Exception {
        List<Path> revisions = revisions();
        if (writes == 1) {
            fleet.close();
            Files.writeString(folder.resolve("services.yml"), text("givesUp"));
        } else {
            fleet.apply(text("givesUp"));
            revisions = revisions();
        }
        if (writes == 3) {
            fleet.run(2);
        } else if (writes > 3) {
            fleet.runUntil(() -> fleet.rollout().state().equals("stopped"));
        }
        fleet.close();
        // Undoes the fifth write, the revision of the stop.
        if (writes == 4) {
            for (Path later : revisions()) {
                if (!revisions.contains(later)) {
                    Files.delete(later);
                }
            }
        }

        fleet.open();

        // The master itself runs the change until the stop is saved.
        assertThat(fleet.ownMode()).isEqualTo(writes > 3 ? "good" : "givesUp");
        fleet.runToEnd();
        assertThat(fleet.rollout().state()).isEqualTo("stopped");
        assertThat(fleet.everRan("givesUp")).containsExactly("press-01");
        assertAllRun("good");
    }

    @Test
    void restartKeepsTheBaselineRate() throws Exception {
        fleet.apply(text("halves"));
        fleet.run(4);
        fleet.close();
        fleet.open();

        fleet.runToEnd();

        // The metric that stopped the rollout is the rate, compared with the rate before the change.
        assertThat(fleet.rollout().evidence().getFirst().figure()).isEqualTo("rate");
        assertThat(fleet.everRan("halves")).hasSize(1);
    }

    private List<Path> revisions() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("revisions"))) {
            return files.toList();
        }
    }

    /** Asserts that after the next report all workers, and the master itself, run this mode. */
    private void assertAllRun(String mode) {
        fleet.run(2);
        assertThat(fleet.running(mode)).hasSize(WORKERS);
        assertThat(fleet.ownMode()).isEqualTo(mode);
    }
}
