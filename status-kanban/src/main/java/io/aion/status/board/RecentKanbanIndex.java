package io.aion.status.board;

import org.jspecify.annotations.Nullable;

/**
 * Remembers when the most recent kanban were sent, keyed by a 64-bit hash of their IDs. It uses primitive arrays,
 * because an object per kanban would be promoted to the old generation and cause garbage collection pauses.
 */
final class RecentKanbanIndex {
    /** The flow ID is an object, so it is kept only for this many of the newest kanban. */
    private static final int MAX_FLOW_IDS = 1_024;

    /**
     * The send time and flow of a kanban.
     *
     * @param flow the flow ID, or {@code null} for an older kanban
     */
    record SendInfo(long sentAt, @Nullable String flow) {}

    // Kanban get sequence numbers from 1. These arrays are ring buffers indexed by that number.
    private final long[] hashes;
    private final long[] sendTimes;
    private final String[] flows = new String[MAX_FLOW_IDS];

    /** For each kanban, the sequence number of the previous kanban in the same hash bucket. */
    private final long[] previousInBucket;

    /** The sequence number of the newest kanban in each hash bucket. */
    private final long[] newestInBucket;

    private long newestNumber;

    RecentKanbanIndex(int capacity) {
        hashes = new long[capacity];
        sendTimes = new long[capacity];
        previousInBucket = new long[capacity];
        newestInBucket = new long[capacity];
    }

    /**
     * Adds a kanban, which shadows any earlier entry with the same ID. Evicts the oldest entry if the buffer is full.
     */
    void add(String id, long sentAt, String flow) {
        long hash = hash(id);
        int slot = index(++newestNumber);
        hashes[slot] = hash;
        sendTimes[slot] = sentAt;
        flows[(int) (newestNumber % MAX_FLOW_IDS)] = flow;
        previousInBucket[slot] = newestInBucket[index(hash)];
        newestInBucket[index(hash)] = newestNumber;
    }

    /** Returns the newest entry with this ID, or null if there is none or it has been evicted. */
    @Nullable
    SendInfo find(String id) {
        long hash = hash(id);
        long lastEvictedNumber = Math.max(0, newestNumber - hashes.length);
        for (long number = newestInBucket[index(hash)];
                number > lastEvictedNumber;
                number = previousInBucket[index(number)]) {
            if (hashes[index(number)] == hash) {
                return new SendInfo(
                        sendTimes[index(number)],
                        newestNumber - number < MAX_FLOW_IDS ? flows[(int) (number % MAX_FLOW_IDS)] : null);
            }
        }
        return null;
    }

    private int index(long value) {
        return Math.floorMod(value, hashes.length);
    }

    /** Computes the 64-bit FNV-1a hash. */
    private static long hash(String id) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < id.length(); i++) {
            hash = (hash ^ id.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }
}
