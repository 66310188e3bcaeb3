package io.aion.replicator.query;

import io.aion.messaging.message.ManualAction;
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
 * Reconstructs from the log which kanban wait for a microservice, because RabbitMQ can't show a message without
 * delivering it. Queues are FIFO, so the waiting kanban are the newest ones that were sent to the microservice and not
 * handled. Log entries must be added newest first.
 *
 * <p>The query supplies RabbitMQ's count of the waiting kanban. That count is a few seconds old, so a growing queue
 * holds more. For example, with a count of 10 and 3 recent arrivals, the search collects up to 13 kanban. It keeps the
 * extra ones only if it finds the real head of the queue. The head is found when the search reaches a kanban that has
 * left the queue, or the start of the log.
 *
 * <p>A log entry's parents are the inputs from which it was produced. A manual action means that an operator has resent
 * or dropped a dead letter. Times are in microseconds: an entry's {@code at} is its timestamp, and {@code entered} and
 * {@code left} are the start and end of its handler.
 */
final class WaitingSearch {

    /** The maximum number of kanban in the result. */
    private static final int MAX_LISTED = 100;

    private static final long MAX_LISTED_BYTES = 4 << 20;
    /** The number of recent kanban from which the processing time is estimated. */
    private static final int PROCESSING_TIME_SAMPLES = 21;

    private static final long SECOND_MICROS = 1_000_000;
    /** The maximum age of a count from RabbitMQ's management API. */
    private static final long MAX_COUNT_AGE_MICROS = 5 * SECOND_MICROS;

    /**
     * The kanban that wait for a microservice.
     *
     * @param kanban the kanban at the front of the queue, oldest first
     * @param behind the number of waiting kanban behind the listed ones. They were found in the log, but did not fit
     *     the list
     * @param missing the number of kanban that RabbitMQ counted, but that were not found in the log
     * @param headFound whether the first listed kanban is known to be the head of the queue
     * @param workMs the microservice's median processing time; null if unknown
     * @param arrivalsPerMinute the recent arrival rate; null if no kanban has waited long enough to measure it
     */
    record WaitingKanban(
            List<QueuedKanban> kanban,
            int behind,
            int missing,
            boolean headFound,
            @Nullable Double workMs,
            @Nullable Double arrivalsPerMinute) {}

    /**
     * A waiting kanban.
     *
     * @param since when it entered the queue, which for a resent kanban is the time of the resend
     */
    record QueuedKanban(KanbanView kanban, @Nullable String since) {}

    /**
     * The state of the search at one moment: the listed kanban, the number that did not fit the list, and the number of
     * arrivals.
     */
    private record QueueSnapshot(List<StoredKanban> listed, int unlistedCount, int arrivalCount) {}

    /** The instance that handled a kanban, and the time at which it did so. */
    private record Handling(int instanceNumber, long handledAtMicros) {}

    private final WaitingQuery query;
    private final Map<String, Handling> handlingById = new HashMap<>();
    /** The instances whose queue head has been found. Older kanban can't be waiting for these instances. */
    private final Set<String> instancesAtHead = new HashSet<>();

    private final Set<String> arrivedIds = new HashSet<>();
    private final List<Long> arrivalTimes = new ArrayList<>();
    private final List<Long> processingTimes = new ArrayList<>();
    private final Deque<StoredKanban> listedKanban = new ArrayDeque<>();
    private long listedBytes;
    private int unlistedCount;
    /** The number of arrivals that are so recent that the count may not include them. */
    private int recentArrivals;
    /** Whether a kanban was handled so recently that the count may still include it. */
    private boolean hasRecentHandling;
    /** The result at the moment when the search had found as many kanban as RabbitMQ counted. */
    private @Nullable QueueSnapshot snapshotAtCount;

    WaitingSearch(WaitingQuery query) {
        this.query = query;
    }

    /** Returns whether older entries can no longer change the result. */
    boolean isDone() {
        return arrivalTimes.size() > query.count() + recentArrivals
                || instancesAtHead.containsAll(query.instanceNumbers());
    }

    /**
     * Processes the next older log entry. An entry that the microservice itself sent shows that the entry's parents
     * were handled. A kanban that was sent or resent to the microservice is an arrival.
     */
    void add(StoredKanban entry) {
        if (entry.service().equals(query.service())) {
            entry.parents()
                    .forEach(parent -> handlingById.put(parent, new Handling(entry.instanceNumber(), entry.at())));
            hasRecentHandling |=
                    !entry.parents().isEmpty() && entry.at() > query.countedAtMicros() - MAX_COUNT_AGE_MICROS;
            if (processingTimes.size() < PROCESSING_TIME_SAMPLES
                    && entry.entered() > 0
                    && entry.left() >= entry.entered()) {
                processingTimes.add(entry.left() - entry.entered());
            }
        }
        Optional<ManualAction> manualAction = findManualAction(entry);
        if (manualAction
                .filter(manual -> manual.action().equals(ManualAction.DROPPED))
                .isPresent()) {
            handlingById.put(
                    idOf(entry), new Handling(manualAction.get().instance().number(), entry.at()));
        } else if (!isDone()
                && entry.at() <= query.countedAtMicros()
                && (manualAction.isPresent() || query.isAddressedToService(entry))) {
            addArrival(entry);
        }
    }

    private void addArrival(StoredKanban entry) {
        // Only a kanban's latest arrival counts.
        if (!arrivedIds.add(idOf(entry))) {
            return;
        }
        Handling handling = handlingById.remove(idOf(entry));
        if (handling != null && handling.handledAtMicros() <= query.countedAtMicros()) {
            instancesAtHead.add(Integer.toString(handling.instanceNumber()));
            return;
        }
        if (query.deadLetterIds().contains(idOf(entry))) {
            // A dead-lettered kanban has left its queue, so it marks that queue's head. With several instances, it is
            // unknown which queue the kanban was in.
            if (query.instanceNumbers().size() == 1) {
                instancesAtHead.addAll(query.instanceNumbers());
            }
            return;
        }
        if (snapshotAtCount == null && arrivalTimes.size() == query.count()) {
            snapshotAtCount = snapshot();
        }
        recentArrivals += entry.at() > query.countedAtMicros() - MAX_COUNT_AGE_MICROS ? 1 : 0;
        arrivalTimes.add(entry.at());
        // A kanban that was handled after RabbitMQ's count is part of that count, but no longer waits.
        if (handling == null) {
            addToList(entry);
        }
    }

    private QueueSnapshot snapshot() {
        return new QueueSnapshot(List.copyOf(listedKanban), unlistedCount, arrivalTimes.size());
    }

    /** Adds an older kanban to the front of the list. Beyond the limits, drops the newest ones and only counts them. */
    private void addToList(StoredKanban entry) {
        listedKanban.addFirst(entry);
        listedBytes += entry.size();
        while (listedKanban.size() > MAX_LISTED || (listedBytes > MAX_LISTED_BYTES && listedKanban.size() > 1)) {
            listedBytes -= listedKanban.removeLast().size();
            unlistedCount++;
        }
    }

    /** Returns the manual action on one of this microservice's kanban, if the entry records one. */
    private Optional<ManualAction> findManualAction(StoredKanban entry) {
        return isManualAction(entry)
                ? Optional.of(ManualAction.read(entry.key(), entry.metadata()))
                        .filter(manual -> manual.instance().service().equals(query.service()))
                : Optional.empty();
    }

    private static boolean isManualAction(StoredKanban entry) {
        return ManualAction.isRecord(entry.service(), entry.parents());
    }

    /** Returns the ID of the kanban that an entry refers to. For the record of a manual action, that is its parent. */
    private static String idOf(StoredKanban entry) {
        return isManualAction(entry) ? entry.parents().getFirst() : entry.id();
    }

    /**
     * Builds the result.
     *
     * @param isLogExhausted whether the whole log was scanned
     * @param findById finds the content of a resent kanban
     */
    WaitingKanban result(boolean isLogExhausted, Function<String, Optional<StoredKanban>> findById) {
        boolean isAtHead = instancesAtHead.containsAll(query.instanceNumbers()) || (isLogExhausted && !isDone());
        QueueSnapshot snapshot = isAtHead || snapshotAtCount == null ? snapshot() : snapshotAtCount;
        List<QueuedKanban> listed = snapshot.listed().stream()
                .flatMap(entry -> (isManualAction(entry) ? findById.apply(idOf(entry)) : Optional.of(entry))
                        .map(kanban -> new QueuedKanban(KanbanView.of(kanban), LogTimes.format(entry.at()))).stream())
                .toList();
        long medianMicros = processingTimes.stream()
                .sorted()
                .skip(processingTimes.size() / 2)
                .findFirst()
                .orElse(0L);
        int missing = Math.max(0, query.count() - snapshot.arrivalCount())
                + snapshot.listed().size()
                - listed.size();
        // If the search reached the head, some counted kanban may be missing only because they were just handled. If it
        // stopped before the head, it must have found all counted kanban, and no recent arrival may have made the count
        // outdated.
        boolean headFound = isAtHead ? missing == 0 || hasRecentHandling : missing == 0 && recentArrivals == 0;
        return new WaitingKanban(
                listed,
                snapshot.unlistedCount(),
                missing,
                headFound,
                processingTimes.isEmpty() ? null : medianMicros / 1_000.0,
                arrivalsPerMinute(medianMicros));
    }

    /**
     * Estimates the arrival rate. All arrivals after the oldest waiting kanban are still waiting, so they are a
     * complete sample.
     */
    private @Nullable Double arrivalsPerMinute(long processingMicros) {
        long longestWaitMicros = arrivalTimes.isEmpty() ? 0 : query.countedAtMicros() - arrivalTimes.getLast();
        // A wait of less than 5 s is too short to measure a rate.
        if (longestWaitMicros < 5 * SECOND_MICROS) {
            return null;
        }
        // Measure over a minute, or over ten processing times if that is longer.
        long windowMicros = Math.min(longestWaitMicros, Math.max(60 * SECOND_MICROS, 10 * processingMicros));
        return arrivalTimes.stream()
                        .filter(arrivalMicros -> query.countedAtMicros() - arrivalMicros < windowMicros)
                        .count()
                * 60.0
                * SECOND_MICROS
                / windowMicros;
    }
}
