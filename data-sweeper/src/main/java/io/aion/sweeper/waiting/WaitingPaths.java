package io.aion.sweeper.waiting;

import java.util.Arrays;

/**
 * Maps the hash of a file's path to the number of a queue in which a kanban still refers to that file. The table uses
 * open addressing. A map of objects would take ten times as much memory.
 */
final class WaitingPaths {

    /** The result of {@link #get} for an absent path. */
    static final int ABSENT = -1;

    /** Marks a free slot. {@link WaitingKanbanIndex} never passes this value as a hash. */
    private static final long FREE_SLOT = 0;

    private long[] pathHashes = new long[512];
    private short[] queueIds = new short[512];
    private int size;

    /**
     * Returns whether the table is full. It does not grow by itself: the caller must {@link #clear} it with a larger
     * capacity, and insert the entries again.
     */
    boolean isFull() {
        return size >= capacity(pathHashes.length);
    }

    private static int capacity(int slotCount) {
        return slotCount / 4 * 3;
    }

    /** Removes all entries, and ensures capacity for the given number. */
    void clear(int expectedSize) {
        int slotCount = pathHashes.length;
        while (capacity(slotCount) <= expectedSize) {
            slotCount *= 2;
        }
        if (slotCount > pathHashes.length) {
            pathHashes = new long[slotCount];
            queueIds = new short[slotCount];
        } else {
            Arrays.fill(pathHashes, FREE_SLOT);
        }
        size = 0;
    }

    void put(long pathHash, short queueId) {
        int slot = findSlot(pathHash);
        if (pathHashes[slot] == FREE_SLOT) {
            pathHashes[slot] = pathHash;
            size++;
        }
        queueIds[slot] = queueId;
    }

    int get(long pathHash) {
        int slot = findSlot(pathHash);
        return pathHashes[slot] == FREE_SLOT ? ABSENT : queueIds[slot];
    }

    /** Returns the slot that holds the path, or else the free slot for it. */
    private int findSlot(long pathHash) {
        int mask = pathHashes.length - 1;
        // Fold the hash to 32 bits, and probe linearly from there.
        int slot = (int) (pathHash ^ pathHash >>> 32) & mask;
        while (pathHashes[slot] != FREE_SLOT && pathHashes[slot] != pathHash) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
