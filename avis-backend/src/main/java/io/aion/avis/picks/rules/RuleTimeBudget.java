package io.aion.avis.picks.rules;

import java.util.function.LongSupplier;

/**
 * Limits the rules that pick important log lines to a fifth of a CPU core in total. RE2/J matches in linear time, but
 * many rules on many lines could still delay log processing.
 */
public final class RuleTimeBudget {

    private static final long WINDOW_NANOS = 1_000_000_000;
    private static final long BUDGET_NANOS = WINDOW_NANOS / 5;
    /**
     * The maximum time that is charged for one line. A longer time means that the machine stalled, and a stall must not
     * cause other lines to be skipped.
     */
    private static final long MAX_CHARGE_NANOS = BUDGET_NANOS / 10;

    private final LongSupplier nanoClock;
    private long windowStartNanos;
    private long usedNanos;
    private long skippedLines;

    /** Creates a budget that uses the monotonic clock {@code nanoClock}. */
    public RuleTimeBudget(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.windowStartNanos = nanoClock.getAsLong();
    }

    /** Returns the monotonic time in nanoseconds. */
    long nanoTime() {
        return nanoClock.getAsLong();
    }

    /** Returns whether the budget allows another line. If not, counts the line as skipped. */
    boolean tryAcquire(long nowNanos) {
        if (nowNanos - windowStartNanos >= WINDOW_NANOS) {
            windowStartNanos = nowNanos;
            usedNanos = 0;
        }
        if (usedNanos >= BUDGET_NANOS) {
            skippedLines++;
            return false;
        }
        return true;
    }

    /** Charges the time that one line took, up to {@link #MAX_CHARGE_NANOS}. */
    void charge(long elapsedNanos) {
        usedNanos += Math.min(elapsedNanos, MAX_CHARGE_NANOS);
    }

    /** Returns the number of lines that were skipped because the budget was exhausted. */
    public long skippedLines() {
        return skippedLines;
    }
}
