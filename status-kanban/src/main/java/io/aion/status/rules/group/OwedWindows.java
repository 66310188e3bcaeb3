package io.aion.status.rules.group;

import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The ends of one rule's windows that the next rules may not have yet. For any thread; times are milliseconds. */
final class OwedWindows {

    /** For a window that was sent to show in the next queue. */
    private static final long IN_TRANSIT = 1_000;

    /** By its end, the {@link Uptime} until which a window is owed. */
    private final NavigableMap<Long, Long> owed = new TreeMap<>();

    /** Call it when all other windows have been given to the outbox. */
    synchronized void update(Set<Long> open, long now) {
        owed.replaceAll((_, until) -> Math.min(until, now + IN_TRANSIT));
        owed.values().removeIf(until -> until <= now);
        add(open);
    }

    synchronized void add(Set<Long> open) {
        open.forEach(end -> owed.put(end, Long.MAX_VALUE));
    }

    synchronized boolean has(long from, long until, long now) {
        return from <= until
                && owed.subMap(from, true, until, true).values().stream().anyMatch(time -> time > now);
    }
}
