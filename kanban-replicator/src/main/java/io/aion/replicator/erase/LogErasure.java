package io.aion.replicator.erase;

import io.aion.cache.PayloadReference;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.messaging.message.Micros;
import io.aion.replicator.store.KanbanResult;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.LogSelection;
import io.aion.replicator.store.PageCursor;
import io.aion.replicator.store.StoredKanban;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.LogCalls.Item;
import io.aion.spring.erase.LogCalls.MarkRequest;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.spring.erase.LogCalls.SearchRequest;
import io.aion.spring.erase.LogCalls.SearchResponse;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Erases personal data from the kanban log. The caller pages through {@link #find}, deletes the files of the returned
 * kanban, and then calls {@link #markErased} to remove the kanban.
 *
 * <p>The search has two phases. The first finds the kanban that match a person or a time span, and their descendants
 * (the kanban derived from them). The second finds further descendants of the kanban that were already erased.
 */
public final class LogErasure {

    private static final int PAGE_SIZE = 500;
    /** The number of matches after which a call of the first phase returns. It is checked after each page. */
    private static final int MAX_MATCHES = 200;
    /**
     * The total size of matches after which a call of the first phase returns. It is checked after each page, and a
     * page can by default be just as large, so the matches can reach twice this size.
     */
    private static final long MAX_BYTES = 8 << 20;
    /**
     * The total number of matches and descendants at which the search for descendants stops. The second phase finds the
     * remaining descendants.
     */
    private static final int MAX_DESCENDANTS = 5_000;
    /** The time limit for one call of the first phase. The next call continues where the search stopped. */
    private static final long TIME_LIMIT_NANOS = Duration.ofSeconds(2).toNanos();

    /** The cursor prefix of the second phase, which pages through the erased kanban: {@code later ID}. */
    private static final String SECOND_PHASE_PREFIX = "later ";

    /** The cursor prefix of the first phase, which searches for matches: {@code before TIME ID}. */
    private static final String FIRST_PHASE_PREFIX = "before ";

    private final KanbanStore store;
    private final Clock clock;

    /**
     * Creates an instance that erases from the given store.
     *
     * @param clock the clock by which kanban are dated
     */
    public LogErasure(KanbanStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /**
     * Returns the next kanban to erase.
     *
     * @throws DataAccessException if the store is unreachable
     */
    SearchResponse find(SearchRequest request) {
        SearchResponse page = nextPage(request);
        // The first response for a person also says how far back the log reaches. next() is the request's cursor, and
        // wanted() holds its search criteria.
        return request.next().isEmpty() && request.wanted().person() != null
                ? new SearchResponse(
                        page.kanban(),
                        page.next(),
                        page.more(),
                        store.oldestTime().orElse(null))
                : page;
    }

    private SearchResponse nextPage(SearchRequest request) {
        ErasureCriteria criteria = request.wanted();
        Person person = criteria.person();
        boolean isFirstPhase =
                (criteria.span() != null || (person != null && !person.fields().isEmpty()))
                        && !request.next().startsWith(SECOND_PHASE_PREFIX);
        return isFirstPhase
                ? findMatches(criteria, parseCursor(request.next()))
                : findLateArrivals(request.erasure(), request.next().replaceFirst("^" + SECOND_PHASE_PREFIX, ""));
    }

    /**
     * Parses a cursor of the first phase. For any other text, such as the cursor of an earlier AION version, the search
     * starts at the newest kanban.
     */
    private static PageCursor parseCursor(String cursor) {
        String[] words = cursor.split(" ", 3);
        return cursor.startsWith(FIRST_PHASE_PREFIX)
                ? new PageCursor(Long.parseLong(words[1]), words[2])
                : PageCursor.NEWEST;
    }

    private SearchResponse findMatches(ErasureCriteria criteria, PageCursor from) {
        ServiceTimeRange span = criteria.span();
        ErasureCriteria.ItemMatcher matcher = criteria.includingFuture(clock.instant()).new ItemMatcher();
        List<StoredKanban> matches = new ArrayList<>();
        long bytes = 0;
        long startNanos = System.nanoTime();
        PageCursor cursor = from;
        boolean hasMore = true;
        while (hasMore
                && matches.size() < MAX_MATCHES
                && bytes < MAX_BYTES
                && System.nanoTime() - startNanos < TIME_LIMIT_NANOS) {
            // Filter here instead of in the store. The personal fields have no index, so a query would scan all kanban
            // before returning.
            KanbanResult page = store.find(span == null ? LogSelection.ALL : toSelection(span), cursor, PAGE_SIZE);
            for (StoredKanban kanban : page.kanban()) {
                if (span != null
                        || matcher.matchesKanban(kanban.metadata(), kanban.service(), Micros.toInstant(kanban.at()))) {
                    matches.add(kanban);
                    bytes += kanban.size();
                }
                cursor = PageCursor.of(kanban);
            }
            hasMore = !page.isComplete();
        }
        // Descendants beyond the limit are found in the second phase.
        return new SearchResponse(
                toItems(withDescendants(matches).kanban()),
                hasMore ? FIRST_PHASE_PREFIX + cursor.at() + " " + cursor.id() : SECOND_PHASE_PREFIX,
                false);
    }

    private static LogSelection toSelection(ServiceTimeRange span) {
        return LogSelection.ALL
                .ofServices(Set.of(span.service()))
                .since(toMicros(span.from()))
                .before(toMicros(span.to()));
    }

    private static long toMicros(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }

    /** Finds new descendants of erased kanban, and erased kanban that have been stored again. */
    private SearchResponse findLateArrivals(String erasureId, String afterId) {
        List<Ref> refs = store.erasedKanban().findPage(erasureId, afterId, PAGE_SIZE);
        if (refs.isEmpty()) {
            return new SearchResponse(List.of(), "", false);
        }
        Set<String> ids = refs.stream().map(Ref::id).collect(Collectors.toSet());
        KanbanResult storedAgain = store.findByRefs(refs);
        KanbanResult children = findChildren(ids, refs.stream().map(Ref::flow).collect(Collectors.toSet()));
        KanbanResult allMatches =
                withDescendants(Stream.concat(storedAgain.kanban().stream(), children.kanban().stream())
                        .toList());
        // If a limit cut this page short, tell the caller that more matches follow once these are erased.
        return new SearchResponse(
                toItems(allMatches.kanban()),
                SECOND_PHASE_PREFIX + refs.getLast().id(),
                !storedAgain.isComplete() || !children.isComplete() || !allMatches.isComplete());
    }

    private KanbanResult withDescendants(List<StoredKanban> roots) {
        Map<String, StoredKanban> kanbanById = new LinkedHashMap<>();
        roots.forEach(kanban -> kanbanById.put(kanban.id(), kanban));
        List<StoredKanban> parents = List.copyOf(kanbanById.values());
        boolean isComplete = true;
        while (!parents.isEmpty() && kanbanById.size() < MAX_DESCENDANTS) {
            KanbanResult children = findChildren(
                    parents.stream().map(StoredKanban::id).collect(Collectors.toSet()),
                    parents.stream().map(StoredKanban::flow).collect(Collectors.toSet()));
            isComplete &= children.isComplete();
            parents = children.kanban().stream()
                    .filter(child -> kanbanById.putIfAbsent(child.id(), child) == null)
                    .toList();
        }
        return new KanbanResult(List.copyOf(kanbanById.values()), isComplete && parents.isEmpty());
    }

    /** Finds the children of the given kanban, both in their own flows and in other flows. */
    private KanbanResult findChildren(Set<String> parentIds, Set<String> flows) {
        KanbanResult sameFlow = store.findChildren(parentIds, flows, MAX_DESCENDANTS);
        KanbanResult otherFlows = store.findLinkedTo(parentIds, MAX_DESCENDANTS);
        return new KanbanResult(
                Stream.concat(sameFlow.kanban().stream(), otherFlows.kanban().stream())
                        .toList(),
                sameFlow.isComplete() && otherFlows.isComplete());
    }

    private static List<Item> toItems(Collection<StoredKanban> matches) {
        return matches.stream()
                .map(kanban -> new Item(
                        kanban.id(),
                        kanban.flow(),
                        kanban.service(),
                        kanban.key(),
                        kanban.toDevice(),
                        // Without a dataPath, the files are in the sending instance's folder.
                        kanban.dataPath().isEmpty()
                                ? kanban.service() + "_" + kanban.instanceNumber()
                                : kanban.dataPath(),
                        kanban.fileList(),
                        payloadPaths(kanban)))
                .toList();
    }

    private static List<String> payloadPaths(StoredKanban kanban) {
        return Payloads.usable(Kanban.of(kanban.metadata())).values().stream()
                .filter(payload -> payload.place() == io.aion.cache.Place.FILE)
                .map(LogErasure::payloadPath)
                .toList();
    }

    private static String payloadPath(PayloadReference payload) {
        return "Data/" + payload.of() + "/payload/" + payload.key();
    }

    /**
     * Records that the kanban belong to an erasure. If the request's {@code remove} flag is set, their files are
     * already deleted, and the kanban are also removed from the log. Otherwise they are recorded as waiting for
     * removal. The record is written before the removal, so that the search finds the kanban again after a crash.
     *
     * @return the number of kanban removed
     * @throws DataAccessException if the store is unreachable
     */
    long markErased(MarkRequest request) {
        // Only stored kanban count as waiting for removal. A request from another device may list many kanban that this
        // device never stored.
        Set<String> waitingIds = request.remove() ? Set.of() : store.storedIds(request.kanban());
        store.erasedKanban().markErased(request.erasure(), request.kanban(), waitingIds);
        return request.remove() ? store.remove(request.kanban()) : 0;
    }

    /**
     * Removes the kanban of a microservice within a time span, without their descendants.
     *
     * @throws DataAccessException if the store is unreachable
     */
    long removeSpan(ServiceTimeRange span) {
        LogSelection expired = toSelection(span);
        long removedCount = 0;
        // Remove full pages until a shorter page shows that nothing is left.
        for (long count = PAGE_SIZE; count == PAGE_SIZE; removedCount += count) {
            count = store.removeOldest(expired, PAGE_SIZE);
        }
        return removedCount;
    }

    /**
     * Deletes the records of all erasures except those that are still in progress.
     *
     * @throws DataAccessException if the store is unreachable
     */
    void deleteRecordsExcept(List<String> openErasureIds) {
        store.erasedKanban().retainOnly(openErasureIds);
    }
}
