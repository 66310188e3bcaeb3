package io.aion.fleet.rollout;

import io.aion.services.ProgramPins;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The persistent state of the newest roll-out. In a roll-out, a master device gives a changed services.yml to its
 * worker devices in steps, and rolls it back if their microservices do worse than before. The state is a single JSON
 * file, so that updates are atomic.
 *
 * @param earlier the release that the workers ran before
 * @param target the release being rolled out
 * @param accepted the version hashes of the accepted releases, which were in effect on all workers, oldest first
 * @param rollout the progress; null if the target went to all workers at once
 * @param baselines how the microservices behaved under {@code earlier}, by worker and microservice. The target is
 *     compared with these measurements
 */
public record RolloutState(
        Release earlier,
        Release target,
        List<String> accepted,
        @Nullable Rollout rollout,
        Map<String, Map<String, Baseline>> baselines) {

    /** The number of accepted versions to remember. It exceeds the number of revisions that a rollback can reach. */
    private static final int MAX_ACCEPTED_VERSIONS = 100;

    /**
     * A version of the master's services.yml.
     *
     * @param version the hash of the text
     * @param revision the revision ID
     * @param text the full text, because the revision may be deleted later
     */
    public record Release(String version, String revision, String text) {

        /** Returns the text in UTF-8. */
        public byte[] bytes() {
            return text.getBytes(StandardCharsets.UTF_8);
        }
    }

    /** Returns the state in which all workers run the release. */
    public static RolloutState of(Release release) {
        return new RolloutState(release, release, List.of(), null, Map.of());
    }

    /** Returns whether a roll-out is running or paused. */
    public boolean active() {
        return rollout != null && rollout.active();
    }

    /** Returns whether AION is still evaluating the target, and would roll it back on a regression. */
    public boolean underEvaluation() {
        return rollout != null && rollout.underEvaluation();
    }

    /** Returns whether the target was rolled back. It may still be the content of services.yml. */
    public boolean wasRolledBack() {
        return rollout != null && rollout.wasRolledBack();
    }

    /**
     * Returns whether this services.yml is the rolled-back target. The content also matches if it lacks some of the
     * target's pins, as a file edited on disk does. Pins are the program versions that AION writes into the text.
     */
    public boolean matchesRolledBackTarget(byte[] content) {
        return wasRolledBack()
                && !Arrays.equals(earlier.bytes(), content)
                && ProgramPins.equalIgnoringPins(target.bytes(), content)
                && ProgramPins.read(target.bytes())
                        .entrySet()
                        .containsAll(ProgramPins.read(content).entrySet());
    }

    /** Returns the release that the master itself runs. */
    public Release inEffect() {
        return wasRolledBack() ? earlier : target;
    }

    /** Returns the last accepted release, to which a further change would be rolled back. */
    public Release baseRelease() {
        return rollout == null || rollout.wasAccepted() ? target : earlier;
    }

    /** Returns whether the release was accepted before, so that returning to it needs no roll-out. */
    public boolean hasAccepted(Release release) {
        return acceptedVersions().contains(release.version());
    }

    /**
     * Returns the state in which every worker gets the release at once. Returning to an accepted release withdraws the
     * acceptance of all later ones.
     */
    public RolloutState withoutRollout(Release next) {
        List<String> versions = acceptedVersions();
        // Drop the next release and all later ones from the list. Keep the baselines only when returning to the base
        // release, which is the last in the list.
        int index = versions.indexOf(next.version());
        return new RolloutState(
                next,
                next,
                index < 0 ? versions : List.copyOf(versions.subList(0, index)),
                null,
                index == versions.size() - 1 ? baselines : Map.of());
    }

    /** Returns the state for a new roll-out from {@link #baseRelease}. */
    public RolloutState withNewRollout(
            Release next, Rollout newRollout, Map<String, Map<String, Baseline>> newBaselines) {
        return new RolloutState(baseRelease(), next, acceptedVersions(), newRollout, newBaselines);
    }

    /** Returns a copy with updated progress. */
    public RolloutState with(Rollout next) {
        return new RolloutState(earlier, target, accepted, next, baselines);
    }

    /**
     * Returns a copy with another target. The new target must generate the same services.yml for each worker as the old
     * one.
     */
    public RolloutState with(Release next) {
        return new RolloutState(earlier, next, accepted, rollout, baselines);
    }

    /** Returns the accepted versions, ending with that of {@link #baseRelease}. */
    private List<String> acceptedVersions() {
        List<String> versions = new ArrayList<>(accepted);
        versions.remove(baseRelease().version());
        versions.add(baseRelease().version());
        return List.copyOf(versions.subList(Math.max(0, versions.size() - MAX_ACCEPTED_VERSIONS), versions.size()));
    }
}
