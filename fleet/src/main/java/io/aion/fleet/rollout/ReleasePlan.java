package io.aion.fleet.rollout;

import io.aion.fleet.rollout.Rollout.State;
import io.aion.fleet.rollout.RolloutState.Release;
import io.aion.programs.ContentHash;
import io.aion.services.DevicePart;
import io.aion.services.split.Worker;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides whether a new <em>release</em> continues, ends or starts a roll-out. A release is a version of the master's
 * services.yml.
 *
 * <p>A roll-out moves the worker devices in steps from the {@code earlier} release to the {@code target} release. AION
 * compares the workers' metrics with their baselines from before the change, and then accepts the target or rolls it
 * back. A new roll-out starts from the last accepted release, the {@code base}. {@link RolloutState} provides these
 * three releases.
 *
 * @param splitter splits a release into parts, one services.yml for each worker
 * @param workers the workers that can take part in a roll-out
 * @param histories the activity of each worker
 * @param isStaged false if every change goes to all workers at once
 */
public record ReleasePlan(
        Function<Release, Map<String, DevicePart>> splitter,
        List<Worker> workers,
        Map<String, ActivityHistory> histories,
        boolean isStaged) {

    /**
     * Returns the next state, which is equal to the given one if nothing needs to change.
     *
     * @param release the file in effect
     * @param verdict the verdict on the current step, recorded if the file ends the roll-out
     */
    public RolloutState nextState(RolloutState state, Release release, StepVerdict verdict, Instant now) {
        if (release.version().equals(state.inEffect().version())) {
            return state;
        }
        if (state.rollout() instanceof Rollout rollout && rollout.underEvaluation()) {
            if (rollout.active() && release.version().equals(state.earlier().version())) {
                // The user has restored the earlier file.
                return state.with(rollout.ended(State.UNDONE, verdict, "", now));
            }
            if (partTexts(state.target()).equals(partTexts(release))) {
                // The edit affects no worker, so the roll-out continues with the new file.
                return state.with(release);
            }
        }
        return startRollout(state, release, now);
    }

    /** Returns the changes per worker while the roll-out is being evaluated, and otherwise none. */
    public Map<String, PartChanges.WorkerChange> changes(RolloutState state) {
        return state.underEvaluation() ? changes(state.earlier(), state.target()) : Map.of();
    }

    private RolloutState startRollout(RolloutState state, Release release, Instant now) {
        Map<String, PartChanges.WorkerChange> changes =
                isStaged && !state.hasAccepted(release) ? changes(state.baseRelease(), release) : Map.of();
        if (changes.isEmpty()) {
            return state.withoutRollout(release);
        }
        boolean mustChangeTogether = changes.values().stream()
                .anyMatch(workerChange -> workerChange.change().mustChangeTogether());
        return state.withNewRollout(release, Rollout.begin(changes.size(), mustChangeTogether, now), baselines(state));
    }

    /** Returns the metrics from before the change, by worker and microservice. */
    private Map<String, Map<String, Baseline>> baselines(RolloutState state) {
        // If the last roll-out was not accepted, start from its baselines, because a worker that was just rolled back
        // has no new baseline yet.
        Map<String, Map<String, Baseline>> baselines =
                new TreeMap<>(state.baseRelease().equals(state.earlier()) ? state.baselines() : Map.of());
        Map<String, DevicePart> baseParts = splitter.apply(state.baseRelease());
        histories.forEach((name, history) -> {
            boolean runsBase = baseParts.get(name) instanceof DevicePart part
                    && history.version().equals(ContentHash.of(part.text()));
            // Use only metrics measured under the base release. A short history does not replace a known baseline.
            if (runsBase && (history.isLongEnough() || !baselines.containsKey(name))) {
                baselines.put(name, history.baselines());
            }
        });
        return baselines;
    }

    private Map<String, PartChanges.WorkerChange> changes(Release from, Release to) {
        return PartChanges.between(splitter.apply(from), splitter.apply(to), workers);
    }

    /** Returns only the text of each part. Parts also hold line numbers, which an unrelated edit may shift. */
    private Map<String, String> partTexts(Release release) {
        return splitter.apply(release).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().text()));
    }
}
