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
    static final long COUNT_LAG_MICROS = 15_000_000;

    final HandlerActivity activity = new HandlerActivity();
    final QueuedBatches batches = new QueuedBatches();
    /** A warning is no sign of activity, so that it can't hide a stuck queue. */
    final RepeatedReport warning = new RepeatedReport();

    private final RepeatedReport outage = new RepeatedReport();
    private final UnfinishedKanban unfinished = new UnfinishedKanban();
    private QueueGrowth growth = new QueueGrowth();
    private ReportedDepths.ApiCounts lastCount = new ReportedDepths.ApiCounts(0, 0, 0);
    private long countedAt;
    /**
     * The number of kanban that had been sent by the time {@link #checkpointAt}. RabbitMQ's counts include them all once
     * {@link #COUNT_LAG_MICROS} has passed.
     */
    private long sentCountAtCheckpoint;

    private long checkpointAt;

    void recordSent(String id, String flow) {
        unfinished.recordSent(id, flow);
    }

    void recordFinished(String id) {
        unfinished.recordFinished(id);
        batches.recordFinished(id);
        activity.markActive();
    }

    /** Records why the instance is waiting for its remote system. An empty reason ends the outage. */
    void recordOutage(String reason, long now) {
        outage.record(reason, now);
        activity.markActive();
    }

    /** Returns the flow of the oldest kanban known to be unfinished, even if the queue holds older, unknown ones. */
    Optional<String> oldestFlow() {
        // A queue depth of 0 skips the check for older, untracked kanban.
        return unfinished.oldest(0).map(UnfinishedKanban.TrackedKanban::flow);
    }

    void recordCount(ReportedDepths.ApiCounts newCounts, long now) {
        if (!isCountCurrent(now)) {
            growth = new QueueGrowth();
            activity.resetIdleTime();
        }
        if (newCounts.dequeued() > lastCount.dequeued()) {
            unfinished.recordDequeued();
        }
        if (Math.abs(now - checkpointAt) >= COUNT_LAG_MICROS) {
            // There can't be more unfinished kanban than the queue holds. The others were dead-lettered or moved.
            unfinished.forgetBefore(sentCountAtCheckpoint - newCounts.waiting());
            sentCountAtCheckpoint = unfinished.sentCount();
            checkpointAt = now;
        }
        growth.record(newCounts.waiting(), now);
        activity.recordCount(newCounts.waiting(), newCounts.dequeued(), now);
        lastCount = newCounts;
        countedAt = now;
    }

    Optional<QueueGrowth> growth(long now) {
        return isCountCurrent(now) ? Optional.of(growth) : Optional.empty();
    }

    /** Describes the queue if its instance has been idle, or has reported an outage, for too long. */
    Optional<StuckQueue> describeIfStuck(Instance instance, long now) {
        boolean hasOutage = outage.isActive(now);
        long idleMillis = hasOutage ? outage.millis(now) : activity.idleMicros() / 1_000;
        long limitMillis = hasOutage ? RepeatedReport.MIN_MILLIS : activity.idleLimitMicros() / 1_000;
        if (!isCountCurrent(now) || idleMillis < limitMillis) {
            return Optional.empty();
        }
        Optional<UnfinishedKanban.TrackedKanban> oldest = unfinished.oldest(lastCount.waiting());
        return Optional.of(new StuckQueue(
                instance.service(),
                instance.number(),
                idleMillis,
                limitMillis,
                lastCount.waiting(),
                lastCount.unacknowledged(),
                oldest.map(UnfinishedKanban.TrackedKanban::id).orElse(""),
                oldest.map(UnfinishedKanban.TrackedKanban::flow).orElse(""),
                hasOutage ? outage.text : ""));
    }

    /** Returns the text of the instance's warning. */
    String describeWarning(Instance instance, InstanceRoutes routes, Map<Instance, QueueHealth> queues) {
        // A camera sends its frames to the next microservices, its readers. When one is too slow, the camera's warning
        // says "a later service". Find the slow readers, so that their names can replace those words. A camera with N
        // readers has 2N frames in flight, so a reader with more than N frames in its queue is slow.
        var readers = routes.destinations(instance.service(), "", instance.number());
        String slowReaders = readers.stream()
                .filter(reader ->
                        queues.get(new Instance(reader.service(), reader.instanceNumber())) instanceof QueueHealth queue
                                && queue.lastCount.waiting() > readers.size())
                .map(reader -> reader.service())
                .collect(Collectors.joining(" or "));
        return slowReaders.isEmpty() ? warning.text : warning.text.replace("a later service", slowReaders);
    }

    /**
     * Returns whether the last count is still usable. A count is unusable after 30 s, or if the clock was set back to
     * before the count.
     */
    private boolean isCountCurrent(long now) {
        return now >= countedAt && now - countedAt <= 2 * COUNT_LAG_MICROS;
    }
}
