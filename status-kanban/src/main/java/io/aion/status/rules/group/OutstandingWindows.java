package io.aion.status.rules.group;

import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks which results of a rule the downstream rules may still have to wait for. The rule aggregates its input over
 * time windows, and sends a result when a window closes. A window is outstanding while it is open, and for one more
 * second while its result travels.
 *
 * <p>A window is identified by its end in epoch milliseconds, whereas {@code now} is in milliseconds on the monotonic
 * clock {@link Uptime}. Thread-safe.
 */
final class OutstandingWindows {

    /** The time allowed for a sent result to appear in the next queue. */
    private static final long TRANSIT_MILLIS = 1_000;

    /** Maps each window's end time to the {@link Uptime} until which it counts as outstanding. */
    private final NavigableMap<Long, Long> deadlines = new TreeMap<>();

    /**
     * Replaces the set of open windows. The other windows count as closed, so the caller must already have queued their
     * results for sending.
     */
    synchronized void update(Set<Long> openWindowEnds, long now) {
        deadlines.replaceAll((_, deadline) -> Math.min(deadline, now + TRANSIT_MILLIS));
        deadlines.values().removeIf(deadline -> deadline <= now);
        add(openWindowEnds);
    }

    /** Adds open windows without closing any others. */
    synchronized void add(Set<Long> openWindowEnds) {
        openWindowEnds.forEach(end -> deadlines.put(end, Long.MAX_VALUE));
    }

    /** Returns whether an outstanding window ends in this range, including both bounds. */
    synchronized boolean hasWindowBetween(long from, long until, long now) {
        return from <= until
                && deadlines.subMap(from, true, until, true).values().stream().anyMatch(deadline -> deadline > now);
    }
}
