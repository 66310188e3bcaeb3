package io.aion.send.transfer;

/** Computes a moving average of bytes per second. Only {@link #rate()} is thread-safe. */
final class TransferRate {

    /** At one sample per second, the window spans 5 s. That follows changes quickly, but smooths over single chunks. */
    private static final int SAMPLES = 6;

    private static final double NANOS = 1e9;

    private final long[] times = new long[SAMPLES];
    private final long[] totals = new long[SAMPLES];
    private int samples;
    private volatile long rate;

    /**
     * Adds a sample.
     *
     * @param nanos the monotonic time
     * @param total the bytes transferred so far
     */
    void sample(long nanos, long total) {
        // Find the oldest sample that remains in the ring buffer after this one is added.
        int first = samples < SAMPLES ? 0 : (samples + 1) % SAMPLES;
        times[samples % SAMPLES] = nanos;
        totals[samples % SAMPLES] = total;
        if (samples > 0 && nanos > times[first]) {
            rate = Math.max(0, Math.round((total - totals[first]) * NANOS / (nanos - times[first])));
        }
        samples++;
    }

    /** Returns the rate, or 0 before the second sample. */
    long rate() {
        return rate;
    }
}
