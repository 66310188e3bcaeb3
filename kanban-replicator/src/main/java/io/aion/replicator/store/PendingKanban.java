package io.aion.replicator.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Buffers the newest kanban until they are written to the database in batches, the {@link Bucket}s. Meanwhile, their
 * only durable copy is in the RabbitMQ stream. Not thread-safe.
 */
final class PendingKanban {

    /** The maximum number of buffered kanban. A full buffer fills four buckets, which share one database commit. */
    private static final int CAPACITY = 4 * Bucket.MAX_KANBAN;

    private final Map<String, RawKanban> kanbanById = new LinkedHashMap<>();
    /** The kanban added since the last {@link #dropDuplicates}. */
    private final List<RawKanban> uncheckedKanban = new ArrayList<>();

    private long bytes;

    void add(RawKanban kanban) {
        if (kanbanById.putIfAbsent(kanban.id(), kanban) == null) {
            uncheckedKanban.add(kanban);
            bytes += kanban.sizeBytes();
        }
    }

    /**
     * Drops buffered kanban that are already stored. This requires a query, so it is deferred until a search.
     *
     * @param findStoredIds a function that takes kanban, and returns the IDs of those that are already in a bucket
     */
    void dropDuplicates(Function<List<RawKanban>, Set<String>> findStoredIds) {
        kanbanById.keySet().removeAll(findStoredIds.apply(uncheckedKanban));
        uncheckedKanban.clear();
    }

    /** Returns a copy of the buffer in stream order. */
    List<RawKanban> snapshot() {
        return List.copyOf(kanbanById.values());
    }

    boolean isFull() {
        return kanbanById.size() >= CAPACITY || bytes >= Bucket.MAX_BYTES;
    }

    void clear() {
        kanbanById.clear();
        uncheckedKanban.clear();
        bytes = 0;
    }
}
