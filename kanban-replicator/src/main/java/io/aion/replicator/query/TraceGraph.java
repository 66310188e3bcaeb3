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

    private final Map<String, StoredKanban> byId = new HashMap<>();
    private final Map<String, List<String>> children = new HashMap<>();

    void add(Iterable<StoredKanban> kanban) {
        for (StoredKanban one : kanban) {
            if (byId.putIfAbsent(one.id(), one) == null) {
                one.parents()
                        .forEach(parent -> children.computeIfAbsent(parent, id -> new ArrayList<>())
                                .add(one.id()));
            }
        }
    }

    int size() {
        return byId.size();
    }

    @Nullable
    StoredKanban get(String id) {
        return byId.get(id);
    }

    /** Returns the kanban that have the given one as a parent. */
    List<StoredKanban> childrenOf(String id) {
        return children.getOrDefault(id, List.of()).stream().map(byId::get).toList();
    }

    /** Returns the IDs that the trace's kanban name as parents, but that are not in this graph yet. */
    Set<String> unknownParents(String flow) {
        Set<String> unknown = new HashSet<>();
        traceOf(flow).forEach(kanban -> unknown.addAll(kanban.parents()));
        unknown.removeAll(byId.keySet());
        return unknown;
    }

    /** Returns the trace from the kanban added so far, in chronological order. */
    List<StoredKanban> traceOf(String flow) {
        Set<String> own = new HashSet<>();
        byId.values().stream().filter(kanban -> kanban.flow().equals(flow)).forEach(kanban -> own.add(kanban.id()));
        Set<String> all = new HashSet<>(own);
        addReachable(own, all, id -> {
            StoredKanban kanban = byId.get(id);
            return kanban == null ? List.of() : kanban.parents();
        });
        addReachable(own, all, id -> children.getOrDefault(id, List.of()));
        return byId.values().stream()
                .filter(kanban -> all.contains(kanban.id()))
                .sorted(Comparator.comparingLong(StoredKanban::at).thenComparing(StoredKanban::id))
                .toList();
    }

    private static void addReachable(Set<String> from, Set<String> into, Function<String, List<String>> neighbours) {
        Deque<String> open = new ArrayDeque<>(from);
        Set<String> seen = new HashSet<>(from);
        while (!open.isEmpty()) {
            for (String next : neighbours.apply(open.pop())) {
                if (seen.add(next)) {
                    open.push(next);
                    into.add(next);
                }
            }
        }
    }
}
