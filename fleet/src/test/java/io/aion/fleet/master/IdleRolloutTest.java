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
 * Checks that a change does not pass a rollout step until kanban have exercised it. Each test starts with no traffic,
 * as at night.
 */
class IdleRolloutTest {

    private SimulatedFleet fleet;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        fleet = new SimulatedFleet(folder, 3, new Random(1));
        kanbanEachSecond(0);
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
        assertThat(fleet.rollout().untried()).isFalse();
        fleet.run(3_600);

        assertThat(fleet.rollout().summary())
                .contains("step 1 of 2: waiting for enough kanban to evaluate press on press-01");
        assertThat(fleet.rollout().untried()).isTrue();
        kanbanEachSecond(10);
        fleet.runToEnd();
        assertThat(fleet.rollout().state()).isEqualTo("stopped");
        assertThat(fleet.everRan("givesUp")).containsExactly("press-01");
    }

    @Test
    void kanbanOfAnotherMicroserviceDoNotCountForTheEvaluation() throws Exception {
        kanbanEachSecond(10);
        fleet.run(310);
        fleet.apply(text("good") + "  alarm: {targetNode: press-*}\n");
        fleet.run(400);
        fleet.idle.add("press-01");
        fleet.run(900);

        assertThat(fleet.rollout().summary())
                .as("nor does the end of a shift stop it")
                .contains("waiting for enough kanban to evaluate alarm on press-01");
    }

    @Test
    void failuresThatAreFarApartAddUp() throws Exception {
        fleet.apply(text("failsAll"));
        kanbanEachSecond(0.001);

        fleet.run(20_000);

        assertThat(fleet.rollout().state()).isEqualTo("stopped");
        assertThat(fleet.everRan("failsAll")).containsExactly("press-01");
    }

    @Test
    void promotedChangeIsRolledBackWhenItsFirstKanbanFail() throws Exception {
        fleet.apply(text("failsAll"));
        fleet.run(400);

        assertThat(fleet.workers().changeRollout(State.PROMOTED).summary()).contains("promoted", "keeps evaluating");
        assertThat(fleet.rollout().steps()).extracting(StepView::state).containsOnly("skipped");
        fleet.run(400);
        assertThat(fleet.running("failsAll")).hasSize(3);
        fleet.close();
        fleet.open();
        kanbanEachSecond(1);
        fleet.run(60);

        assertThat(fleet.rollout().state()).isEqualTo("stopped");
        assertThat(fleet.running("good")).hasSize(3);
    }

    @Test
    void evaluationContinuesAfterTheLastStepUntilEnoughKanbanHaveArrived() throws Exception {
        kanbanEachSecond(0.02);
        fleet.apply(text("better"));
        fleet.runToEnd();
        assertThat(fleet.rollout().summary()).contains("is done. AION keeps evaluating");

        kanbanEachSecond(10);
        fleet.run(20);
        assertThat(fleet.rollout().summary()).isEqualTo("The roll-out is done.");
        fleet.surroundings = load -> load.shareGivenUp = 1;
        fleet.run(60);
        assertThat(fleet.running("better")).hasSize(3);
    }

    @Test
    void failuresAfterALastStepWithFewKanbanStillCauseARollback() throws Exception {
        kanbanEachSecond(0.02);
        fleet.apply(text("better"));
        fleet.runToEnd();

        fleet.idle.add("press-01");
        fleet.surroundings = load -> load.shareGivenUp = 1;
        fleet.run(60);

        assertThat(fleet.running("good")).hasSize(3);
    }

    private void kanbanEachSecond(double count) {
        fleet.surroundings = load -> load.perSecond = count;
    }
}
