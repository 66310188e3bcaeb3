package io.aion.fleet.master;

import static io.aion.fleet.master.SimulatedFleet.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.rollout.Rollout.State;
import io.aion.fleet.rollout.RolloutView.StepView;
import io.aion.fleet.rollout.TrialResult;
import io.aion.fleet.rollout.TrialResult.Group;
import io.aion.fleet.rollout.TrialResult.TriedRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a dry run (trial) on a worker's logged kanban (messages) decides a step of a staged rollout when there is
 * no traffic. Each test changes the threshold of the filter rule {@code zfilter} on three simulated workers, and
 * supplies the dry run's result; {@code WorkerTrialTest} in system-tests performs a real dry run.
 *
 * <p>{@code run} takes simulated seconds, and a step normally lasts 60 to 300 of them. It is {@code untried} if it is
 * still untested after that. 864,000 kanban are one day of traffic, at 10 per second.
 */
class RolloutTrialTest {

    private static final String RULE = "  zfilter: {targetNode: press-*, readyMade: {compute: {where: raw > %d}}}\n";

    private SimulatedFleet fleet;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        fleet = new SimulatedFleet(folder, 3, new Random(1));
        fleet.apply(text("good") + RULE.formatted(1));
        fleet.runToEnd();
        fleet.surroundings = load -> load.perSecond = 0;
        fleet.run(310);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void identicalOutputsPassEachStepAndTheEvaluationContinues() throws Exception {
        // Failures do not matter if there were as many before.
        applyChangeAndAwaitDryRun("good").complete(dryRunResult(false, 864_000, 3, 3));
        fleet.runUntil(() -> fleet.trials.containsKey("press-02"));
        trial("press-02").complete(dryRunResult(false, 864_000, 0, 0));
        fleet.runToEnd();

        assertThat(fleet.rollout().summary())
                .isEqualTo(
                        "The roll-out is done. AION keeps evaluating the change until the workers have processed enough kanban to judge it.");
        assertThat(fleet.rollout().steps())
                .extracting(StepView::note)
                .allMatch(note -> note.contains("no output differs"));
    }

    @Test
    void usualFailuresAtAReceiverDoNotKeepADryRunFromPassingAStep() throws Exception {
        fleet.isFilterIdle = true;
        fleet.surroundings = load -> load.shareRefused = 0.01;
        fleet.run(310);

        applyChangeAndAwaitDryRun("good").complete(dryRunResult(false, 864_000, 0, 0));
        assertThat(fleet.rollout().givenUp()).containsOnlyKeys("office");

        assertThat(fleet.runUntil(() -> fleet.trials.containsKey("press-02"))).isLessThan(120);
    }

    @Test
    void moreFailuresInTheDryRunStopTheRollout() throws Exception {
        applyChangeAndAwaitDryRun("good").complete(dryRunResult(true, 864_000, 1, 40));
        fleet.runToEnd();

        assertThat(fleet.rollout().summary())
                .contains(
                        "rolled back: in a dry run on 864,000 logged kanban of press-01, zfilter fails on 40 kanban instead of 1: raw is null");
    }

    @Test
    void differentOutputsWaitForKanbanOrAnOperator() throws Exception {
        CompletableFuture<TrialResult> trial = applyChangeAndAwaitDryRun("good");
        fleet.run(400);
        assertThat(fleet.rollout().untried())
                .as("untried although the dry run is still in progress")
                .isFalse();
        trial.complete(dryRunResult(true, 864_000, 0, 0));

        assertStillWaiting("the outputs differ (zfilter finished 4, would finish 14)");
    }

    @Test
    void dryRunOnTooFewKanbanPassesNoStep() throws Exception {
        // A step needs at least 100 kanban.
        applyChangeAndAwaitDryRun("good").complete(dryRunResult(false, 99, 0, 0));

        assertStillWaiting("not enough to verify zfilter");
    }

    @Test
    void dryRunPassesNoStepIfAProgramChangedToo() throws Exception {
        applyChangeAndAwaitDryRun("better").complete(dryRunResult(false, 864_000, 0, 0));

        assertStillWaiting("not enough to verify press");
    }

    @Test
    void aRuleWhoseOutputsWereNotComparedPassesNoStep() throws Exception {
        List<TrialResult.Untried> untried = List.of(new TrialResult.Untried("zfilter", "the span is too short"));
        applyChangeAndAwaitDryRun("good")
                .complete(new TrialResult(
                        864_000, false, dryRunResult(false, 864_000, 0, 0).ran(), List.of(), untried));

        assertStillWaiting("zfilter was not tested: the span is too short");
    }

    @Test
    void receiverThatWouldMissAFieldStopsTheRollout() throws Exception {
        // The receiver "history" would fail on 40 kanban, and failed on none before.
        TrialResult.Receiver history = new TrialResult.Receiver("history", List.of(new Group("no field 'bar'", 40)), 0);
        applyChangeAndAwaitDryRun("good").complete(new TrialResult(40, true, List.of(), List.of(history), List.of()));
        fleet.runToEnd();

        assertThat(fleet.rollout().summary()).contains("rolled back", "history fails on 40 kanban instead of 0");
    }

    @Test
    void failedDryRunReportsItsReason() throws Exception {
        applyChangeAndAwaitDryRun("good").completeExceptionally(new IOException("there is no kanban in this span"));

        assertStillWaiting("could not do a dry run on the logged kanban of press-01: there is no kanban");
    }

    @Test
    void pausedRolloutDoesNotAdvanceAndAnUndoneOneCancelsItsDryRun() throws Exception {
        CompletableFuture<TrialResult> first = applyChangeAndAwaitDryRun("good");
        fleet.workers().changeRollout(State.UNDONE);
        assertThat(first).isCancelled();

        fleet.trials.clear();
        fleet.workers().changeRollout(State.RUNNING);
        fleet.runUntil(() -> !fleet.trials.isEmpty());
        fleet.workers().changeRollout(State.PAUSED);
        trial("press-01").complete(dryRunResult(false, 864_000, 0, 0));
        fleet.run(400);
        assertThat(fleet.rollout().summary()).contains("paused at step 1");
    }

    /**
     * Changes the rule, and returns the first worker's dry run. The mode "good" leaves the program {@code press} as it
     * is, and "better" changes it too.
     */
    private CompletableFuture<TrialResult> applyChangeAndAwaitDryRun(String mode) throws Exception {
        fleet.apply(text(mode) + RULE.formatted(2));
        fleet.runUntil(() -> !fleet.trials.isEmpty());
        return trial("press-01");
    }

    private CompletableFuture<TrialResult> trial(String worker) {
        return Objects.requireNonNull(fleet.trials.get(worker));
    }

    private void assertStillWaiting(String finding) {
        fleet.run(400);
        assertThat(fleet.rollout().summary()).contains("step 1 of 2: waiting for enough kanban", finding);
        assertThat(fleet.rollout().untried()).isTrue();
    }

    /**
     * Returns the result of a dry run on {@code kanban} logged kanban, with the rule's failures before and after the
     * change.
     */
    private static TrialResult dryRunResult(
            boolean outputsDiffer, long kanban, long failuresBefore, long failuresAfter) {
        TriedRule rule = new TriedRule(
                "zfilter",
                "finished 4, would finish 14",
                kanban,
                outputsDiffer ? List.of(new Group("", 10)) : List.of(),
                failuresAfter == 0 ? List.of() : List.of(new Group("raw is null", failuresAfter)),
                failuresBefore);
        return new TrialResult(kanban, outputsDiffer, List.of(rule), List.of(), List.of());
    }
}
