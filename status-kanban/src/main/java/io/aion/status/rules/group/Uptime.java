package io.aion.status.rules.group;

import java.util.concurrent.TimeUnit;

/** A clock for lengths of time, which only goes forward. */
final class Uptime {

    private static final long START = System.nanoTime();

    private Uptime() {}

    /** Never negative, so 0 and {@link Long#MAX_VALUE} can stand for "at once" and "never". */
    static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - START);
    }
}
