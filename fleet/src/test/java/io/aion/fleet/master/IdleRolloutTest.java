package io.aion.fleet.master;

import static io.aion.fleet.master.SimulatedFleet.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.rollout.Rollout.State;
import io.aion.fleet.rollout.RolloutView.StepView;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a change does not pass a step of a staged rollout until kanban (messages) have exercised it. Each test
 * starts with three workers and no traffic, as at night.
 *
 * <p>A master device deploys services.yml to simulated workers. {@code text(mode)} is a services.yml whose microservice
 * {@code press} behaves as the mode says: "good" (the initial mode) and "better" work, "givesUp" fails on 10 % of its
 * kanban, and "failsAll" on all. {@code run} takes simulated seconds, and a step normally lasts 60 to 300 of them.
 */
class IdleRolloutTest {

    private SimulatedFleet fleet;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        fleet = new SimulatedFleet(folder, 3, new Random(1));
        setKanbanPerSecond(0);
        fleet.run(310);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void rolloutWaitsAtTheFirstWorkerUntilKanbanArrive() throws Exception {
        fleet.apply(text("givesUp"));
        fleet.run(60);
        // A step is untried if it has had no kanban by the end of its maximum duration.
        assertThat(fleet.rollout().untried()).isFalse();
        fleet.run(3_600);

        assertThat(fleet.rollout().summary())
                .contains("step 1 of 2: waiting for enough kanban to evaluate press on press-01");
        assertThat(fleet.rollout().untried()).isTrue();
        setKanbanPerSecond(10);
        fleet.runToEnd();
        assertThat(fleet.rollout().state()).isEqualTo("stopped");
        assertThat(fleet.everRan("givesUp")).containsExactly("press-01");
    }

    @Test
    void kanbanOfAnotherMicroserviceDoNotCountForTheEvaluation() throws Exception {
        setKanbanPerSecond(10);
        fleet.run(310);
        // The new microservice "alarm" gets no kanban, while "press" does.
        fleet.apply(text("good") + "  alarm: {targetNode: press-*}\n");
        fleet.run(400);
        fleet.idle.add("press-01");
        fleet.run(900);

        assertThat(fleet.rollout().summary())
                .as("the rollout still waits after the worker has become idle")
                .contains("waiting for enough kanban to evaluate alarm on press-01");
    }

    @Test
    void failuresThatAreFarApartAddUp() throws Exception {
        fleet.apply(text("failsAll"));
        // About 20 kanban in 20,000 s.
        setKanbanPerSecond(0.001);

        fleet.run(20_000);

        assertThat(fleet.rollout().state()).isEqualTo("stopped");
        assertThat(fleet.everRan("failsAll")).containsExactly("press-01");
    }

    @Test
    void promotedChangeIsRolledBackWhenItsFirstKanbanFail() throws Exception {
        fleet.apply(text("failsAll"));
        fleet.run(400);

        // An operator promotes the change, which skips the remaining steps.
        assertThat(fleet.workers().changeRollout(State.PROMOTED).summary()).contains("promoted", "keeps evaluating");
        assertThat(fleet.rollout().steps()).extracting(StepView::state).containsOnly("skipped");
        fleet.run(400);
        assertThat(fleet.running("failsAll")).hasSize(3);
        // The evaluation survives a restart of the master.
        fleet.close();
        fleet.open();
        setKanbanPerSecond(1);
        fleet.run(60);

        assertThat(fleet.rollout().state()).isEqualTo("stopped");
        assertThat(fleet.running("good")).hasSize(3);
    }

    @Test
    void evaluationContinuesAfterTheLastStepUntilEnoughKanbanHaveArrived() throws Exception {
        // The steps pass with a few kanban, but the evaluation needs 100.
        setKanbanPerSecond(0.02);
        fleet.apply(text("better"));
        fleet.runToEnd();
        assertThat(fleet.rollout().summary()).contains("is done. AION keeps evaluating");

        setKanbanPerSecond(10);
        fleet.run(20);
        assertThat(fleet.rollout().summary()).isEqualTo("The roll-out is done.");
        fleet.surroundings = load -> load.shareGivenUp = 1;
        fleet.run(60);
        // Every kanban has failed since the evaluation ended, but that no longer causes a rollback.
        assertThat(fleet.running("better")).hasSize(3);
    }

    @Test
    void failuresAfterALastStepWithFewKanbanStillCauseARollback() throws Exception {
        setKanbanPerSecond(0.02);
        fleet.apply(text("better"));
        fleet.runToEnd();

        // The first worker is idle, and all kanban on the others fail. So they return to "good".
        fleet.idle.add("press-01");
        fleet.surroundings = load -> load.shareGivenUp = 1;
        fleet.run(60);

        assertThat(fleet.running("good")).hasSize(3);
    }

    private void setKanbanPerSecond(double count) {
        fleet.surroundings = load -> load.perSecond = count;
    }
}
