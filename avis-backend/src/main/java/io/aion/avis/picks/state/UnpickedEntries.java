package io.aion.avis.picks.state;

import io.aion.avis.picks.groups.Group;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Counts, for each group of similar log entries, those that were not picked as important. If a rule picks only the
 * tenth match, for example, the nine earlier ones can then be added to its count. This state is not stored, so entries
 * from before a restart are not added.
 *
 * <p>Also remembers each group's last picked entry. When a microservice crashes, AION picks its last output, and
 * {@link #wasPicked} tells whether that entry has already been counted.
 */
final class UnpickedEntries {

    /** Weak keys, so that evicted groups disappear. */
    private final Map<Group, Unpicked> groups = new WeakHashMap<>();

    private static final class Unpicked {
        /** The number of entries since the last picked one. */
        private long entries;
        private long lastPicked;
    }

    private Unpicked of(Group group) {
        return groups.computeIfAbsent(group, _ -> new Unpicked());
    }

    /** Records an entry that was not picked. */
    void recordUnpicked(Group group) {
        of(group).entries++;
    }

    /**
     * Records a picked entry.
     *
     * @param earlier the number of preceding entries that also belong to the pick
     * @return how many of these preceding entries have not been counted yet
     */
    int recordPicked(Group group, long sequence, int earlier) {
        Unpicked unpicked = of(group);
        int missed = (int) Math.min(unpicked.entries, earlier);
        unpicked.entries = 0;
        unpicked.lastPicked = Math.max(unpicked.lastPicked, sequence);
        return missed;
    }

    /** Returns whether the entry with this sequence number, or a later one in its group, was picked. */
    boolean wasPicked(Group group, long sequence) {
        return sequence <= of(group).lastPicked;
    }
}
