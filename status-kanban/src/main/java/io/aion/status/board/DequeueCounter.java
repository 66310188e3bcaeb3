package io.aion.status.board;

import io.aion.topology.Names.Instance;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the kanban that have left each queue since RabbitMQ's first count. This is the only sign of activity from a
 * program that uses AMQP directly instead of AION's client.
 */
final class DequeueCounter {

    private final Map<Instance, Long> dequeuedCounts = new HashMap<>();
    private final Map<Instance, Double> namedQueueRates = new HashMap<>();
    private @Nullable Map<Instance, ReportedDepths.ApiCounts> lastCounts;

    void update(ReportedDepths newDepths) {
        Map<Instance, ReportedDepths.ApiCounts> previousCounts =
                lastCounts == null ? newDepths.apiCounts() : lastCounts;
        newDepths.apiCounts().forEach((instance, count) -> {
            long previouslyDequeued =
                    previousCounts.get(instance) instanceof ReportedDepths.ApiCounts previous ? previous.dequeued() : 0;
            // RabbitMQ counts from 0 again after a restart.
            dequeuedCounts.merge(
                    instance,
                    count.dequeued() < previouslyDequeued ? count.dequeued() : count.dequeued() - previouslyDequeued,
                    Long::sum);
        });
        dequeuedCounts.keySet().retainAll(newDepths.apiCounts().keySet());
        lastCounts = newDepths.apiCounts();
        namedQueueRates.clear();
        namedQueueRates.putAll(newDepths.namedQueueRates());
    }

    void resetRates() {
        namedQueueRates.replaceAll((_, _) -> 0.0);
    }

    /**
     * Returns how many messages an instance takes each second from a queue named in its {@code env}, or null if it
     * reads none.
     */
    @Nullable
    Double namedQueueRate(Instance instance) {
        return namedQueueRates.get(instance);
    }

    long count(Instance instance) {
        return dequeuedCounts.getOrDefault(instance, 0L);
    }
}
