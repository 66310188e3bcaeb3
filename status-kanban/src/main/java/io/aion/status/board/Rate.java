package io.aion.status.board;

/**
 * Measures kanban per second over the last {@value #SECONDS} full seconds. It uses the kanban's timestamps, not the
 * time at which they are read.
 */
final class Rate {

    private static final int SECONDS = 5;
    private static final int SLOTS = 8;
    private static final int MAX_AHEAD_SECONDS = 60;

    // A ring buffer with one slot per second: the slot's epoch second, and its number of kanban.
    private final long[] second = new long[SLOTS];
    private final int[] count = new int[SLOTS];

    /**
     * Counts one kanban.
     *
     * @param micros its timestamp; 0 means unknown and is not counted
     */
    void add(long micros) {
        if (micros == 0) {
            return;
        }
        long at = micros / 1_000_000;
        int slot = (int) Math.floorMod(at, (long) SLOTS);
        // Reuse the slot if it holds an earlier second, or a second far in the future, which means that the clock was
        // set back.
        if (second[slot] < at || second[slot] > at + MAX_AHEAD_SECONDS) {
            second[slot] = at;
            count[slot] = 0;
        }
        if (second[slot] == at) {
            count[slot]++;
        }
    }

    double perSecond(long now) {
        long current = now / 1_000_000;
        long sum = 0;
        for (int slot = 0; slot < SLOTS; slot++) {
            if (second[slot] < current && second[slot] >= current - SECONDS) {
                sum += count[slot];
            }
        }
        return sum / (double) SECONDS;
    }
}
