package io.aion.status.board;

/**
 * Measures kanban per second over the last {@value #WINDOW_SECONDS} full seconds. It uses the kanban's timestamps, not the
 * time at which they are read.
 */
final class KanbanRate {

    private static final int WINDOW_SECONDS = 5;
    private static final int SLOT_COUNT = 8;
    /** A slot whose second lies further ahead than this shows that the clock was set back. */
    private static final int MAX_AHEAD_SECONDS = 60;

    // A ring buffer with one slot per second: the slot's epoch second, and its number of kanban.
    private final long[] slotSeconds = new long[SLOT_COUNT];
    private final int[] slotCounts = new int[SLOT_COUNT];

    /**
     * Counts one kanban.
     *
     * @param timestampMicros its timestamp; 0 means unknown and is not counted
     */
    void add(long timestampMicros) {
        if (timestampMicros == 0) {
            return;
        }
        long second = timestampMicros / 1_000_000;
        int slot = (int) Math.floorMod(second, (long) SLOT_COUNT);
        // Reuse the slot if it holds an earlier second, or a second far in the future, which means that the clock was
        // set back.
        if (slotSeconds[slot] < second || slotSeconds[slot] > second + MAX_AHEAD_SECONDS) {
            slotSeconds[slot] = second;
            slotCounts[slot] = 0;
        }
        if (slotSeconds[slot] == second) {
            slotCounts[slot]++;
        }
    }

    double perSecond(long nowMicros) {
        long currentSecond = nowMicros / 1_000_000;
        long sum = 0;
        for (int slot = 0; slot < SLOT_COUNT; slot++) {
            if (slotSeconds[slot] < currentSecond && slotSeconds[slot] >= currentSecond - WINDOW_SECONDS) {
                sum += slotCounts[slot];
            }
        }
        return sum / (double) WINDOW_SECONDS;
    }
}
