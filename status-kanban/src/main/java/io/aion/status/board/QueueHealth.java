package io.aion.status.board;

import io.aion.routes.InstanceRoutes;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tracks whether one instance's input queue is growing or stuck. It combines RabbitMQ's message counts with its own
 * list of unfinished kanban. An instance may also report an outage, which means that it waits for a remote system, such
 * as its database. Times are in microseconds.
 */
final class QueueHealth {

    /**
     * The time within which a sent kanban appears in the counts. RabbitMQ updates them every 5 s, and AION polls them
     * every 5 s.
     */
    static final long COUNT_LAG = 15_000_000;
    /** How long an outage report stays valid. An instance repeats it every 5 s. */
    private static final long OUTAGE_VALID = 20_000_000;
    /** Shorter outages, such as a dropped connection, are not reported. */
    private static final long OUTAGE_LIMIT_MS = 10_000;

    final HandlerActivity activity = new HandlerActivity();
    final QueuedBatches batches = new QueuedBatches();
    private final UnfinishedKanban unfinished = new UnfinishedKanban();
    private QueueGrowth growth = new QueueGrowth();
    private Depths.Count count = new Depths.Count(0, 0, 0);
    private long countedAt;
    /**
     * The number of kanban that had been sent by the time {@link #markedAt}. RabbitMQ's counts include them all once
     * {@link #COUNT_LAG} has passed.
     */
    private long sentAtMark;

    private long markedAt;
    private String outage = "";
    private long outageSince;
    private long outageReportedAt;

    void sent(String id, String flow) {
        unfinished.sent(id, flow);
    }

    void finished(String id) {
        unfinished.finished(id);
        batches.finished(id);
        activity.markActive();
    }

    /** Records why the instance is waiting for its remote system. An empty reason ends the outage. */
    void outage(String reason, long now) {
        if (!hasOutage(now)) {
            outageSince = now;
        }
        outage = reason;
        outageReportedAt = now;
        activity.markActive();
    }

    /** Returns the flow of the oldest kanban known to be unfinished, even if the queue holds older, unknown ones. */
    Optional<String> oldestFlow() {
        return unfinished.oldest(0).map(UnfinishedKanban.Sent::flow);
    }

    void recordCount(Depths.Count newest, long now) {
        if (!isCurrent(now)) {
            growth = new QueueGrowth();
            activity.interrupted();
        }
        if (newest.left() > count.left()) {
            unfinished.acknowledged();
        }
        if (Math.abs(now - markedAt) >= COUNT_LAG) {
            // There can't be more unfinished kanban than the queue holds. The others were dead-lettered or moved.
            unfinished.forgetBefore(sentAtMark - newest.waiting());
            sentAtMark = unfinished.sent();
            markedAt = now;
        }
        growth.record(newest.waiting(), now);
        activity.recordCount(newest.waiting(), newest.left(), now);
        count = newest;
        countedAt = now;
    }

    Optional<QueueGrowth> growth(long now) {
        return isCurrent(now) ? Optional.of(growth) : Optional.empty();
    }

    /** Describes the queue if its instance has been idle, or has reported an outage, for too long. */
    Optional<StuckQueue> stuck(Instance instance, long now, InstanceRoutes routes, Map<Instance, QueueHealth> queues) {
        boolean hasOutage = hasOutage(now);
        long idleMs = (hasOutage ? now - outageSince : activity.idle()) / 1_000;
        long limitMs = hasOutage ? OUTAGE_LIMIT_MS : activity.limit() / 1_000;
        if (!isCurrent(now) || idleMs < limitMs) {
            return Optional.empty();
        }
        Optional<UnfinishedKanban.Sent> oldest = unfinished.oldest(count.waiting());
        // A camera reports as an outage that "a later service" is too slow. Find that service, to put its name into the
        // text. A camera with N readers has 2N frames in flight, so a reader with more than N frames in its queue is
        // slow.
        var readers = routes.destinations(instance.service(), "", instance.number());
        String slow = readers.stream()
                .filter(next -> queues.get(new Instance(next.service(), next.instanceNumber())) instanceof QueueHealth queue
                        && queue.count.waiting() > readers.size())
                .map(next -> next.service())
                .collect(Collectors.joining(" or "));
        return Optional.of(new StuckQueue(
                instance.service(),
                instance.number(),
                idleMs,
                limitMs,
                count.waiting(),
                count.held(),
                oldest.map(UnfinishedKanban.Sent::id).orElse(""),
                oldest.map(UnfinishedKanban.Sent::flow).orElse(""),
                !hasOutage ? "" : slow.isEmpty() ? outage : outage.replace("a later service", slow)));
    }

    private boolean hasOutage(long now) {
        return !outage.isEmpty() && Math.abs(now - outageReportedAt) <= OUTAGE_VALID;
    }

    /**
     * Returns whether the last count is still usable. One or two missed counts are tolerated, but a longer gap or a
     * clock change invalidates it.
     */
    private boolean isCurrent(long now) {
        return now >= countedAt && now - countedAt <= 2 * COUNT_LAG;
    }
}
