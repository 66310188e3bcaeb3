package io.aion.broker.named;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Numbers identical messages in queue order. Messages are identical if they have the same fingerprint, which consists
 * of the route, the time in seconds and a hash of the body.
 *
 * <p>When AION logs a message that has no ID, it derives an ID from the fingerprint and this number. Identical messages
 * thus get distinct IDs, and a redelivered message gets the same ID again.
 *
 * <p>The counts are kept in memory only. After a restart, two identical messages from the same second may therefore
 * become one log entry.
 */
public final class DuplicateCounter {

    private final int capacity;
    private final Map<String, Integer> committedCounts = new LinkedHashMap<>();
    private final Map<String, Integer> uncommittedCounts = new LinkedHashMap<>();

    /**
     * Creates the counter.
     *
     * @param capacity the number of fingerprints to keep; old ones never recur, because a fingerprint includes the
     *     time
     */
    public DuplicateCounter(int capacity) {
        this.capacity = capacity;
    }

    /** Counts a message and returns how many earlier messages had the same fingerprint. */
    public int nextOrdinal(String fingerprint) {
        int earlierCount =
                committedCounts.getOrDefault(fingerprint, 0) + uncommittedCounts.getOrDefault(fingerprint, 0);
        uncommittedCounts.merge(fingerprint, 1, Integer::sum);
        return earlierCount;
    }

    /** Commits the counts after all messages so far have been acknowledged. */
    public void commit() {
        uncommittedCounts.forEach((fingerprint, count) -> committedCounts.merge(fingerprint, count, Integer::sum));
        // Clears the counts that were just merged.
        rollback();
        while (committedCounts.size() > capacity) {
            // Evict the oldest fingerprint.
            committedCounts.remove(committedCounts.keySet().iterator().next());
        }
    }

    /** Discards the counts of unacknowledged messages, which will be redelivered. */
    public void rollback() {
        uncommittedCounts.clear();
    }
}
