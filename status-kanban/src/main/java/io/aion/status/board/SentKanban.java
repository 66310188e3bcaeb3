package io.aion.status.board;

import org.jspecify.annotations.Nullable;

/**
 * When the most recent kanban were sent, by a hash of 64 bits of their ids. It has no object for a kanban: the garbage collector would copy
 * each into the old generation, and then stop the process to clear that.
 */
final class SentKanban {
    /** Only so many of the newest keep their flow, which is an object. */
    private static final int FLOWS = 1_024;

    /** @param flow null for an older kanban */
    record Sent(long at, @Nullable String flow) {}

    // Kanban are numbered from 1. These arrays are rings, by that number.
    private final long[] hashes;
    private final long[] times;
    private final String[] flows = new String[FLOWS];

    /** The number of the kanban before it in its bucket. */
    private final long[] previous;

    /** The number of the newest kanban in each bucket. */
    private final long[] buckets;

    private long newest;

    SentKanban(int limit) {
        hashes = new long[limit];
        times = new long[limit];
        previous = new long[limit];
        buckets = new long[limit];
    }

    /** Hides an earlier one with this id, and forgets the oldest if it is full. */
    void add(String id, long at, String flow) {
        long hash = hash(id);
        int place = place(++newest);
        hashes[place] = hash;
        times[place] = at;
        flows[(int) (newest % FLOWS)] = flow;
        previous[place] = buckets[place(hash)];
        buckets[place(hash)] = newest;
    }

    @Nullable
    Sent find(String id) {
        long hash = hash(id);
        long forgotten = Math.max(0, newest - hashes.length);
        for (long number = buckets[place(hash)]; number > forgotten; number = previous[place(number)]) {
            if (hashes[place(number)] == hash) {
                return new Sent(times[place(number)], newest - number < FLOWS ? flows[(int) (number % FLOWS)] : null);
            }
        }
        return null;
    }

    private int place(long value) {
        return Math.floorMod(value, hashes.length);
    }

    /** FNV-1a. */
    private static long hash(String id) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < id.length(); i++) {
            hash = (hash ^ id.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }
}
