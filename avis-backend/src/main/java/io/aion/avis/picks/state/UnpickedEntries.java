package io.aion.avis.picks.state;

import io.aion.avis.picks.groups.MessageGroup;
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
    private final Map<MessageGroup, GroupCounts> countsByGroup = new WeakHashMap<>();

    private static final class GroupCounts {
        /** The number of entries since the last picked one. */
        private long unpickedCount;

        private long lastPickedSequence;
    }

    private GroupCounts countsOf(MessageGroup group) {
        return countsByGroup.computeIfAbsent(group, _ -> new GroupCounts());
    }

    /** Records an entry that was not picked. */
    void recordUnpicked(MessageGroup group) {
        countsOf(group).unpickedCount++;
    }

    /**
     * Records a picked entry.
     *
     * @param earlierEntries the number of preceding entries that also belong to the pick
     * @return how many of these preceding entries have not been counted yet
     */
    int recordPicked(MessageGroup group, long sequence, int earlierEntries) {
        GroupCounts counts = countsOf(group);
        int uncounted = (int) Math.min(counts.unpickedCount, earlierEntries);
        counts.unpickedCount = 0;
        counts.lastPickedSequence = Math.max(counts.lastPickedSequence, sequence);
        return uncounted;
    }

    /** Returns whether the entry with this sequence number, or a later one in its group, was picked. */
    boolean wasPicked(MessageGroup group, long sequence) {
        return sequence <= countsOf(group).lastPickedSequence;
    }
}
