package io.aion.replicator.query;

import io.aion.messaging.message.Micros;
import io.aion.replicator.store.KanbanResult;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.LogSelection;
import io.aion.replicator.store.PageCursor;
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
     * The total size of matches after which a search returns. It is checked after each page, and a page can by default
     * be just as large, so a result can reach twice this size.
     */
    private static final long MAX_BYTES = 8 << 20;

    /** How far before and after a trace's start {@link #parentRange} searches for first parents. */
    private static final long PARENT_SEARCH_MARGIN_MICROS =
            Duration.ofMinutes(1).toNanos() / 1_000;

    private final KanbanStore store;
    private final Clock clock;
    private final SteadyClock monotonicClock;

    public KanbanLog(KanbanStore store, Clock clock) {
        this(store, clock, new SteadyClock(clock));
    }

    KanbanLog(KanbanStore store, Clock clock, SteadyClock monotonicClock) {
        this.store = store;
        this.clock = clock;
        this.monotonicClock = monotonicClock;
    }

    /**
     * Returns one page of results for a request's parameters. Conditions on text and connection key have no index, so
     * they need a scan of the log.
     */
    KanbanView.Page find(Map<String, List<String>> parameters) {
        KanbanQuery query = KanbanQuery.of(parameters, clock.instant());
        return query.filter().isEmpty() ? findPage(query) : scan(query);
    }

    private KanbanView.Page findPage(KanbanQuery query) {
        KanbanResult result = store.find(query.selection(), query.cursor(), query.limit());
        return toPage(
                result.kanban(),
                result.isComplete() ? null : PageCursor.of(result.kanban().getLast()));
    }

    private KanbanView.Page toPage(List<StoredKanban> kanban, @Nullable PageCursor nextCursor) {
        return KanbanView.Page.of(
                kanban, nextCursor, store.oldestTime().map(Micros::of).orElse(0L));
    }

    /** Scans the log backwards until there are enough matches or the time is up. */
    private KanbanView.Page scan(KanbanQuery query) {
        KanbanFilter.CompiledFilter filter = query.filter().new CompiledFilter();
        Instant deadline = monotonicClock.now().plus(TIME_LIMIT);
        List<StoredKanban> matches = new ArrayList<>();
        PageCursor cursor = query.cursor();
        long bytes = 0;
        while (true) {
            KanbanResult batch = store.find(query.selection(), cursor, PAGE_SIZE);
            for (StoredKanban kanban : batch.kanban()) {
                if (filter.matches(kanban)) {
                    if (matches.size() == query.limit()) {
                        return toPage(matches, cursor);
                    }
                    matches.add(kanban);
                    bytes += kanban.size();
                }
                cursor = PageCursor.of(kanban);
            }
            if (batch.isComplete()) {
                return toPage(matches, null);
            }
            if (bytes > MAX_BYTES || !monotonicClock.now().isBefore(deadline)) {
                return toPage(matches, cursor);
            }
        }
    }

    /** Scans the log backwards until all kanban waiting for a microservice are found or the time is up. */
    WaitingSearch.WaitingKanban findWaiting(String service, Map<String, List<String>> parameters) {
        WaitingQuery query = WaitingQuery.of(service, parameters, clock.instant());
        WaitingSearch search = new WaitingSearch(query);
        Instant deadline = monotonicClock.now().plus(TIME_LIMIT);
        PageCursor cursor = PageCursor.NEWEST;
        KanbanResult batch;
        do {
            batch = store.find(query.selection(), cursor, PAGE_SIZE);
            for (StoredKanban kanban : batch.kanban()) {
                search.add(kanban);
                cursor = PageCursor.of(kanban);
            }
        } while (!search.isDone() && !batch.isComplete() && monotonicClock.now().isBefore(deadline));
        return search.result(batch.isComplete(), id -> get(id, ""));
    }

    /**
     * Returns one kanban, if it is stored.
     *
     * @param flow its flow, which speeds up the search, or empty if unknown
     */
    Optional<StoredKanban> get(String id, String flow) {
        return store.findByIds(List.of(id), LogSelection.ALL.ofFlow(flow)).kanban().stream()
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
        Set<String> loadedFlows = new HashSet<>();
        Set<String> searchedParentIds = new HashSet<>();
        Set<String> flowsToLoad = Set.of(flow);
        Set<String> linkSearchedIds = new HashSet<>();
        boolean isComplete = true;
        // Each round loads some flows, and then finds the joined flows that are not loaded yet.
        for (int round = 0; round < MAX_ROUNDS && !flowsToLoad.isEmpty(); round++) {
            KanbanResult found = store.findByFlows(flowsToLoad, MAX_HOPS - Math.min(MAX_HOPS - 1, graph.size()));
            isComplete &= found.isComplete();
            graph.add(found.kanban());
            loadedFlows.addAll(flowsToLoad);
            if (graph.size() == 0) {
                return Optional.empty();
            }
            flowsToLoad = new HashSet<>();
            for (StoredKanban neighbour : findNeighbours(graph, flow, searchedParentIds, linkSearchedIds)) {
                if (!loadedFlows.contains(neighbour.flow())) {
                    flowsToLoad.add(neighbour.flow());
                }
            }
        }
        return Optional.of(Trace.of(flow, graph, isComplete && flowsToLoad.isEmpty()));
    }

    /**
     * Returns the kanban that may connect the trace to other flows: parents that are not loaded yet, and children that
     * have a kanban of the trace as a second or later parent.
     *
     * @param searchedParentIds the parents that earlier calls have searched for; this call adds to the set
     * @param linkSearchedIds the kanban whose children earlier calls have searched for; this call adds to the set
     */
    private List<StoredKanban> findNeighbours(
            TraceGraph graph, String flow, Set<String> searchedParentIds, Set<String> linkSearchedIds) {
        Set<String> parentIds = graph.missingParentIds(flow);
        parentIds.removeAll(searchedParentIds);
        searchedParentIds.addAll(parentIds);
        Set<String> ids = new HashSet<>();
        graph.traceOf(flow).forEach(kanban -> ids.add(kanban.id()));
        ids.removeAll(linkSearchedIds);
        linkSearchedIds.addAll(ids);
        List<StoredKanban> neighbours = new ArrayList<>();
        if (!parentIds.isEmpty()) {
            neighbours.addAll(store.findByIds(parentIds, parentRange(graph.traceOf(flow), parentIds))
                    .kanban());
        }
        if (!ids.isEmpty()) {
            neighbours.addAll(store.findLinkedTo(ids, MAX_HOPS).kanban());
        }
        return neighbours;
    }

    /**
     * Returns the part of the log to search for missing parents. A kanban's second and later parents may be anywhere in
     * the log. Its first parent is normally in the same flow. If a first parent is missing, it was usually deleted or
     * is on another device. To keep such traces fast, the search is limited to a minute before and after the trace's
     * start if only first parents are missing.
     */
    private static LogSelection parentRange(List<StoredKanban> trace, Set<String> missingIds) {
        if (trace.stream().flatMap(kanban -> kanban.parents().stream().skip(1)).anyMatch(missingIds::contains)) {
            return LogSelection.ALL;
        }
        long startMicros = trace.stream().mapToLong(StoredKanban::at).min().orElse(0);
        return LogSelection.ALL
                .since(startMicros - PARENT_SEARCH_MARGIN_MICROS)
                .before(startMicros + PARENT_SEARCH_MARGIN_MICROS);
    }
}
