package io.aion.avis.picks.rules;

import java.util.function.LongSupplier;

/**
 * Limits the rules that pick important log lines to a fifth of a CPU core in total. RE2/J matches in linear time, but
 * many rules on many lines could still delay log processing.
 */
public final class RuleTimeBudget {

    private static final long SECOND = 1_000_000_000;
    private static final long BUDGET = SECOND / 5;
    /**
     * The maximum time that is charged for one line. A longer time means that the machine stalled, and a stall must not
     * cause other lines to be skipped.
     */
    private static final long MAX_PER_LINE = BUDGET / 10;

    private final LongSupplier nanos;
    private long windowStart;
    private long used;
    private long skipped;

    /** Creates a budget that uses the monotonic clock {@code nanos}. */
    public RuleTimeBudget(LongSupplier nanos) {
        this.nanos = nanos;
        this.windowStart = nanos.getAsLong();
    }

    /** Returns the monotonic time in nanoseconds. */
    long now() {
        return nanos.getAsLong();
    }

    /** Returns whether the budget allows another line. If not, counts the line as skipped. */
    boolean allows(long now) {
        if (now - windowStart >= SECOND) {
            windowStart = now;
            used = 0;
        }
        if (used >= BUDGET) {
            skipped++;
            return false;
        }
        return true;
    }

    /** Charges the time that one line took, up to {@link #MAX_PER_LINE}. */
    void charge(long time) {
        used += Math.min(time, MAX_PER_LINE);
    }

    /** Returns the number of lines that were skipped because the budget was exhausted. */
    public long skipped() {
        return skipped;
    }
}
