package io.aion.status.board;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/**
 * Counts kanban that a microservice with {@code inMemory} has handled, and that the log does not have. A source that is killed
 * takes its last batch of log entries along. Those kanban are not lost.
 */
final class Unlogged {

    private final int limit;
    private final long graceMicros;
    private final Map<String, Arrivals> services = new HashMap<>();
    private long count;

    private final class Arrivals {
        /** Logged, and not handled yet. */
        final Recent<String, Boolean> awaited = new Recent<>(limit);
        /** Handled at that time, and not logged yet. */
        final Recent<String, Long> early = new Recent<>(limit);
        /** False while the microservice may handle kanban from before the board's start, or beyond its limit. */
        boolean knowsAll;
    }

    Unlogged(int limit, long graceMicros) {
        this.limit = limit;
        this.graceMicros = graceMicros;
    }

    /** Counts for these microservices from now on. */
    void watch(Set<String> inMemory) {
        services.keySet().retainAll(inMemory);
        inMemory.forEach(service -> services.computeIfAbsent(service, _ -> new Arrivals()));
    }

    /** The log has a kanban for this microservice. */
    void logged(String service, String id) {
        Arrivals arrivals = services.get(service);
        if (arrivals != null && arrivals.early.remove(id) == null) {
            arrivals.knowsAll &= arrivals.awaited.size() < limit;
            arrivals.awaited.put(id, true);
        }
    }

    /** The microservice has handled a kanban. */
    void handled(String service, String id, long now) {
        Arrivals arrivals = services.get(service);
        if (arrivals == null) {
            return;
        }
        if (arrivals.awaited.remove(id) != null) {
            arrivals.knowsAll = true;
        } else if (arrivals.knowsAll) {
            arrivals.early.put(id, now);
        }
    }

    /** How many were handled longer ago than the grace, and never logged. */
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
