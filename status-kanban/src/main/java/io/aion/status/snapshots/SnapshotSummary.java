package io.aion.status.snapshots;

import io.aion.status.rules.group.RuleSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Identifies one snapshot of the state of all rules (built-in processing steps, such as alarms). A dry run, which
 * replays logged kanban through changed rules, can start from a snapshot.
 *
 * @param at the timestamp of the snapshot, in epoch milliseconds
 * @param blank whether the snapshot contains no rule at all
 * @param idle whether no rule had consumed a kanban since it started. {@link RuleSnapshot#taken}, which records the
 *     last kanban consumed from each sender, is then empty for every rule
 */
public record SnapshotSummary(long at, boolean blank, boolean idle) {

    /** The number of recent snapshots to keep: two days of hourly ones. */
    private static final int MAX_RECENT = 48;

    /** The number of additional snapshots to keep, one for each earlier day. */
    private static final int MAX_DAILY = 32;

    /** The maximum size of all snapshots. It is small because Redis also holds the live state and the cache. */
    static final long MAX_TOTAL_BYTES = 8 << 20;

    /**
     * Summarizes a snapshot. {@code rules} is empty for the snapshot that is stored before the rules run for the first
     * time, which records that there was no earlier state.
     */
    static SnapshotSummary of(long takenAt, List<RuleSnapshot> rules) {
        return new SnapshotSummary(
                takenAt,
                rules.isEmpty(),
                rules.stream().allMatch(rule -> rule.taken().isEmpty()));
    }

    /**
     * Returns the snapshots to delete. The newest ones and the first of each earlier day are kept, within the size
     * limit. The current time is not used, because a wrong clock would make all snapshots look expired.
     *
     * @param snapshots all snapshots, oldest first
     */
    static List<SnapshotSummary> selectForDeletion(
            List<SnapshotSummary> snapshots, ToLongFunction<SnapshotSummary> sizeOf) {
        List<SnapshotSummary> toDelete = new ArrayList<>();
        int keptCount = 0;
        long keptBytes = 0;
        for (int i = snapshots.size() - 1; i >= 0; i--) {
            SnapshotSummary snapshot = snapshots.get(i);
            boolean isFirstOfDay = i == 0 || snapshots.get(i - 1).epochDay() != snapshot.epochDay();
            long size = sizeOf.applyAsLong(snapshot);
            // Hourly snapshots may use only half of the space, which leaves the rest for daily ones.
            if (isFirstOfDay
                    ? keptCount < MAX_RECENT + MAX_DAILY && keptBytes + size <= MAX_TOTAL_BYTES
                    : keptCount < MAX_RECENT && keptBytes + size <= MAX_TOTAL_BYTES / 2) {
                keptCount++;
                keptBytes += size;
            } else {
                toDelete.add(snapshot);
            }
        }
        return toDelete;
    }

    private long epochDay() {
        return TimeUnit.MILLISECONDS.toDays(at);
    }
}
