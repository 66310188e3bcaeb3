package io.aion.avis.picks.groups;

/**
 * Tracks how often an event occurs per five-minute window, to detect bursts. A window is active if it has events.
 *
 * @param window the index of the current window since the epoch
 * @param count the number of events in the current window
 * @param most the peak: the highest count in an earlier window, which decays over time
 * @param windows the number of earlier active windows
 */
public record BurstCounter(long window, int count, double most, int windows) {

    /** The state before the first event. */
    public static final BurstCounter NONE = new BurstCounter(0, 0, 0, 0);

    private static final long WINDOW_MILLIS = 300_000;
    /** The decay per active window. For a continuous event, the peak halves in two and a half days. */
    private static final double PEAK_DECAY = 0.999;
    /** The number of active windows needed for a baseline. */
    private static final int BASELINE_WINDOWS = 6;
    /** A burst has at least this many times the peak's events. A restart or a busy hour stays below this factor. */
    private static final int BURST_FACTOR = 5;

    /** Returns the state after one more event at {@code now}, in epoch milliseconds. */
    public BurstCounter increment(long now) {
        long currentWindow = now / WINDOW_MILLIS;
        return currentWindow == window
                ? new BurstCounter(window, count + 1, most, windows)
                : new BurstCounter(currentWindow, 1, Math.max(count, most * PEAK_DECAY), windows + (count > 0 ? 1 : 0));
    }

    /** Returns whether enough windows were active to form a baseline. */
    public boolean isLearned() {
        return windows >= BASELINE_WINDOWS;
    }

    /**
     * Returns the current count as a multiple of the earlier peak, or 0 if this is not a burst.
     *
     * @param minCount the minimum count for a burst
     */
    public int burstFactor(int minCount) {
        return isLearned() && count >= minCount && count >= BURST_FACTOR * most ? (int) (count / Math.max(1, most)) : 0;
    }
}
