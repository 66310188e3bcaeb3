package io.aion.broker.topology;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The desired RabbitMQ topology.
 *
 * @param exchanges the exchanges by name
 * @param queues the queues by name
 * @param bindings all bindings
 * @param policies the policies by name
 * @param successors the new identity of each renamed service, by old name; its waiting kanban are moved there
 * @param ruleQueues the input queues of rules, which are microservices that run inside AION
 */
public record Topology(
        Map<String, Exchange> exchanges,
        Map<String, Queue> queues,
        Set<Binding> bindings,
        Map<String, Policy> policies,
        Map<String, Successor> successors,
        Set<String> ruleQueues) {

    public Topology {
        exchanges = Collections.unmodifiableMap(new LinkedHashMap<>(exchanges));
        queues = Collections.unmodifiableMap(new LinkedHashMap<>(queues));
        bindings = Collections.unmodifiableSet(new LinkedHashSet<>(bindings));
        policies = Collections.unmodifiableMap(new LinkedHashMap<>(policies));
        successors = Map.copyOf(successors);
    }

    /** Returns the destination queues of the given bindings. */
    static Set<String> boundQueues(Set<Binding> bindings) {
        return bindings.stream()
                .filter(Binding::toQueue)
                .map(Binding::destination)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The new identity of a renamed service.
     *
     * @param service its new name
     * @param scale its number of instances
     */
    public record Successor(String service, int scale) {}
}
