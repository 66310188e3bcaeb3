package io.aion.replicator.erase;

import io.aion.cache.PayloadReference;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.messaging.message.Micros;
import io.aion.replicator.store.Found;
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
 * Finds what an erasure is about: kanban that match, those that were made from them, and what came later of those that are erased
 * already. It removes nothing before it is told that the files are gone.
 */
public final class LogErasure {

    private static final int PIECE = 500;
    /** Kanban of an answer, after which no further ones are looked for. */
    private static final int ENOUGH = 200;
    /** Bytes of kanban after which no further ones are looked for; the last piece may double them. */
    private static final long LARGE = 8 << 20;
    /** Descendants in one answer. What is beyond is found once these are erased. */
    private static final int MOST = 5_000;
    /** A search ends after this time; the next call goes on. */
    private static final long LONGEST_NANOS = Duration.ofSeconds(2).toNanos();

    /** Begins the place from which on erased kanban are looked through; before that come those that match. */
    private static final String LATER = "later ";

    private static final String BEFORE = "before ";

    private final KanbanStore store;
    private final Clock clock;

    /** For the log in this store. @param clock by which kanban are dated */
    public LogErasure(KanbanStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /** The next kanban. @throws DataAccessException the store is away */
    Answer find(Question question) {
        Answer answer = next(question);
        return question.next().isEmpty() && question.wanted().person() != null
                ? new Answer(
                        answer.kanban(),
                        answer.next(),
                        answer.more(),
                        store.begin().orElse(null))
                : answer;
    }

    private Answer next(Question question) {
        Wanted wanted = question.wanted();
        Person person = wanted.person();
        boolean matching =
                (wanted.span() != null || (person != null && !person.fields().isEmpty()))
                        && !question.next().startsWith(LATER);
        return matching
                ? matching(wanted, place(question.next()))
                : later(question.erasure(), question.next().replaceFirst("^" + LATER, ""));
    }

    /** Any other text begins with the newest. An earlier AION searched in another order, so its place means nothing here. */
    private static PageCursor place(String next) {
        String[] words = next.split(" ", 3);
        return next.startsWith(BEFORE) ? new PageCursor(Long.parseLong(words[1]), words[2]) : PageCursor.NEWEST;
    }

    private Answer matching(Wanted wanted, PageCursor from) {
        Span span = wanted.span();
        Wanted.Choice choice = wanted.lookedAt(clock.instant()).new Choice();
        List<StoredKanban> found = new ArrayList<>();
        long bytes = 0;
        long begun = System.nanoTime();
        PageCursor last = from;
        boolean more = true;
        while (more && found.size() < ENOUGH && bytes < LARGE && System.nanoTime() - begun < LONGEST_NANOS) {
            // No store has an index for the fields of people. Asked for them, it would look through all kanban before
            // it answers.
            Found piece = store.find(span == null ? Selection.ALL : selection(span), last, PIECE);
            for (StoredKanban kanban : piece.kanban()) {
                if (span != null || choice.kanban(kanban.metadata(), kanban.service(), Micros.toInstant(kanban.at()))) {
                    found.add(kanban);
                    bytes += kanban.size();
                }
                last = PageCursor.of(kanban);
            }
            more = !piece.complete();
        }
        // Descendants that are left out here come with those that are noted as erased.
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

    /** What came of erased kanban since, and those that are here again. */
    private Answer later(String erasure, String after) {
        List<Ref> refs = store.erased().of(erasure, after, PIECE);
        if (refs.isEmpty()) {
            return new Answer(List.of(), "", false);
        }
        Set<String> ids = refs.stream().map(Ref::id).collect(Collectors.toSet());
        Found again = store.byRef(refs);
        Found children = children(ids, refs.stream().map(Ref::flow).collect(Collectors.toSet()));
        Found all = withDescendants(Stream.concat(again.kanban().stream(), children.kanban().stream())
                .toList());
        return new Answer(
                items(all.kanban()),
                LATER + refs.getLast().id(),
                !again.complete() || !children.complete() || !all.complete());
    }

    private Found withDescendants(List<StoredKanban> first) {
        Map<String, StoredKanban> all = new LinkedHashMap<>();
        first.forEach(kanban -> all.put(kanban.id(), kanban));
        List<StoredKanban> parents = List.copyOf(all.values());
        boolean complete = true;
        while (!parents.isEmpty() && all.size() < MOST) {
            Found children = children(
                    parents.stream().map(StoredKanban::id).collect(Collectors.toSet()),
                    parents.stream().map(StoredKanban::flow).collect(Collectors.toSet()));
            complete &= children.complete();
            parents = children.kanban().stream()
                    .filter(child -> all.putIfAbsent(child.id(), child) == null)
                    .toList();
        }
        return new Found(List.copyOf(all.values()), complete && parents.isEmpty());
    }

    /** Of the same flows, and of others that these have joined. */
    private Found children(Set<String> ids, Set<String> flows) {
        Found here = store.childrenOf(ids, flows, MOST);
        Found elsewhere = store.linkedTo(ids, MOST);
        return new Found(
                Stream.concat(here.kanban().stream(), elsewhere.kanban().stream())
                        .toList(),
                here.complete() && elsewhere.complete());
    }

    private static List<Item> items(Collection<StoredKanban> found) {
        return found.stream()
                .map(kanban -> new Item(
                        kanban.id(),
                        kanban.flow(),
                        kanban.service(),
                        kanban.key(),
                        kanban.toDevice(),
                        // As the links to its files have it.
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

    /** Notes them first: what a kill leaves in the log is then found again. @throws DataAccessException the store is away */
    long take(Chosen chosen) {
        // Another device may name many that were never here.
        Set<String> waiting = chosen.remove() ? Set.of() : store.known(chosen.kanban());
        store.erased().remember(chosen.erasure(), chosen.kanban(), waiting);
        return chosen.remove() ? store.remove(chosen.kanban()) : 0;
    }

    /** Removes kanban of a microservice by their age alone. @throws DataAccessException the store is away */
    long removeOld(Span span) {
        Selection old = selection(span);
        long removed = 0;
        for (long now = PIECE; now == PIECE; removed += now) {
            now = store.removeOldest(old, PIECE);
        }
        return removed;
    }

    /** Forgets the kanban of erasures that are over. @throws DataAccessException the store is away */
    void forget(List<String> open) {
        store.erased().forget(open);
    }
}
