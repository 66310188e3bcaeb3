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
 * The answer to {@code GET /api/rollout}.
 *
 * @param state {@code none}, or a {@link Rollout.State} in lower case. A promoted roll-out is {@code done}
 * @param summary for a person
 * @param revision id of the new file
 * @param previous id of the file that a stop goes back to
 * @param startedAt null without a roll-out
 * @param endedAt null while AION judges it, which may outlast {@code done}
 * @param secondsLeft until the current step may end
 * @param steps in their order
 * @param evidence the worse figures first
 * @param givenUp kanban since the change, by device
 * @param away affected workers that are not connected
 * @param held workers that keep their part, whatever the roll-out does
 * @param untried whether the step has waited for kanban for as long as a step lasts at most. It goes on waiting
 * @param trial for a person: how the trial of a step without kanban stands; empty without one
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

    /** While the last change has needed none. */
    public static final RolloutView NONE = new RolloutView(
            "none", "", "", "", null, null, 0, List.of(), List.of(), Map.of(), List.of(), List.of(), false, "");

    /** @param state {@code waiting}, {@code running}, {@code passed}, {@code skipped} or {@code stopped} */
    public record StepView(String name, String state, int size, List<String> devices, String note) {}

    /** @param verdict on the current step */
    public static RolloutView of(
            Rollout rollout,
            List<AffectedWorker> workers,
            StepVerdict verdict,
            String revision,
            String previous,
            long secondsLeft,
            List<String> held,
            boolean untried,
            String trial) {
        String sentence =
                trial.isEmpty() ? "" : trial.substring(0, 1).toUpperCase(Locale.ROOT) + trial.substring(1) + ".";
        List<StepView> steps = new ArrayList<>();
        for (Step step : rollout.steps()) {
            steps.add(
                    new StepView(step.name(), state(rollout, steps.size()), step.size(), step.devices(), step.note()));
        }
        return new RolloutView(
                rollout.accepted() ? "done" : rollout.state().name().toLowerCase(Locale.ROOT),
                (RolloutWords.summary(rollout, workers) + " " + sentence).strip(),
                revision,
                previous,
                rollout.startedAt(),
                rollout.endedAt(),
                secondsLeft,
                steps,
                verdict.evidence(),
                verdict.givenUp(),
                workers.stream()
                        .filter(worker -> !worker.connected() && !worker.held())
                        .map(AffectedWorker::name)
                        .toList(),
                held,
                untried,
                sentence);
    }

    private static String state(Rollout rollout, int step) {
        if (rollout.steps().get(step).note().equals(Step.PROMOTED)
                && (step < rollout.current() || rollout.accepted())) {
            return "skipped";
        }
        if (step < rollout.current() || rollout.state() == State.DONE) {
            return "passed";
        }
        return step > rollout.current() ? "waiting" : rollout.active() ? "running" : "stopped";
    }
}
