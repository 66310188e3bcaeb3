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
 * @param counted the management API's counts, all taken at the same time. In contrast, {@code waiting} may be the sum
 *     of a newer count of ready kanban and an older count of unacknowledged ones. It then misses the kanban that were
 *     delivered between the two counts
 * @param dead the depth of the dead-letter queue
 * @param unrouted the number of kanban that had no next service
 * @param namedRates the messages per second that each instance consumes from a queue named in its {@code env}
 * @param lossUnknownSince the earliest time at which a queue named in an {@code env} became full. Only queues that were
 *     full in the last day are considered. RabbitMQ may have dropped messages since then, which can't be counted
 */
public record Depths(
        Map<Instance, Long> waiting,
        Map<Instance, Count> counted,
        long dead,
        long unrouted,
        Map<Instance, Double> namedRates,
        Optional<Instant> lossUnknownSince) {
    public Depths {
        waiting = Map.copyOf(waiting);
        counted = Map.copyOf(counted);
    }

    /**
     * Returns the depths without the kanban that rules have processed but not yet acknowledged. Rules are built-in
     * microservices, such as alarms, and acknowledge only every few seconds.
     *
     * @param stillWaiting given an instance and its number of unacknowledged kanban, returns how many are still
     *     unprocessed
     */
    public Depths withHeld(BiFunction<Instance, Long, Long> stillWaiting) {
        Map<Instance, Long> lengths = new HashMap<>(waiting);
        Map<Instance, Count> counts = new HashMap<>();
        counted.forEach((instance, count) -> {
            long done = count.held() - stillWaiting.apply(instance, count.held());
            lengths.computeIfPresent(instance, (_, length) -> length - done);
            counts.put(instance, new Count(count.waiting() - done, count.held() - done, count.left()));
        });
        return new Depths(lengths, counts, dead, unrouted, namedRates, lossUnknownSince);
    }

    /**
     * Converts the depths from messages to kanban. A batch is one message with many kanban, which RabbitMQ counts once.
     */
    Depths withBatches(Map<Instance, QueueHealth> queues, long now) {
        Map<Instance, Long> lengths = new HashMap<>(waiting);
        Map<Instance, Count> counts = new HashMap<>();
        counted.forEach((instance, count) -> {
            long more = queues.get(instance) instanceof QueueHealth queue
                    ? queue.batches.uncounted(Math.max(0, count.waiting()), now)
                    : 0;
            lengths.computeIfPresent(instance, (_, length) -> length + more);
            counts.put(instance, new Count(count.waiting() + more, count.held(), count.left()));
        });
        return new Depths(lengths, counts, dead, unrouted, namedRates, lossUnknownSince);
    }

    /**
     * The management API's counts for one queue.
     *
     * @param waiting all kanban in the queue, including {@code held}
     * @param held the kanban that were delivered but not acknowledged
     * @param left the kanban that have left the queue since RabbitMQ started counting
     */
    public record Count(long waiting, long held, long left) {}
}
