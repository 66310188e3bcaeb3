package io.aion.ctl.main;

import java.time.Duration;

/**
 * Keeps the memory of a long command near what it needs. The serial collector grows the old generation up to the heap's limit, a
 * quarter of the machine's memory, before it first collects there. A lower limit would refuse a trial of large kanban.
 */
final class HeapWatch {

    private static final Duration PAUSE = Duration.ofMillis(500);

    private HeapWatch() {}

    /** Returns at once. The thread ends with the process. */
    static void start() {
        Thread.ofPlatform().daemon().name("heap-watch").start(HeapWatch::run);
    }

    private static void run() {
        // The first heap includes the young generation, which is collected anyway.
        long slack = Runtime.getRuntime().totalMemory();
        long needed = 0;
        try {
            while (true) {
                Thread.sleep(PAUSE);
                if (used() > slack + needed * 3 / 2) {
                    System.gc();
                    needed = used();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
