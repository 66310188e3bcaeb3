package io.aion.send.transfer;

/** Computes a moving average of bytes per second. Only {@link #bytesPerSecond()} is thread-safe. */
final class TransferRate {

    /** At one sample per second, the window spans 5 s. That follows changes quickly, but smooths over single chunks. */
    private static final int WINDOW_SIZE = 6;

    private static final double NANOS_PER_SECOND = 1e9;

    private final long[] sampleNanos = new long[WINDOW_SIZE];
    private final long[] sampleBytes = new long[WINDOW_SIZE];
    private int sampleCount;
    private volatile long bytesPerSecond;

    /**
     * Adds a sample.
     *
     * @param nowNanos the monotonic time
     * @param totalBytes the bytes transferred so far
     */
    void addSample(long nowNanos, long totalBytes) {
        // Find the oldest sample that remains in the ring buffer after the new sample is added.
        int oldestIndex = sampleCount < WINDOW_SIZE ? 0 : (sampleCount + 1) % WINDOW_SIZE;
        sampleNanos[sampleCount % WINDOW_SIZE] = nowNanos;
        sampleBytes[sampleCount % WINDOW_SIZE] = totalBytes;
        if (sampleCount > 0 && nowNanos > sampleNanos[oldestIndex]) {
            bytesPerSecond = Math.max(
                    0,
                    Math.round((totalBytes - sampleBytes[oldestIndex])
                            * NANOS_PER_SECOND
                            / (nowNanos - sampleNanos[oldestIndex])));
        }
        sampleCount++;
    }

    /** Returns the rate, or 0 before the second sample. */
    long bytesPerSecond() {
        return bytesPerSecond;
    }
}
