package io.aion.status.board;

import org.jspecify.annotations.Nullable;

/**
 * Remembers when the most recent kanban were sent, keyed by a 64-bit hash of their IDs. It uses primitive arrays,
 * because an object per kanban would be promoted to the old generation and cause garbage collection pauses.
 */
final class SentKanban {
    /** The flow ID is an object, so it is kept only for this many of the newest kanban. */
    private static final int FLOWS = 1_024;

    /**
     * The send time and flow of a kanban.
     *
     * @param flow the flow ID, or {@code null} for an older kanban
     */
    record Sent(long at, @Nullable String flow) {}

    // Kanban get sequence numbers from 1. These arrays are ring buffers indexed by that number.
    private final long[] hashes;
    private final long[] times;
    private final String[] flows = new String[FLOWS];

    /** For each kanban, the number of the previous kanban in the same hash bucket. */
    private final long[] previous;

    /** The number of the newest kanban in each hash bucket. */
    private final long[] buckets;

    private long newest;

    SentKanban(int limit) {
        hashes = new long[limit];
        times = new long[limit];
        previous = new long[limit];
        buckets = new long[limit];
    }

    /**
     * Adds a kanban, which shadows any earlier entry with the same ID. Evicts the oldest entry if the buffer is full.
     */
    void add(String id, long at, String flow) {
        long hash = hash(id);
        int slot = index(++newest);
        hashes[slot] = hash;
        times[slot] = at;
        flows[(int) (newest % FLOWS)] = flow;
        previous[slot] = buckets[index(hash)];
        buckets[index(hash)] = newest;
    }

    /** Returns the newest entry with this ID, or null if there is none or it has been evicted. */
    @Nullable
    Sent find(String id) {
        long hash = hash(id);
        long evicted = Math.max(0, newest - hashes.length);
        for (long number = buckets[index(hash)]; number > evicted; number = previous[index(number)]) {
            if (hashes[index(number)] == hash) {
                return new Sent(times[index(number)], newest - number < FLOWS ? flows[(int) (number % FLOWS)] : null);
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
