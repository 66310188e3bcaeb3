package io.aion.status.rules.group;

import java.util.concurrent.TimeUnit;

/** A monotonic clock for measuring durations. */
final class Uptime {

    private static final long START_NANOS = System.nanoTime();

    private Uptime() {}

    /**
     * Returns the milliseconds since this class was loaded. The value is never negative, so callers can use 0 for
     * "immediately" and {@link Long#MAX_VALUE} for "never".
     */
    static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - START_NANOS);
    }
}
