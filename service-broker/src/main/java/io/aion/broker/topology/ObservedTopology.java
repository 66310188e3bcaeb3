package io.aion.broker.topology;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All objects in AION's virtual host, including those that AION did not create.
 *
 * @param exchanges the exchanges by name, except RabbitMQ's built-in ones
 * @param queues the queues by name
 * @param bindings the bindings, except those of the default exchange
 * @param policies the policies by name
 */
public record ObservedTopology(
        Map<String, Exchange> exchanges,
        Map<String, ObservedQueue> queues,
        Set<Binding> bindings,
        Map<String, Policy> policies) {

    public ObservedTopology {
        exchanges = Collections.unmodifiableMap(new LinkedHashMap<>(exchanges));
        queues = Collections.unmodifiableMap(new LinkedHashMap<>(queues));
        bindings = Collections.unmodifiableSet(new LinkedHashSet<>(bindings));
        policies = Collections.unmodifiableMap(new LinkedHashMap<>(policies));
    }

    /** Returns the queues that have a binding. */
    Set<String> boundQueues() {
        return Topology.boundQueues(bindings);
    }

    /**
     * The observed state of a queue.
     *
     * @param queue its name and kind
     * @param messages the number of kanban, including unacknowledged ones; -1 if RabbitMQ has not counted them yet
     * @param consumers the number of consumers
     * @param emptySince the time since which every poll has found it empty
     * @param idleSince the time since which every poll has found it empty and unbound
     * @param firstSeenAt when it was first observed
     */
    public record ObservedQueue(
            Queue queue,
            long messages,
            int consumers,
            Optional<Instant> emptySince,
            Optional<Instant> idleSince,
            Instant firstSeenAt) {}
}
