package io.aion.replicator.query;

import io.aion.replicator.store.StoredKanban;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Determines the trace of a flow: the flow's own kanban, plus their ancestors and descendants in any other flow. */
final class TraceGraph {

    private final Map<String, StoredKanban> kanbanById = new HashMap<>();
    private final Map<String, List<String>> childIdsByParentId = new HashMap<>();

    void add(Iterable<StoredKanban> batch) {
        for (StoredKanban kanban : batch) {
            if (kanbanById.putIfAbsent(kanban.id(), kanban) == null) {
                kanban.parents()
                        .forEach(parent -> childIdsByParentId
                                .computeIfAbsent(parent, id -> new ArrayList<>())
                                .add(kanban.id()));
            }
        }
    }

    int size() {
        return kanbanById.size();
    }

    @Nullable
    StoredKanban get(String id) {
        return kanbanById.get(id);
    }

    /** Returns the kanban that have the given one as a parent. */
    List<StoredKanban> childrenOf(String id) {
        return childIdsByParentId.getOrDefault(id, List.of()).stream()
                .map(kanbanById::get)
                .toList();
    }

    /** Returns the IDs that the trace's kanban name as parents, but that are not in this graph yet. */
    Set<String> missingParentIds(String flow) {
        Set<String> missingIds = new HashSet<>();
        traceOf(flow).forEach(kanban -> missingIds.addAll(kanban.parents()));
        missingIds.removeAll(kanbanById.keySet());
        return missingIds;
    }

    /** Returns the trace from the kanban added so far, in chronological order. */
    List<StoredKanban> traceOf(String flow) {
        Set<String> flowMemberIds = new HashSet<>();
        kanbanById.values().stream()
                .filter(kanban -> kanban.flow().equals(flow))
                .forEach(kanban -> flowMemberIds.add(kanban.id()));
        Set<String> traceIds = new HashSet<>(flowMemberIds);
        addReachable(flowMemberIds, traceIds, id -> {
            StoredKanban kanban = kanbanById.get(id);
            return kanban == null ? List.of() : kanban.parents();
        });
        addReachable(flowMemberIds, traceIds, id -> childIdsByParentId.getOrDefault(id, List.of()));
        return kanbanById.values().stream()
                .filter(kanban -> traceIds.contains(kanban.id()))
                .sorted(Comparator.comparingLong(StoredKanban::at).thenComparing(StoredKanban::id))
                .toList();
    }

    private static void addReachable(
            Set<String> startIds, Set<String> result, Function<String, List<String>> neighbours) {
        Deque<String> stack = new ArrayDeque<>(startIds);
        Set<String> visited = new HashSet<>(startIds);
        while (!stack.isEmpty()) {
            for (String next : neighbours.apply(stack.pop())) {
                if (visited.add(next)) {
                    stack.push(next);
                    result.add(next);
                }
            }
        }
    }
}
