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
 * What the master's file means for the roll-out: whether that goes on, ends, or begins anew.
 *
 * @param parts gives each worker's part of a release
 * @param workers that can take part in a roll-out
 * @param histories by worker
 * @param staged false if every change goes to all workers at once
 */
public record ReleasePlan(
        Function<Release, Map<String, DevicePart>> parts,
        List<Worker> workers,
        Map<String, ActivityHistory> histories,
        boolean staged) {

    /**
     * The state as it is to be now; an equal one if it fits the file.
     *
     * @param release the file in effect
     * @param verdict on the current step, for a roll-out that the file ends
     */
    public RolloutState next(RolloutState state, Release release, StepVerdict verdict, Instant now) {
        if (release.version().equals(state.inEffect().version())) {
            return state;
        }
        if (state.rollout() instanceof Rollout rollout && rollout.judged()) {
            if (rollout.active() && release.version().equals(state.earlier().version())) {
                return state.with(rollout.ended(State.UNDONE, verdict, "", now));
            }
            if (texts(state.target()).equals(texts(release))) {
                return state.with(release);
            }
        }
        return begin(state, release, now);
    }

    /** The workers that the roll-out changes, while it is judged; else none. */
    public Map<String, PartChanges.Entry> changes(RolloutState state) {
        return state.judged() ? changes(state.earlier(), state.target()) : Map.of();
    }

    private RolloutState begin(RolloutState state, Release release, Instant now) {
        Map<String, PartChanges.Entry> changes =
                staged && !state.hasAccepted(release) ? changes(state.base(), release) : Map.of();
        if (changes.isEmpty()) {
            return state.atOnce(release);
        }
        boolean together =
                changes.values().stream().anyMatch(one -> one.change().cannotWait());
        return state.rollingOut(release, Rollout.begin(changes.size(), together, now), baselines(state));
    }

    private Map<String, Map<String, Baseline>> baselines(RolloutState state) {
        // A worker that has just been taken back has no baseline of its own yet.
        Map<String, Map<String, Baseline>> baselines =
                new TreeMap<>(state.base().equals(state.earlier()) ? state.baselines() : Map.of());
        Map<String, DevicePart> earlier = parts.apply(state.base());
        histories.forEach((name, history) -> {
            boolean runsEarlier = earlier.get(name) instanceof DevicePart part
                    && history.version().equals(ContentHash.of(part.text()));
            if (runsEarlier && (history.isLongEnough() || !baselines.containsKey(name))) {
                baselines.put(name, history.baselines());
            }
        });
        return baselines;
    }

    private Map<String, PartChanges.Entry> changes(Release from, Release to) {
        return PartChanges.between(parts.apply(from), parts.apply(to), workers);
    }

    /** Parts also hold the lines of the master's file, which an edit for the master alone may move. */
    private Map<String, String> texts(Release release) {
        return parts.apply(release).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().text()));
    }
}
