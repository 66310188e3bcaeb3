package io.aion.replicator.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Collects an unordered search result without duplicates, up to a maximum count and total size. */
final class MatchCollector {

    private final int limit;
    private final long maxBytes;
    private final Map<String, StoredKanban> matchesById = new LinkedHashMap<>();
    private long bytes;
    private boolean isComplete = true;

    MatchCollector(int limit, long maxBytes) {
        this.limit = limit;
        this.maxBytes = maxBytes;
    }

    /** Adds a kanban. Returns {@code false} if a limit has been exceeded. */
    private boolean add(StoredKanban kanban) {
        if (isComplete && !matchesById.containsKey(kanban.id())) {
            bytes += kanban.storedSize();
            // The first kanban is accepted even if it exceeds the size limit.
            isComplete = matchesById.size() < limit && (bytes <= maxBytes || matchesById.isEmpty());
            if (isComplete) {
                matchesById.put(kanban.id(), kanban);
            }
        }
        return isComplete;
    }

    /** Adds the kanban that match the predicate. Returns {@code false} if they exceed a limit. */
    boolean addAll(List<RawKanban> batch, Predicate<RawKanban> filter) {
        return batch.stream().filter(filter).allMatch(kanban -> add(StoredKanban.of(kanban)));
    }

    boolean contains(String id) {
        return matchesById.containsKey(id);
    }

    /** Returns whether no kanban has been rejected because of a limit. */
    boolean isComplete() {
        return isComplete;
    }

    KanbanResult result() {
        return new KanbanResult(List.copyOf(matchesById.values()), isComplete);
    }
}
