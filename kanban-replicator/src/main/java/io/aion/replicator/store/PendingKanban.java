package io.aion.replicator.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The newest kanban, which are only in RabbitMQ's stream and here until they go into buckets. Not thread-safe. */
final class PendingKanban {

    /** Four buckets share one commit of the store. */
    private static final int FULL = 4 * Bucket.MOST_KANBAN;

    private final Map<String, RawKanban> byId = new LinkedHashMap<>();
    private final List<RawKanban> unchecked = new ArrayList<>();
    private long bytes;

    void add(RawKanban kanban) {
        if (byId.putIfAbsent(kanban.id(), kanban) == null) {
            unchecked.add(kanban);
            bytes += kanban.size();
        }
    }

    /**
     * Drops the kanban that came a second time. It takes a query, so it is left until somebody searches.
     *
     * @param stored gives the ids of those that a bucket has
     */
    void dropRepeated(Function<List<RawKanban>, Set<String>> stored) {
        byId.keySet().removeAll(stored.apply(unchecked));
        unchecked.clear();
    }

    /** A copy, in the order of the stream. */
    List<RawKanban> all() {
        return List.copyOf(byId.values());
    }

    boolean isFull() {
        return byId.size() >= FULL || bytes >= Bucket.MOST_BYTES;
    }

    void clear() {
        byId.clear();
        unchecked.clear();
        bytes = 0;
    }
}
