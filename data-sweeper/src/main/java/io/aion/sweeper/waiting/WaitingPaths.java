package io.aion.sweeper.waiting;

import java.util.Arrays;

/**
 * Maps the hash of a file's path to the number of a queue in which a kanban still refers to that file. The table uses
 * open addressing. A map of objects would take ten times as much memory.
 */
final class WaitingPaths {

    /** The result of {@link #get} for an absent path. */
    static final int NOWHERE = -1;

    /** Marks a free slot. {@link WaitingKanbanIndex} never passes this value as a hash. */
    private static final long FREE = 0;

    private long[] paths = new long[512];
    private short[] queues = new short[512];
    private int used;

    /**
     * Returns whether the table is full. It does not grow by itself: the caller must {@link #clear} it with a larger
     * capacity, and insert the entries again.
     */
    boolean isFull() {
        return used >= capacity(paths.length);
    }

    private static int capacity(int length) {
        return length / 4 * 3;
    }

    /** Removes all entries, and ensures capacity for the given number. */
    void clear(int entries) {
        int length = paths.length;
        while (capacity(length) <= entries) {
            length *= 2;
        }
        if (length > paths.length) {
            paths = new long[length];
            queues = new short[length];
        } else {
            Arrays.fill(paths, FREE);
        }
        used = 0;
    }

    void put(long path, short queue) {
        int slot = slot(path);
        if (paths[slot] == FREE) {
            paths[slot] = path;
            used++;
        }
        queues[slot] = queue;
    }

    int get(long path) {
        int slot = slot(path);
        return paths[slot] == FREE ? NOWHERE : queues[slot];
    }

    /** Returns the slot that holds the path, or else the free slot for it. */
    private int slot(long path) {
        int mask = paths.length - 1;
        // Fold the hash to 32 bits, and probe linearly from there.
        int slot = (int) (path ^ path >>> 32) & mask;
        while (paths[slot] != FREE && paths[slot] != path) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
