package io.aion.replicator.erase;

import io.aion.cache.PayloadReference;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.messaging.message.Micros;
import io.aion.replicator.store.KanbanResult;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.PageCursor;
import io.aion.replicator.store.Selection;
import io.aion.replicator.store.StoredKanban;
import io.aion.spring.erase.LogCalls.Answer;
import io.aion.spring.erase.LogCalls.Chosen;
import io.aion.spring.erase.LogCalls.Item;
import io.aion.spring.erase.LogCalls.Question;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.Span;
import io.aion.spring.erase.Wanted;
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
    /** The number of matches after which a search returns. */
    private static final int MAX_MATCHES = 200;
    /**
     * The total size of matches after which a search returns. It is checked after each page, so a result can be twice
     * as large.
     */
    private static final long MAX_BYTES = 8 << 20;
    /** The number of kanban at which the search for descendants stops. The second phase finds the remaining ones. */
    private static final int MAX_DESCENDANTS = 5_000;
    /** The time limit of one search. The next call continues where the search stopped. */
    private static final long TIME_LIMIT_NANOS = Duration.ofSeconds(2).toNanos();

    /** The cursor prefix of the second phase, which pages through the erased kanban: {@code later ID}. */
    private static final String LATER = "later ";

    /** The cursor prefix of the first phase, which searches for matches: {@code before TIME ID}. */
    private static final String BEFORE = "before ";

    private final KanbanStore store;
    private final Clock clock;

    /**
     * Creates the erasure for a store.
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
    Answer find(Question question) {
        Answer answer = next(question);
        // The first response for a person also says how far back the log reaches.
        return question.next().isEmpty() && question.wanted().person() != null
                ? new Answer(
                        answer.kanban(),
                        answer.next(),
                        answer.more(),
                        store.oldestTime().orElse(null))
                : answer;
    }

    private Answer next(Question question) {
        Wanted wanted = question.wanted();
        Person person = wanted.person();
        boolean matching =
                (wanted.span() != null || (person != null && !person.fields().isEmpty()))
                        && !question.next().startsWith(LATER);
        return matching
                ? findMatches(wanted, parseCursor(question.next()))
                : findLateArrivals(question.erasure(), question.next().replaceFirst("^" + LATER, ""));
    }

    /**
     * Parses a cursor of the first phase. For any other text, such as the cursor of an earlier AION version, the search
     * starts at the newest kanban.
     */
    private static PageCursor parseCursor(String next) {
        String[] words = next.split(" ", 3);
        return next.startsWith(BEFORE) ? new PageCursor(Long.parseLong(words[1]), words[2]) : PageCursor.NEWEST;
    }

    private Answer findMatches(Wanted wanted, PageCursor from) {
        Span span = wanted.span();
        Wanted.ItemMatcher matcher = wanted.includingFuture(clock.instant()).new ItemMatcher();
        List<StoredKanban> found = new ArrayList<>();
        long bytes = 0;
        long start = System.nanoTime();
        PageCursor last = from;
        boolean more = true;
        while (more
                && found.size() < MAX_MATCHES
                && bytes < MAX_BYTES
                && System.nanoTime() - start < TIME_LIMIT_NANOS) {
            // Filter here instead of in the store. The personal fields have no index, so a query would scan all kanban
            // before returning.
            KanbanResult page = store.find(span == null ? Selection.ALL : selection(span), last, PAGE_SIZE);
            for (StoredKanban kanban : page.kanban()) {
                if (span != null
                        || matcher.matchesKanban(kanban.metadata(), kanban.service(), Micros.toInstant(kanban.at()))) {
                    found.add(kanban);
                    bytes += kanban.size();
                }
                last = PageCursor.of(kanban);
            }
            more = !page.complete();
        }
        // Descendants beyond the limit are found in the second phase.
        return new Answer(
                items(withDescendants(found).kanban()), more ? BEFORE + last.at() + " " + last.id() : LATER, false);
    }

    private static Selection selection(Span span) {
        return Selection.ALL
                .ofServices(Set.of(span.service()))
                .since(micros(span.from()))
                .before(micros(span.to()));
    }

    private static long micros(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }

    /** Finds new descendants of erased kanban, and erased kanban that have been stored again. */
    private Answer findLateArrivals(String erasure, String after) {
        List<Ref> refs = store.erased().page(erasure, after, PAGE_SIZE);
        if (refs.isEmpty()) {
            return new Answer(List.of(), "", false);
        }
        Set<String> ids = refs.stream().map(Ref::id).collect(Collectors.toSet());
        KanbanResult restored = store.byRef(refs);
        KanbanResult children = children(ids, refs.stream().map(Ref::flow).collect(Collectors.toSet()));
        KanbanResult all = withDescendants(Stream.concat(restored.kanban().stream(), children.kanban().stream())
                .toList());
        return new Answer(
                items(all.kanban()),
                LATER + refs.getLast().id(),
                !restored.complete() || !children.complete() || !all.complete());
    }

    private KanbanResult withDescendants(List<StoredKanban> first) {
        Map<String, StoredKanban> all = new LinkedHashMap<>();
        first.forEach(kanban -> all.put(kanban.id(), kanban));
        List<StoredKanban> parents = List.copyOf(all.values());
        boolean complete = true;
        while (!parents.isEmpty() && all.size() < MAX_DESCENDANTS) {
            KanbanResult children = children(
                    parents.stream().map(StoredKanban::id).collect(Collectors.toSet()),
                    parents.stream().map(StoredKanban::flow).collect(Collectors.toSet()));
            complete &= children.complete();
            parents = children.kanban().stream()
                    .filter(child -> all.putIfAbsent(child.id(), child) == null)
                    .toList();
        }
        return new KanbanResult(List.copyOf(all.values()), complete && parents.isEmpty());
    }

    /** Finds the children of the given kanban, both in their own flows and in other flows. */
    private KanbanResult children(Set<String> ids, Set<String> flows) {
        KanbanResult sameFlow = store.childrenOf(ids, flows, MAX_DESCENDANTS);
        KanbanResult otherFlows = store.linkedTo(ids, MAX_DESCENDANTS);
        return new KanbanResult(
                Stream.concat(sameFlow.kanban().stream(), otherFlows.kanban().stream())
                        .toList(),
                sameFlow.complete() && otherFlows.complete());
    }

    private static List<Item> items(Collection<StoredKanban> found) {
        return found.stream()
                .map(kanban -> new Item(
                        kanban.id(),
                        kanban.flow(),
                        kanban.service(),
                        kanban.key(),
                        kanban.toDevice(),
                        // Without a dataPath, the files are in the sending instance's folder.
                        kanban.dataPath().isEmpty() ? kanban.service() + "_" + kanban.number() : kanban.dataPath(),
                        kanban.fileList(),
                        payloads(kanban)))
                .toList();
    }

    private static List<String> payloads(StoredKanban kanban) {
        return Payloads.usable(Kanban.of(kanban.metadata())).values().stream()
                .filter(payload -> payload.place() == io.aion.cache.Place.FILE)
                .map(LogErasure::path)
                .toList();
    }

    private static String path(PayloadReference payload) {
        return "Data/" + payload.of() + "/payload/" + payload.key();
    }

    /**
     * Records that the kanban belong to an erasure. If {@code chosen.remove()} is set, their files are already deleted,
     * and the kanban are also removed from the log. Otherwise they are recorded as waiting for removal. The record is
     * written before the removal, so that the search finds the kanban again after a crash.
     *
     * @return the number of kanban removed
     * @throws DataAccessException if the store is unreachable
     */
    long markErased(Chosen chosen) {
        // Only stored kanban count as waiting for removal. A request from another device may list many kanban that this
        // device never stored.
        Set<String> waiting = chosen.remove() ? Set.of() : store.storedIds(chosen.kanban());
        store.erased().remember(chosen.erasure(), chosen.kanban(), waiting);
        return chosen.remove() ? store.remove(chosen.kanban()) : 0;
    }

    /**
     * Removes the kanban of a microservice within a time span, without their descendants.
     *
     * @throws DataAccessException if the store is unreachable
     */
    long removeOld(Span span) {
        Selection old = selection(span);
        long removed = 0;
        for (long count = PAGE_SIZE; count == PAGE_SIZE; removed += count) {
            count = store.removeOldest(old, PAGE_SIZE);
        }
        return removed;
    }

    /**
     * Deletes the records of all erasures except those that are still in progress.
     *
     * @throws DataAccessException if the store is unreachable
     */
    void forget(List<String> open) {
        store.erased().retainOnly(open);
    }
}
