package io.aion.replicator.query;

import io.aion.messaging.message.Micros;
import io.aion.replicator.store.Found;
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

/** Answers to the questions about the log. */
public final class KanbanLog {

    /** A trace is for a person to read; a flow that goes round in circles must end somewhere. */
    static final int MOST_HOPS = 1_000;

    private static final int MOST_ROUNDS = 16;
    /** A search without an index reads so many at a time, and looks at the clock in between. */
    private static final int PIECE = 500;
    /** Somebody waits for it, and other services need the processor. What is older is on the next page. */
    private static final Duration LONGEST_SEARCH = Duration.ofSeconds(2);
    /** Bytes of kanban after which a search answers; the last piece may double them. */
    private static final long LARGE = 8 << 20;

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

    KanbanView.Page find(Map<String, List<String>> parameters) {
        KanbanQuery query = KanbanQuery.of(parameters, clock.instant());
        return query.match().any() ? page(query) : search(query);
    }

    private KanbanView.Page page(KanbanQuery query) {
        Found found = store.find(query.selection(), query.begin(), query.limit());
        return page(
                found.kanban(),
                found.complete() ? null : PageCursor.of(found.kanban().getLast()));
    }

    private KanbanView.Page page(List<StoredKanban> kanban, @Nullable PageCursor end) {
        return KanbanView.Page.of(kanban, end, store.begin().map(Micros::of).orElse(0L));
    }

    /** Reads back through the log until there are enough, or the time is over. */
    private KanbanView.Page search(KanbanQuery query) {
        Match.Search match = query.match().new Search();
        Instant deadline = steady.now().plus(LONGEST_SEARCH);
        List<StoredKanban> fitting = new ArrayList<>();
        PageCursor end = query.begin();
        long bytes = 0;
        while (true) {
            Found piece = store.find(query.selection(), end, PIECE);
            for (StoredKanban kanban : piece.kanban()) {
                if (match.fits(kanban)) {
                    if (fitting.size() == query.limit()) {
                        return page(fitting, end);
                    }
                    fitting.add(kanban);
                    bytes += kanban.size();
                }
                end = PageCursor.of(kanban);
            }
            if (piece.complete()) {
                return page(fitting, null);
            }
            if (bytes > LARGE || !steady.now().isBefore(deadline)) {
                return page(fitting, end);
            }
        }
    }

    /** Reads back through the log until it has all that wait for a microservice, or the time is over. */
    WaitingSearch.WaitingKanban waiting(String service, Map<String, List<String>> parameters) {
        WaitingQuery query = WaitingQuery.of(service, parameters, clock.instant());
        WaitingSearch search = new WaitingSearch(query);
        Instant deadline = steady.now().plus(LONGEST_SEARCH);
        PageCursor end = PageCursor.NEWEST;
        Found piece;
        do {
            piece = store.find(query.selection(), end, PIECE);
            for (StoredKanban kanban : piece.kanban()) {
                search.add(kanban);
                end = PageCursor.of(kanban);
            }
        } while (!search.done() && !piece.complete() && steady.now().isBefore(deadline));
        return search.result(piece.complete(), id -> get(id, ""));
    }

    /**
     * One kanban; empty where it is not stored.
     *
     * @param flow its flow, which makes the search short; empty if it is not known
     */
    Optional<StoredKanban> get(String id, String flow) {
        return store.byId(List.of(id), Selection.ALL.ofFlow(flow)).kanban().stream()
                .findFirst();
    }

    /**
     * The trace of a flow. One query where it stands alone; where other flows join it or are joined by it, these are
     * read too, as far as {@link #MOST_HOPS} allows.
     *
     * @return empty where no kanban of the flow is stored
     * @throws DataAccessException the store is away
     */
    public Optional<Trace> trace(String flow) {
        TraceGraph graph = new TraceGraph();
        Set<String> read = new HashSet<>();
        Set<String> gone = new HashSet<>();
        Set<String> wanted = Set.of(flow);
        Set<String> asked = new HashSet<>();
        boolean complete = true;
        for (int round = 0; round < MOST_ROUNDS && !wanted.isEmpty(); round++) {
            Found found = store.ofFlows(wanted, MOST_HOPS - Math.min(MOST_HOPS - 1, graph.size()));
            complete &= found.complete();
            graph.add(found.kanban());
            read.addAll(wanted);
            if (graph.size() == 0) {
                return Optional.empty();
            }
            wanted = new HashSet<>();
            for (StoredKanban linked : neighbours(graph, flow, gone, asked)) {
                if (!read.contains(linked.flow())) {
                    wanted.add(linked.flow());
                }
            }
        }
        return Optional.of(Trace.of(flow, graph, complete && wanted.isEmpty()));
    }

    /** Kanban of other flows that this trace was made from, or that were made from it. */
    private List<StoredKanban> neighbours(TraceGraph graph, String flow, Set<String> gone, Set<String> asked) {
        Set<String> parents = graph.unknownParents(flow);
        parents.removeAll(gone);
        gone.addAll(parents);
        Set<String> ids = new HashSet<>();
        graph.of(flow).forEach(kanban -> ids.add(kanban.id()));
        ids.removeAll(asked);
        asked.addAll(ids);
        List<StoredKanban> neighbours = new ArrayList<>();
        if (!parents.isEmpty()) {
            neighbours.addAll(
                    store.byId(parents, likely(graph.of(flow), parents)).kanban());
        }
        if (!ids.isEmpty()) {
            neighbours.addAll(store.linkedTo(ids, MOST_HOPS).kanban());
        }
        return neighbours;
    }

    /**
     * Where missing parents may be. A first parent is of the same flow unless a foreign sender says otherwise, so it is mostly on another
     * device or removed. A search of the whole log for it would make each such trace slow.
     */
    private static Selection likely(List<StoredKanban> trace, Set<String> missing) {
        if (trace.stream().flatMap(kanban -> kanban.parents().stream().skip(1)).anyMatch(missing::contains)) {
            return Selection.ALL;
        }
        long first = trace.stream().mapToLong(StoredKanban::at).min().orElse(0);
        return Selection.ALL.since(first - NEAR_MICROS).before(first + NEAR_MICROS);
    }
}
