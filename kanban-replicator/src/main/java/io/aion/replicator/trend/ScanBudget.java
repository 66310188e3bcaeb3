package io.aion.replicator.trend;

import java.time.Duration;

/** Limits the duration of one scan of the log. */
final class ScanBudget {

    /** The maximum duration of any scan. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(4);

    /**
     * The duration after which a paged query returns its page. It is short, so that several users take turns and an
     * abandoned query ends soon.
     */
    private static final Duration TIME_SLICE = Duration.ofMillis(500);

    private final long startNanos = System.nanoTime();

    boolean hasTimeLeft() {
        return System.nanoTime() - startNanos < TIME_LIMIT.toNanos();
    }

    boolean isSliceOver() {
        return System.nanoTime() - startNanos > TIME_SLICE.toNanos();
    }
}
