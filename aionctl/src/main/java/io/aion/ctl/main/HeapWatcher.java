package io.aion.ctl.main;

import java.time.Duration;

/**
 * Triggers garbage collections to limit the memory of a long-running command. The serial collector would let the old
 * generation grow to the heap limit, which is a quarter of the machine's memory. A lower limit would break dry runs
 * with large kanban.
 */
final class HeapWatcher {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    private HeapWatcher() {}

    /** Starts watching on a daemon thread. */
    static void start() {
        Thread.ofPlatform().daemon().name("heap-watch").start(HeapWatcher::run);
    }

    private static void run() {
        // Tolerate garbage up to the initial heap size. That size covers the young generation, which is collected
        // anyway.
        long allowanceBytes = Runtime.getRuntime().totalMemory();
        long liveBytes = 0;
        try {
            while (true) {
                Thread.sleep(CHECK_INTERVAL);
                // Collect once the heap exceeds that allowance plus 150 % of what survived the last collection.
                if (usedBytes() > allowanceBytes + liveBytes * 3 / 2) {
                    System.gc();
                    liveBytes = usedBytes();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
