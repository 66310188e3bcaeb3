package io.aion.replicator.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Collects an unordered search result without duplicates, up to a maximum count and total size. */
final class MatchCollector {

    private final int limit;
    private final long maxBytes;
    private final Map<String, StoredKanban> kanban = new LinkedHashMap<>();
    private long bytes;
    private boolean complete = true;

    MatchCollector(int limit, long maxBytes) {
        this.limit = limit;
        this.maxBytes = maxBytes;
    }

    /** Adds a kanban. Returns {@code false} if a limit has been exceeded. */
    private boolean add(StoredKanban next) {
        if (complete && !kanban.containsKey(next.id())) {
            bytes += next.storedSize();
            // The first kanban is accepted even if it exceeds the size limit.
            complete = kanban.size() < limit && (bytes <= maxBytes || kanban.isEmpty());
            if (complete) {
                kanban.put(next.id(), next);
            }
        }
        return complete;
    }

    /** Adds the kanban that match the predicate. Returns {@code false} if they exceed a limit. */
    boolean addAll(List<RawKanban> batch, Predicate<RawKanban> wanted) {
        return batch.stream().filter(wanted).allMatch(one -> add(StoredKanban.of(one)));
    }

    boolean has(String id) {
        return kanban.containsKey(id);
    }

    /** Returns whether no kanban has been rejected because of a limit. */
    boolean complete() {
        return complete;
    }

    KanbanResult result() {
        return new KanbanResult(List.copyOf(kanban.values()), complete);
    }
}
