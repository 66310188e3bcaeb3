package io.aion.status.board;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/**
 * Counts the kanban that a microservice with {@code inMemory} has handled but that are missing from the log. Such
 * kanban bypass the log for speed, and their sender logs copies later, in batches. If the sender is killed first, the
 * copies are lost, although the kanban themselves were delivered.
 */
final class UnloggedCounter {

    private final int limit;
    private final long graceMicros;
    private final Map<String, Arrivals> services = new HashMap<>();
    private long count;

    private final class Arrivals {
        /** Kanban that have been logged but not handled yet. */
        final BoundedMap<String, Boolean> awaited = new BoundedMap<>(limit);
        /** Kanban that have been handled but not logged yet, with the time of handling. */
        final BoundedMap<String, Long> early = new BoundedMap<>(limit);
        /**
         * False while the microservice may be handling untracked kanban. Those were logged before tracking began, or
         * did not fit into {@code awaited}, and must not count as missing.
         */
        boolean complete;
    }

    UnloggedCounter(int limit, long graceMicros) {
        this.limit = limit;
        this.graceMicros = graceMicros;
    }

    /** Sets the microservices to track. */
    void watch(Set<String> inMemory) {
        services.keySet().retainAll(inMemory);
        inMemory.forEach(service -> services.computeIfAbsent(service, _ -> new Arrivals()));
    }

    /** Records that a kanban for this microservice appeared in the log. */
    void logged(String service, String id) {
        Arrivals arrivals = services.get(service);
        if (arrivals != null && arrivals.early.remove(id) == null) {
            arrivals.complete &= arrivals.awaited.size() < limit;
            arrivals.awaited.put(id, true);
        }
    }

    /** Records that the microservice handled a kanban. */
    void handled(String service, String id, long now) {
        Arrivals arrivals = services.get(service);
        if (arrivals == null) {
            return;
        }
        if (arrivals.awaited.remove(id) != null) {
            // A queue delivers in order, so assume that the older, untracked kanban have been handled.
            arrivals.complete = true;
        } else if (arrivals.complete) {
            arrivals.early.put(id, now);
        }
    }

    /** Returns the number of handled kanban that did not appear in the log within the grace period. */
    long count(long now) {
        for (Arrivals arrivals : services.values()) {
            Iterator<Long> handled = arrivals.early.values().iterator();
            while (handled.hasNext() && Math.abs(now - handled.next()) > graceMicros) {
                handled.remove();
                count++;
            }
        }
        return count;
    }
}
