package io.aion.ctl.command;

import java.time.Duration;

/** Sleeps between two polls. */
public final class PollDelay {

    private PollDelay() {}

    /**
     * Sleeps for the given time, but not past the deadline.
     *
     * @param deadlineNanos the deadline in terms of {@link System#nanoTime()}, or {@link Long#MAX_VALUE} for none
     * @return false if the deadline was reached or the thread was interrupted
     */
    public static boolean sleep(long deadlineNanos, Duration interval) {
        long remainingNanos = deadlineNanos == Long.MAX_VALUE ? Long.MAX_VALUE : deadlineNanos - System.nanoTime();
        if (remainingNanos <= 0) {
            return false;
        }
        try {
            Thread.sleep(Duration.ofNanos(Math.min(remainingNanos, interval.toNanos())));
            return remainingNanos > interval.toNanos();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
