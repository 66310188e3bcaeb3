package io.aion.fleet.rollout;

import io.aion.services.ProgramPins;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All that a master keeps of its newest roll-out. It is one JSON file, so that a kill leaves an earlier or a later state and no mixture.
 *
 * @param earlier what the workers ran before
 * @param target what they are to run
 * @param accepted versions that were in effect on all workers, oldest first
 * @param rollout null if the target has gone to all workers at once
 * @param baselines by worker and microservice, under {@code earlier}
 */
public record RolloutState(
        Release earlier,
        Release target,
        List<String> accepted,
        @Nullable Rollout rollout,
        Map<String, Map<String, Baseline>> baselines) {

    /** More than the revisions that a rollback can reach. */
    private static final int MOST_ACCEPTED = 100;

    /**
     * A file of the master.
     *
     * @param version tells it from any other
     * @param revision its id among the revisions
     * @param text in full, because the revision may be dropped meanwhile
     */
    public record Release(String version, String revision, String text) {

        /** The text in UTF-8. */
        public byte[] bytes() {
            return text.getBytes(StandardCharsets.UTF_8);
        }
    }

    /** All workers are to run this. */
    public static RolloutState of(Release release) {
        return new RolloutState(release, release, List.of(), null, Map.of());
    }

    /** Whether a roll-out is running or paused. */
    public boolean active() {
        return rollout != null && rollout.active();
    }

    /** Whether AION still takes the target back if it does harm. */
    public boolean judged() {
        return rollout != null && rollout.judged();
    }

    /** Whether the target is not in effect, although services.yml may hold it. */
    public boolean takenBack() {
        return rollout != null && rollout.takenBack();
    }

    /** Whether a file with this content was taken back. One that was changed on the disk may lack pins there. */
    public boolean tookBack(byte[] content) {
        return takenBack()
                && !Arrays.equals(earlier.bytes(), content)
                && ProgramPins.sameFile(target.bytes(), content)
                && ProgramPins.of(target.bytes())
                        .entrySet()
                        .containsAll(ProgramPins.of(content).entrySet());
    }

    /** What the master itself runs. */
    public Release inEffect() {
        return takenBack() ? earlier : target;
    }

    /** What a further change starts from, and goes back to if it does harm: the last release that was accepted. */
    public Release base() {
        return rollout == null || rollout.accepted() ? target : earlier;
    }

    /** Whether going to this release is a rollback, which needs no roll-out. */
    public boolean hasAccepted(Release release) {
        return acceptedNow().contains(release.version());
    }

    /** Every worker gets this now. A rollback withdraws the acceptance of all later releases. */
    public RolloutState atOnce(Release next) {
        List<String> all = acceptedNow();
        int at = all.indexOf(next.version());
        return new RolloutState(
                next,
                next,
                at < 0 ? all : List.copyOf(all.subList(0, at)),
                null,
                at == all.size() - 1 ? baselines : Map.of());
    }

    /** A new roll-out from {@link #base}. */
    public RolloutState rollingOut(Release next, Rollout begun, Map<String, Map<String, Baseline>> measured) {
        return new RolloutState(base(), next, acceptedNow(), begun, measured);
    }

    /** The same roll-out, further on. */
    public RolloutState with(Rollout next) {
        return new RolloutState(earlier, target, accepted, next, baselines);
    }

    /** The same roll-out, of a file that gives the workers the same parts. */
    public RolloutState with(Release next) {
        return new RolloutState(earlier, next, accepted, rollout, baselines);
    }

    private List<String> acceptedNow() {
        List<String> all = new ArrayList<>(accepted);
        all.remove(base().version());
        all.add(base().version());
        return List.copyOf(all.subList(Math.max(0, all.size() - MOST_ACCEPTED), all.size()));
    }
}
