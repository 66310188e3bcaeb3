package io.aion.threads;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits with a time limit for a condition that a monitor guards. */
public final class Monitors {

    private Monitors() {}

    /**
     * Waits up to the timeout until the condition holds, and returns whether it does. The caller must hold the monitor.
     */
    public static boolean await(Object monitor, Duration timeout, BooleanSupplier condition)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            long remainingNanos = deadline - System.nanoTime();
            if (remainingNanos <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(monitor, remainingNanos);
        }
        return true;
    }
}
