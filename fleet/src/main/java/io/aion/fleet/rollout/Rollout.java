package io.aion.fleet.rollout;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a change has come on its way through the workers. It is stored as JSON.
 *
 * @param state whether it goes on
 * @param steps one to three
 * @param current index of the step that runs, or at which it has ended
 * @param verdict on that step, as it was when the roll-out ended
 * @param why it was stopped, for a person; else empty
 * @param startedAt when it began
 * @param endedAt null while AION judges it. That outlasts the last step if too few kanban have come
 */
public record Rollout(
        State state,
        List<Step> steps,
        int current,
        StepVerdict verdict,
        String why,
        Instant startedAt,
        @Nullable Instant endedAt) {

    /** {@code DONE} and {@code STOPPED} by AION, {@code PROMOTED} and {@code UNDONE} by a person. */
    public enum State {
        RUNNING,
        PAUSED,
        DONE,
        PROMOTED,
        STOPPED,
        UNDONE
    }

    /**
     * Some workers that change together.
     *
     * @param name {@code one}, {@code tenth} or {@code all}
     * @param size how many it is to add
     * @param devices empty until it begins
     * @param note for a person; may be empty
     */
    public record Step(String name, int size, List<String> devices, String note) {

        /** The note of a step that a person has promoted. */
        static final String PROMOTED = "promoted without a verdict";
    }

    /**
     * No worker changes before {@link RolloutPlan#next}.
     *
     * @param workers how many the change affects, at least 1
     * @param together whether they must all change at once
     */
    public static Rollout begin(int workers, boolean together, Instant now) {
        List<Step> steps = new ArrayList<>();
        int left = workers;
        if (workers > 1 && !together) {
            steps.add(new Step("one", 1, List.of(), ""));
            if (workers >= 10) {
                steps.add(new Step("tenth", workers / 10, List.of(), ""));
            }
            left -= 1 + workers / 10;
        }
        String note = workers > 1 && together ? "all at once, because edges between devices change" : "";
        steps.add(new Step("all", left, List.of(), note));
        return new Rollout(State.RUNNING, steps, 0, StepVerdict.NONE, "", now, null);
    }

    /** Whether AION still takes the change back if it does harm. */
    public boolean judged() {
        return endedAt == null;
    }

    /** Whether it has passed all its steps, or a person has let it skip them. */
    public boolean accepted() {
        return state == State.DONE || state == State.PROMOTED;
    }

    /** Whether a step is under way. */
    public boolean active() {
        return state == State.RUNNING || state == State.PAUSED;
    }

    /** Whether it has ended, and the earlier file is in effect again. */
    public boolean takenBack() {
        return state == State.STOPPED || state == State.UNDONE;
    }

    /** Whether every worker may have the change. */
    public boolean atLastStep() {
        return current == steps.size() - 1;
    }

    /** Whether this worker's turn has come. */
    public boolean reaches(String worker) {
        return atLastStep() || steps.stream().anyMatch(step -> step.devices().contains(worker));
    }

    /** Whether this worker's figures count for the verdict. Harm may show late, so earlier steps do, until the last one needs them as the others. */
    public boolean judges(String worker) {
        return step().devices().contains(worker) || (reaches(worker) && (!atLastStep() || state == State.PROMOTED));
    }

    /** The current one. */
    public Step step() {
        return steps.get(current);
    }

    /** In another state, and still judged. */
    public Rollout with(State next) {
        return new Rollout(next, steps, current, verdict, why, startedAt, endedAt);
    }

    /** In its last state, and no longer judged. */
    public Rollout ended(State end, StepVerdict last, String reason, Instant now) {
        return new Rollout(end, steps, current, last, reason, startedAt, now);
    }

    Rollout withStep(List<String> devices, String note) {
        List<Step> all = new ArrayList<>(steps);
        all.set(current, new Step(step().name(), step().size(), devices, note));
        return new Rollout(state, all, current, verdict, why, startedAt, endedAt);
    }

    Rollout atNextStep() {
        return new Rollout(state, steps, current + 1, verdict, why, startedAt, endedAt);
    }
}
