package io.aion.fleet.rollout;

import io.aion.fleet.rollout.Rollout.State;
import io.aion.fleet.rollout.Rollout.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response of {@code GET /api/rollout}. A roll-out gives a changed services.yml to the workers (the managed
 * devices) in steps.
 *
 * @param state {@code none}, or a {@link Rollout.State} in lower case. {@code PROMOTED} is reported as {@code done}
 * @param summary a description for display
 * @param revision the revision ID of the new file
 * @param previous the previous revision's ID, which a rollback restores
 * @param startedAt the start time; null without a roll-out
 * @param endedAt the time at which the evaluation of the change ended; null until then. The evaluation may continue
 *     after {@code done}
 * @param secondsLeft the time until the current step may end
 * @param steps the steps in order
 * @param evidence the compared metrics, regressions first
 * @param givenUp the dead-letter counts: the number of kanban that have failed under the change in the last few
 *     minutes, by device
 * @param away the unavailable workers: those that the change affects, but that are disconnected, upgrading or not
 *     sending metrics. Excludes held workers
 * @param held the workers on hold, which keep their current configuration regardless of the roll-out
 * @param untried whether the step has no verdict after its maximum duration, because no kanban has arrived, or too few
 *     to judge some failures. Such a step keeps waiting
 * @param trial the dry run's status, as a sentence. AION starts a dry run on logged kanban if a step gets no live
 *     kanban. Empty if there is no dry run
 */
public record RolloutView(
        String state,
        String summary,
        String revision,
        String previous,
        @Nullable Instant startedAt,
        @Nullable Instant endedAt,
        long secondsLeft,
        List<StepView> steps,
        List<Evidence> evidence,
        Map<String, Long> givenUp,
        List<String> away,
        List<String> held,
        boolean untried,
        String trial) {

    /** The response if the last change needed no roll-out. */
    public static final RolloutView NONE = new RolloutView(
            "none", "", "", "", null, null, 0, List.of(), List.of(), Map.of(), List.of(), List.of(), false, "");

    /**
     * One step of a roll-out.
     *
     * @param name {@code one}, {@code tenth} or {@code all}, after the share of the workers that the step covers
     * @param state {@code waiting}, {@code running}, {@code passed}, {@code skipped} or {@code stopped}
     * @param size the planned number of workers
     * @param devices the selected workers; empty until the step starts
     * @param note a remark for display; may be empty
     */
    public record StepView(String name, String state, int size, List<String> devices, String note) {}

    /**
     * Builds the response.
     *
     * @param verdict the verdict on the current step
     */
    public static RolloutView of(
            Rollout rollout,
            List<AffectedWorker> workers,
            StepVerdict verdict,
            String revision,
            String previousRevision,
            long secondsLeft,
            List<String> heldWorkers,
            boolean isUntestedTooLong,
            String trialText) {
        String trialSentence = trialText.isEmpty()
                ? ""
                : trialText.substring(0, 1).toUpperCase(Locale.ROOT) + trialText.substring(1) + ".";
        String waitSentence = rollout.active() && verdict.hasUndecided()
                ? " The step waits for more kanban, because some have failed, but too few to judge the change."
                : "";
        List<StepView> steps = new ArrayList<>();
        for (Step step : rollout.steps()) {
            steps.add(new StepView(
                    step.name(), stepState(rollout, steps.size()), step.size(), step.devices(), step.note()));
        }
        return new RolloutView(
                rollout.wasAccepted() ? "done" : rollout.state().name().toLowerCase(Locale.ROOT),
                (RolloutMessages.summary(rollout, workers) + waitSentence + " " + trialSentence).strip(),
                revision,
                previousRevision,
                rollout.startedAt(),
                rollout.endedAt(),
                secondsLeft,
                steps,
                verdict.evidence(),
                verdict.givenUp(),
                workers.stream()
                        .filter(worker -> !worker.isAvailable() && !worker.isHeld())
                        .map(AffectedWorker::name)
                        .toList(),
                heldWorkers,
                isUntestedTooLong,
                trialSentence);
    }

    private static String stepState(Rollout rollout, int stepIndex) {
        if (rollout.steps().get(stepIndex).note().equals(Step.PROMOTED_NOTE)
                && (stepIndex < rollout.current() || rollout.wasAccepted())) {
            return "skipped";
        }
        if (stepIndex < rollout.current() || rollout.state() == State.DONE) {
            return "passed";
        }
        return stepIndex > rollout.current() ? "waiting" : rollout.active() ? "running" : "stopped";
    }
}
