package io.aion.status.board;

import io.aion.topology.Names.Instance;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The queue depths that RabbitMQ last reported.
 *
 * @param waiting the depth of each instance's queue, including unacknowledged kanban; an instance without an entry has
 *     no queue
 * @param apiCounts the management API's counts, all taken at the same time. In contrast, {@code waiting} may be the sum
 *     of a newer count of ready kanban and an older count of unacknowledged ones. It then misses the kanban that were
 *     delivered between the two counts
 * @param dead the depth of the dead-letter queue
 * @param unrouted the number of kanban that had no next service
 * @param namedQueueRates the messages per second that each instance consumes from a queue named in its {@code env}
 * @param lossUnknownSince the earliest time at which a queue named in an {@code env} became full. Only queues that were
 *     full in the last day are considered. RabbitMQ may have dropped messages since then, which can't be counted
 */
public record ReportedDepths(
        Map<Instance, Long> waiting,
        Map<Instance, ApiCounts> apiCounts,
        long dead,
        long unrouted,
        Map<Instance, Double> namedQueueRates,
        Optional<Instant> lossUnknownSince) {
    public ReportedDepths {
        waiting = Map.copyOf(waiting);
        apiCounts = Map.copyOf(apiCounts);
    }

    /**
     * Returns the depths without the kanban that rules have processed but not yet acknowledged. Rules are built-in
     * microservices, such as alarms, and acknowledge only every few seconds.
     *
     * @param unprocessedCount given an instance and its number of unacknowledged kanban, returns how many are still
     *     unprocessed
     */
    public ReportedDepths withoutProcessed(BiFunction<Instance, Long, Long> unprocessedCount) {
        Map<Instance, Long> depths = new HashMap<>(waiting);
        Map<Instance, ApiCounts> counts = new HashMap<>();
        apiCounts.forEach((instance, count) -> {
            long processed = count.unacknowledged() - unprocessedCount.apply(instance, count.unacknowledged());
            depths.computeIfPresent(instance, (_, depth) -> depth - processed);
            counts.put(
                    instance,
                    new ApiCounts(count.waiting() - processed, count.unacknowledged() - processed, count.dequeued()));
        });
        return new ReportedDepths(depths, counts, dead, unrouted, namedQueueRates, lossUnknownSince);
    }

    /**
     * Converts the depths from messages to kanban. A batch is one message with many kanban, which RabbitMQ counts once.
     */
    ReportedDepths withBatchesExpanded(Map<Instance, QueueHealth> queues, long now) {
        Map<Instance, Long> depths = new HashMap<>(waiting);
        Map<Instance, ApiCounts> counts = new HashMap<>();
        apiCounts.forEach((instance, count) -> {
            long extraKanban = queues.get(instance) instanceof QueueHealth queue
                    ? queue.batches.extraKanbanCount(Math.max(0, count.waiting()), now)
                    : 0;
            depths.computeIfPresent(instance, (_, depth) -> depth + extraKanban);
            counts.put(
                    instance, new ApiCounts(count.waiting() + extraKanban, count.unacknowledged(), count.dequeued()));
        });
        return new ReportedDepths(depths, counts, dead, unrouted, namedQueueRates, lossUnknownSince);
    }

    /**
     * The management API's counts for one queue.
     *
     * @param waiting all kanban in the queue, including {@code unacknowledged}
     * @param unacknowledged the kanban that were delivered but not acknowledged
     * @param dequeued the kanban that have left the queue since RabbitMQ started counting
     */
    public record ApiCounts(long waiting, long unacknowledged, long dequeued) {}
}
