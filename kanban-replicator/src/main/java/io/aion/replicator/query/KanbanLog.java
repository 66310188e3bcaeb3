package io.aion.replicator.query;

import io.aion.messaging.message.Micros;
import io.aion.replicator.store.KanbanResult;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.PageCursor;
import io.aion.replicator.store.Selection;
import io.aion.replicator.store.StoredKanban;
import io.aion.time.SteadyClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/**
 * Executes queries on the kanban log, the stored history of all kanban (messages).
 *
 * <p>A kanban's <em>parents</em> are the inputs from which a microservice produced it. A <em>flow</em> is a first
 * kanban and its descendants. A kanban with several parents can join flows. A <em>trace</em> is the graph of a flow and
 * the flows joined with it, and each kanban in it is a <em>hop</em>.
 */
public final class KanbanLog {

    /** The maximum number of kanban in a trace. The limit keeps a trace readable, even if its flow loops. */
    static final int MAX_HOPS = 1_000;

    /** How many times a trace follows links into further flows. */
    private static final int MAX_ROUNDS = 16;
    /** The page size of an unindexed search, which checks its time limit between pages. */
    private static final int PAGE_SIZE = 500;
    /**
     * The time limit of one search. It is short, because a user is waiting and other services need the CPU. The request
     * for the next page continues the search.
     */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(2);
    /**
     * The total size of matches after which a search returns. It is checked after each page, so a result can be twice
     * as large.
     */
    private static final long MAX_BYTES = 8 << 20;

    private static final long NEAR_MICROS = Duration.ofMinutes(1).toNanos() / 1_000;

    private final KanbanStore store;
    private final Clock clock;
    private final SteadyClock steady;

    public KanbanLog(KanbanStore store, Clock clock) {
        this(store, clock, new SteadyClock(clock));
    }

    KanbanLog(KanbanStore store, Clock clock, SteadyClock steady) {
        this.store = store;
        this.clock = clock;
        this.steady = steady;
    }

    /**
     * Returns one page of results for a request's parameters. Conditions on text and connection key have no index, so
     * they need a scan of the log.
     */
    KanbanView.Page find(Map<String, List<String>> parameters) {
        KanbanQuery query = KanbanQuery.of(parameters, clock.instant());
        return query.match().isEmpty() ? page(query) : search(query);
    }

    private KanbanView.Page page(KanbanQuery query) {
        KanbanResult found = store.find(query.selection(), query.begin(), query.limit());
        return page(
                found.kanban(),
                found.complete() ? null : PageCursor.of(found.kanban().getLast()));
    }

    private KanbanView.Page page(List<StoredKanban> kanban, @Nullable PageCursor end) {
        return KanbanView.Page.of(
                kanban, end, store.oldestTime().map(Micros::of).orElse(0L));
    }

    /** Scans the log backwards until there are enough matches or the time is up. */
    private KanbanView.Page search(KanbanQuery query) {
        Match.Search match = query.match().new Search();
        Instant deadline = steady.now().plus(TIME_LIMIT);
        List<StoredKanban> matches = new ArrayList<>();
        PageCursor end = query.begin();
        long bytes = 0;
        while (true) {
            KanbanResult batch = store.find(query.selection(), end, PAGE_SIZE);
            for (StoredKanban kanban : batch.kanban()) {
                if (match.matches(kanban)) {
                    if (matches.size() == query.limit()) {
                        return page(matches, end);
                    }
                    matches.add(kanban);
                    bytes += kanban.size();
                }
                end = PageCursor.of(kanban);
            }
            if (batch.complete()) {
                return page(matches, null);
            }
            if (bytes > MAX_BYTES || !steady.now().isBefore(deadline)) {
                return page(matches, end);
            }
        }
    }

    /** Scans the log backwards until all kanban waiting for a microservice are found or the time is up. */
    WaitingSearch.WaitingKanban waiting(String service, Map<String, List<String>> parameters) {
        WaitingQuery query = WaitingQuery.of(service, parameters, clock.instant());
        WaitingSearch search = new WaitingSearch(query);
        Instant deadline = steady.now().plus(TIME_LIMIT);
        PageCursor end = PageCursor.NEWEST;
        KanbanResult batch;
        do {
            batch = store.find(query.selection(), end, PAGE_SIZE);
            for (StoredKanban kanban : batch.kanban()) {
                search.add(kanban);
                end = PageCursor.of(kanban);
            }
        } while (!search.isDone() && !batch.complete() && steady.now().isBefore(deadline));
        return search.result(batch.complete(), id -> get(id, ""));
    }

    /**
     * Returns one kanban, if it is stored.
     *
     * @param flow its flow, which speeds up the search, or empty if unknown
     */
    Optional<StoredKanban> get(String id, String flow) {
        return store.byId(List.of(id), Selection.ALL.ofFlow(flow)).kanban().stream()
                .findFirst();
    }

    /**
     * Returns the trace of a flow, including the flows that are joined with it, up to {@link #MAX_HOPS}.
     *
     * @return the trace, or empty if no kanban of the flow is stored
     * @throws DataAccessException if the store is unreachable
     */
    public Optional<Trace> trace(String flow) {
        TraceGraph graph = new TraceGraph();
        Set<String> read = new HashSet<>();
        Set<String> triedParents = new HashSet<>();
        Set<String> wanted = Set.of(flow);
        Set<String> triedIds = new HashSet<>();
        boolean complete = true;
        // Each round loads some flows, and then finds the joined flows that are not loaded yet.
        for (int round = 0; round < MAX_ROUNDS && !wanted.isEmpty(); round++) {
            KanbanResult found = store.ofFlows(wanted, MAX_HOPS - Math.min(MAX_HOPS - 1, graph.size()));
            complete &= found.complete();
            graph.add(found.kanban());
            read.addAll(wanted);
            if (graph.size() == 0) {
                return Optional.empty();
            }
            wanted = new HashSet<>();
            for (StoredKanban linked : neighbours(graph, flow, triedParents, triedIds)) {
                if (!read.contains(linked.flow())) {
                    wanted.add(linked.flow());
                }
            }
        }
        return Optional.of(Trace.of(flow, graph, complete && wanted.isEmpty()));
    }

    /**
     * Returns the parents and children of the trace's kanban that are in other flows. The two sets collect the IDs that
     * have been searched, so that later calls skip them.
     */
    private List<StoredKanban> neighbours(
            TraceGraph graph, String flow, Set<String> triedParents, Set<String> triedIds) {
        Set<String> parents = graph.unknownParents(flow);
        parents.removeAll(triedParents);
        triedParents.addAll(parents);
        Set<String> ids = new HashSet<>();
        graph.traceOf(flow).forEach(kanban -> ids.add(kanban.id()));
        ids.removeAll(triedIds);
        triedIds.addAll(ids);
        List<StoredKanban> neighbours = new ArrayList<>();
        if (!parents.isEmpty()) {
            neighbours.addAll(store.byId(parents, parentRange(graph.traceOf(flow), parents))
                    .kanban());
        }
        if (!ids.isEmpty()) {
            neighbours.addAll(store.linkedTo(ids, MAX_HOPS).kanban());
        }
        return neighbours;
    }

    /**
     * Returns the part of the log to search for missing parents. A kanban's second and later parents may be anywhere in
     * the log. Its first parent is normally in the same flow. If a first parent is missing, it was usually deleted or
     * is on another device. To keep such traces fast, first parents are searched only within a minute of the trace's
     * start.
     */
    private static Selection parentRange(List<StoredKanban> trace, Set<String> missing) {
        if (trace.stream().flatMap(kanban -> kanban.parents().stream().skip(1)).anyMatch(missing::contains)) {
            return Selection.ALL;
        }
        long first = trace.stream().mapToLong(StoredKanban::at).min().orElse(0);
        return Selection.ALL.since(first - NEAR_MICROS).before(first + NEAR_MICROS);
    }
}
