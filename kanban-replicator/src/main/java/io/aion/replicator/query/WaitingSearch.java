package io.aion.replicator.query;

import io.aion.messaging.message.ByHand;
import io.aion.replicator.store.StoredKanban;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds in the log the kanban that wait for a microservice, because RabbitMQ shows none without delivering it. A queue is first
 * in, first out, so they are the newest that were sent to the microservice and that it has not handled. Takes the log's entries
 * from the newest to the oldest.
 *
 * <p>The count is older than its time says, so a growing queue holds more. The search therefore goes beyond the count, by as many as have
 * just arrived. It keeps these if they lead to the true head: to a kanban that has left the queue, or to the start of the log.
 */
final class WaitingSearch {

    /** More than a person reads. */
    private static final int LISTED = 100;

    private static final long LISTED_BYTES = 4 << 20;
    /** So many of the last kanban say how long the microservice works on one. */
    private static final int TIMED = 21;

    private static final long SECOND = 1_000_000;
    /** RabbitMQ's management counts every 5 s. */
    private static final long COUNT_AGE = 5 * SECOND;

    /**
     * What waits.
     *
     * @param kanban the first of those that the log has, the oldest first
     * @param behind how many more the log has
     * @param missing how many of the counted ones were not found
     * @param headFound whether the first of them is known to be the first of the queue
     * @param workMs the microservice's median time for a kanban; null if the log does not say
     * @param arrivalsPerMinute how many have come lately; null if none has waited long enough to tell
     */
    record WaitingKanban(
            List<Queued> kanban,
            int behind,
            int missing,
            boolean headFound,
            @Nullable Double workMs,
            @Nullable Double arrivalsPerMinute) {}

    /** @param since when it entered the queue: for one that was sent again, not when it was made */
    record Queued(KanbanView kanban, @Nullable String since) {}

    private record Listing(List<StoredKanban> oldest, int behind, int arrivals) {}

    private record Handling(int number, long at) {}

    private final WaitingQuery query;
    private final Map<String, Handling> handled = new HashMap<>();
    /** Instances that have handled a kanban that the search has reached: nothing older waits for them. */
    private final Set<String> passed = new HashSet<>();

    private final Set<String> seen = new HashSet<>();
    private final List<Long> arrivals = new ArrayList<>();
    private final List<Long> work = new ArrayList<>();
    private final Deque<StoredKanban> oldest = new ArrayDeque<>();
    private long bytes;
    private int behind;
    private int justArrived;
    private boolean justHandled;
    /** The result at the moment when the count was reached. */
    private @Nullable Listing atCount;

    WaitingSearch(WaitingQuery query) {
        this.query = query;
    }

    /** Whether older entries can't change the answer. */
    boolean done() {
        return arrivals.size() > query.count() + justArrived || passed.containsAll(query.numbers());
    }

    void add(StoredKanban entry) {
        if (entry.service().equals(query.service())) {
            entry.parents().forEach(parent -> handled.put(parent, new Handling(entry.number(), entry.at())));
            justHandled |= !entry.parents().isEmpty() && entry.at() > query.at() - COUNT_AGE;
            if (work.size() < TIMED && entry.entered() > 0 && entry.left() >= entry.entered()) {
                work.add(entry.left() - entry.entered());
            }
        }
        Optional<ByHand> done = byHand(entry);
        if (done.filter(one -> one.action().equals(ByHand.DROPPED)).isPresent()) {
            handled.put(idOf(entry), new Handling(done.get().instance().number(), entry.at()));
        } else if (!done() && entry.at() <= query.at() && (done.isPresent() || query.receives(entry))) {
            arrived(entry);
        }
    }

    private void arrived(StoredKanban entry) {
        // Only its last arrival counts.
        if (!seen.add(idOf(entry))) {
            return;
        }
        Handling handling = handled.remove(idOf(entry));
        if (handling != null && handling.at() <= query.at()) {
            passed.add(Integer.toString(handling.number()));
            return;
        }
        if (query.givenUp().contains(idOf(entry))) {
            // With several instances it says nothing about the others.
            if (query.numbers().size() == 1) {
                passed.addAll(query.numbers());
            }
            return;
        }
        if (atCount == null && arrivals.size() == query.count()) {
            atCount = listing();
        }
        justArrived += entry.at() > query.at() - COUNT_AGE ? 1 : 0;
        arrivals.add(entry.at());
        // One that was handled after the count is among the counted, but no longer waits.
        if (handling == null) {
            list(entry);
        }
    }

    private Listing listing() {
        return new Listing(List.copyOf(oldest), behind, arrivals.size());
    }

    private void list(StoredKanban entry) {
        oldest.addFirst(entry);
        bytes += entry.size();
        while (oldest.size() > LISTED || (bytes > LISTED_BYTES && oldest.size() > 1)) {
            bytes -= oldest.removeLast().size();
            behind++;
        }
    }

    /** What a person did to a kanban of this microservice, if the entry records that. */
    private Optional<ByHand> byHand(StoredKanban entry) {
        return isRecord(entry)
                ? Optional.of(ByHand.read(entry.key(), entry.metadata()))
                        .filter(done -> done.instance().service().equals(query.service()))
                : Optional.empty();
    }

    private static boolean isRecord(StoredKanban entry) {
        return ByHand.isRecord(entry.service(), entry.parents());
    }

    /** A record stands for its parent. */
    private static String idOf(StoredKanban entry) {
        return isRecord(entry) ? entry.parents().getFirst() : entry.id();
    }

    /**
     * @param complete whether it has taken the whole log
     * @param byId finds the content of a kanban that was sent again
     */
    WaitingKanban result(boolean complete, Function<String, Optional<StoredKanban>> byId) {
        boolean atHead = passed.containsAll(query.numbers()) || (complete && !done());
        Listing found = atHead || atCount == null ? listing() : atCount;
        List<Queued> listed = found.oldest().stream()
                .flatMap(entry -> (isRecord(entry) ? byId.apply(idOf(entry)) : Optional.of(entry))
                        .map(kanban -> new Queued(KanbanView.of(kanban), Times.text(entry.at()))).stream())
                .toList();
        long median = work.stream().sorted().skip(work.size() / 2).findFirst().orElse(0L);
        int missing =
                Math.max(0, query.count() - found.arrivals()) + found.oldest().size() - listed.size();
        // While the microservice works, the count includes kanban that have left since.
        boolean headFound = atHead ? missing == 0 || justHandled : missing == 0 && justArrived == 0;
        return new WaitingKanban(
                listed,
                found.behind(),
                missing,
                headFound,
                work.isEmpty() ? null : median / 1_000.0,
                arrivalsPerMinute(median));
    }

    /** All that came after the oldest waiting kanban still wait, so they give the rate of that time. */
    private @Nullable Double arrivalsPerMinute(long workMicros) {
        long waited = arrivals.isEmpty() ? 0 : query.at() - arrivals.getLast();
        if (waited < 5 * SECOND) {
            return null;
        }
        long window = Math.min(waited, Math.max(60 * SECOND, 10 * workMicros));
        return arrivals.stream().filter(at -> query.at() - at < window).count() * 60.0 * SECOND / window;
    }
}
