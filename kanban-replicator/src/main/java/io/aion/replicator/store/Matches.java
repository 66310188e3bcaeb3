package io.aion.replicator.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Collects an answer in no order: each kanban once, up to a number and a size. */
final class Matches {

    private final int limit;
    private final long maxBytes;
    private final Map<String, StoredKanban> kanban = new LinkedHashMap<>();
    private long bytes;
    private boolean complete = true;

    Matches(int limit, long maxBytes) {
        this.limit = limit;
        this.maxBytes = maxBytes;
    }

    /** Returns false if it is beyond a limit. */
    private boolean add(StoredKanban next) {
        if (complete && !kanban.containsKey(next.id())) {
            bytes += next.storedSize();
            complete = kanban.size() < limit && (bytes <= maxBytes || kanban.isEmpty());
            if (complete) {
                kanban.put(next.id(), next);
            }
        }
        return complete;
    }

    /** Adds the wanted ones, and returns false if they are beyond a limit. */
    boolean addAll(List<RawKanban> some, Predicate<RawKanban> wanted) {
        return some.stream().filter(wanted).allMatch(one -> add(StoredKanban.of(one.document())));
    }

    boolean has(String id) {
        return kanban.containsKey(id);
    }

    /** Whether it has all that was offered. */
    boolean complete() {
        return complete;
    }

    Found found() {
        return new Found(List.copyOf(kanban.values()), complete);
    }
}
