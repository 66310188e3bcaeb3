package io.aion.store;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the heap near what the store needs. The serial collector grows it to its limit before it frees old pages of the cache, and that
 * limit must leave room for the largest sort.
 */
final class HeapTrimmer {

    /** In bytes; twice the young generation, so an idle store never collects. */
    private static final long GROWTH = 16 << 20;

    private long least = used();

    private HeapTrimmer() {}

    /** Runs until the process ends. */
    static void start() {
        Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("heap").factory())
                .scheduleWithFixedDelay(new HeapTrimmer()::trim, 5, 5, TimeUnit.SECONDS);
    }

    private void trim() {
        if (used() > least + GROWTH) {
            System.gc();
            least = used();
        }
        least = Math.min(least, used());
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
