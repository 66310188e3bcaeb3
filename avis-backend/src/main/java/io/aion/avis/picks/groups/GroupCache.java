package io.aion.avis.picks.groups;

import org.jspecify.annotations.Nullable;

/**
 * A fixed-size, direct-mapped cache from a log line's {@link LineTokenizer#hash()} to its {@link MessageGroup} of similar
 * lines, shared by all services. Most lines have the same hash as one of the last thousand lines, and so need no
 * similarity search.
 */
public final class GroupCache {

    private static final int SLOT_COUNT = 4_096;

    private final long[] hashes = new long[SLOT_COUNT];
    private final MessageGroup[] groups = new MessageGroup[SLOT_COUNT];

    private static int slot(long hash) {
        // Fold the hash to 32 bits, and keep the low bits. The slot count is a power of two.
        return (int) (hash ^ hash >>> 32) & SLOT_COUNT - 1;
    }

    @Nullable
    MessageGroup get(long hash) {
        int slot = slot(hash);
        return hashes[slot] == hash ? groups[slot] : null;
    }

    void put(long hash, MessageGroup group) {
        int slot = slot(hash);
        hashes[slot] = hash;
        groups[slot] = group;
    }
}
