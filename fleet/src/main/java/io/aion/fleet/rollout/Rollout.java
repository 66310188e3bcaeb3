package io.aion.fleet.rollout;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a roll-out, stored as JSON. A roll-out gives a changed services.yml to the worker devices in steps:
 * first one worker, then a tenth of them, then all.
 *
 * @param state the current state
 * @param steps one to three steps
 * @param current the index of the running step, or of the step at which the roll-out ended
 * @param verdict the evaluation of that step's metrics when the roll-out ended
 * @param why the reason why AION stopped the roll-out; empty if it did not
 * @param startedAt the start time
 * @param endedAt the time at which the evaluation of the change ended; null until then. The evaluation continues after
 *     the last step if there were too few kanban
 */
public record Rollout(
        State state,
        List<Step> steps,
        int current,
        StepVerdict verdict,
        String why,
        Instant startedAt,
        @Nullable Instant endedAt) {

    /**
     * The state of a roll-out. AION sets {@code DONE} when all steps have passed, and {@code STOPPED} when it rolls
     * back. An operator sets {@code PROMOTED} to skip the remaining steps, and {@code UNDONE} to roll back.
     */
    public enum State {
        RUNNING,
        PAUSED,
        DONE,
        PROMOTED,
        STOPPED,
        UNDONE
    }

    /**
     * A group of workers that change together.
     *
     * @param name {@code one}, {@code tenth} or {@code all}
     * @param size the planned number of workers
     * @param devices the selected workers; empty until the step starts
     * @param note a remark for display; may be empty
     */
    public record Step(String name, int size, List<String> devices, String note) {

        /** The note of a step that an operator has skipped. */
        static final String PROMOTED_NOTE = "promoted without a verdict";
    }

    /**
     * Plans the steps of a new roll-out. {@link RolloutPlan#advance} selects their workers.
     *
     * @param workerCount the number of affected workers, at least 1
     * @param mustChangeTogether whether they must all change at once
     */
    public static Rollout begin(int workerCount, boolean mustChangeTogether, Instant now) {
        List<Step> steps = new ArrayList<>();
        int remaining = workerCount;
        if (workerCount > 1 && !mustChangeTogether) {
            steps.add(new Step("one", 1, List.of(), ""));
            if (workerCount >= 10) {
                steps.add(new Step("tenth", workerCount / 10, List.of(), ""));
            }
            // Subtract the first step's single worker and the tenth, which is 0 for fewer than ten workers.
            remaining -= 1 + workerCount / 10;
        }
        String note = workerCount > 1 && mustChangeTogether
                ? "all workers are updated at once, because the change affects kanban routes between devices"
                : "";
        steps.add(new Step("all", remaining, List.of(), note));
        return new Rollout(State.RUNNING, steps, 0, StepVerdict.NONE, "", now, null);
    }

    /** Returns whether AION is still evaluating the change, and would roll it back on a regression. */
    public boolean underEvaluation() {
        return endedAt == null;
    }

    /** Returns whether all steps have passed or were skipped by an operator. */
    public boolean wasAccepted() {
        return state == State.DONE || state == State.PROMOTED;
    }

    /** Returns whether a step is running or paused. */
    public boolean active() {
        return state == State.RUNNING || state == State.PAUSED;
    }

    /** Returns whether the change was rolled back. */
    public boolean wasRolledBack() {
        return state == State.STOPPED || state == State.UNDONE;
    }

    /** Returns whether the last step, which takes all remaining workers, has been reached. */
    public boolean atLastStep() {
        return current == steps.size() - 1;
    }

    /** Returns whether the roll-out has reached the worker. */
    public boolean hasReached(String worker) {
        return atLastStep() || steps.stream().anyMatch(step -> step.devices().contains(worker));
    }

    /**
     * Returns whether this worker's metrics are checked for a regression. That applies to the workers of the current
     * step. It also applies to those of earlier steps, because a regression may appear late. In the last step, however,
     * the earlier workers are the control group, unless an operator has promoted the roll-out.
     */
    public boolean shouldEvaluate(String worker) {
        return currentStep().devices().contains(worker)
                || (hasReached(worker) && (!atLastStep() || state == State.PROMOTED));
    }

    /** Returns the current step. */
    public Step currentStep() {
        return steps.get(current);
    }

    /** Returns a copy in another state, without ending the evaluation. */
    public Rollout withState(State next) {
        return new Rollout(next, steps, current, verdict, why, startedAt, endedAt);
    }

    /** Returns a copy in a final state, which ends the evaluation. */
    public Rollout ended(State finalState, StepVerdict finalVerdict, String reason, Instant now) {
        return new Rollout(finalState, steps, current, finalVerdict, reason, startedAt, now);
    }

    Rollout withStep(List<String> devices, String note) {
        List<Step> newSteps = new ArrayList<>(steps);
        newSteps.set(current, new Step(currentStep().name(), currentStep().size(), devices, note));
        return new Rollout(state, newSteps, current, verdict, why, startedAt, endedAt);
    }

    Rollout atNextStep() {
        return new Rollout(state, steps, current + 1, verdict, why, startedAt, endedAt);
    }
}
