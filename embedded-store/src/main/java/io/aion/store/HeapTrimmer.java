package io.aion.store;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Triggers a garbage collection when the heap has grown. Otherwise the serial collector grows the heap to its maximum
 * before it frees evicted cache pages, and that maximum must be high enough for the largest sort.
 */
final class HeapTrimmer {

    /**
     * The heap growth that triggers a collection. It is twice the size of the young generation, so that short-lived
     * garbage alone triggers none.
     */
    private static final long MAX_GROWTH_BYTES = 16 << 20;

    /** The lowest heap use seen since the last triggered collection. */
    private long baselineBytes = usedBytes();

    private HeapTrimmer() {}

    /** Starts the periodic check on a daemon thread. */
    static void start() {
        Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("heap").factory())
                .scheduleWithFixedDelay(new HeapTrimmer()::trim, 5, 5, TimeUnit.SECONDS);
    }

    private void trim() {
        if (usedBytes() > baselineBytes + MAX_GROWTH_BYTES) {
            System.gc();
            baselineBytes = usedBytes();
        }
        baselineBytes = Math.min(baselineBytes, usedBytes());
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
