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
 * @param state {@code none}, or a {@link Rollout.State} in lower case. It is also {@code done} if an operator has
 *     skipped the remaining steps
 * @param summary a description for display
 * @param revision the revision ID of the new file
 * @param previous the ID of the revision that a rollback restores
 * @param startedAt the start time; null without a roll-out
 * @param endedAt null while AION evaluates the change. The evaluation may continue after {@code done}
 * @param secondsLeft the time until the current step may end
 * @param steps the steps in order
 * @param evidence the compared metrics, regressions first
 * @param givenUp the number of dead-lettered kanban since the change, by device
 * @param away the affected workers that are not held, but are disconnected, upgrading or missing their metrics
 * @param held the workers that keep their current share of services.yml regardless of the roll-out
 * @param untried whether the step has exceeded its maximum duration without kanban. Such a step keeps waiting
 * @param trial the status of the dry run for a step without kanban; empty if there is none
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
     * @param state {@code waiting}, {@code running}, {@code passed}, {@code skipped} or {@code stopped}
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
            List<String> held,
            boolean isUntestedTooLong,
            String trialText) {
        String trialSentence = trialText.isEmpty()
                ? ""
                : trialText.substring(0, 1).toUpperCase(Locale.ROOT) + trialText.substring(1) + ".";
        List<StepView> steps = new ArrayList<>();
        for (Step step : rollout.steps()) {
            steps.add(new StepView(
                    step.name(), stepState(rollout, steps.size()), step.size(), step.devices(), step.note()));
        }
        return new RolloutView(
                rollout.wasAccepted() ? "done" : rollout.state().name().toLowerCase(Locale.ROOT),
                (RolloutMessages.summary(rollout, workers) + " " + trialSentence).strip(),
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
                held,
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
