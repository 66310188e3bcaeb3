package io.aion.broker.fleet.rollout;

import io.aion.broker.fleet.rollout.Rollout.State;
import io.aion.broker.fleet.rollout.Rollout.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /api/rollout}.
 *
 * @param state {@code none}, or a {@link Rollout.State} in lower case
 * @param summary for a person
 * @param revision id of the new file
 * @param previous id of the file that a stop goes back to
 * @param startedAt null without a roll-out
 * @param endedAt null until then
 * @param secondsLeft until the current step may end
 * @param steps in their order
 * @param evidence the worse figures first
 * @param givenUp kanban since the change, by device
 * @param away affected workers that are not connected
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
        List<String> away) {

    /** While the last change has needed none. */
    public static final RolloutView NONE =
            new RolloutView("none", "", "", "", null, null, 0, List.of(), List.of(), Map.of(), List.of());

    /** @param state {@code waiting}, {@code running}, {@code passed} or {@code stopped} */
    public record StepView(String name, String state, int size, List<String> devices, String note) {}

    /** @param verdict on the current step */
    public static RolloutView of(
            Rollout rollout,
            List<AffectedWorker> workers,
            StepVerdict verdict,
            String revision,
            String previous,
            long secondsLeft) {
        List<StepView> steps = new ArrayList<>();
        for (Step step : rollout.steps()) {
            steps.add(
                    new StepView(step.name(), state(rollout, steps.size()), step.size(), step.devices(), step.note()));
        }
        return new RolloutView(
                rollout.state().name().toLowerCase(Locale.ROOT),
                RolloutWords.summary(rollout, RolloutPlan.phase(rollout, workers)),
                revision,
                previous,
                rollout.startedAt(),
                rollout.endedAt(),
                secondsLeft,
                steps,
                verdict.evidence(),
                verdict.givenUp(),
                workers.stream()
                        .filter(worker -> !worker.connected())
                        .map(AffectedWorker::name)
                        .toList());
    }

    private static String state(Rollout rollout, int step) {
        if (step < rollout.current() || rollout.state() == State.DONE) {
            return "passed";
        }
        return step > rollout.current() ? "waiting" : rollout.active() ? "running" : "stopped";
    }
}
