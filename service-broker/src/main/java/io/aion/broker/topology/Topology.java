package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.topology.Names;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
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

    /** The number of ready kanban at which a {@linkplain #withShortQueues short queue} refuses more. */
    public static final long SHORT_QUEUE_LENGTH = 16;

    public Topology {
        exchanges = Collections.unmodifiableMap(new LinkedHashMap<>(exchanges));
        queues = Collections.unmodifiableMap(new LinkedHashMap<>(queues));
        bindings = Collections.unmodifiableSet(new LinkedHashSet<>(bindings));
        policies = Collections.unmodifiableMap(new LinkedHashMap<>(policies));
        successors = Map.copyOf(successors);
    }

    /** Returns this topology with policies that make the given queues of receivers refuse kanban early. */
    public Topology withShortQueues(List<String> names) {
        if (names.isEmpty()) {
            return this;
        }
        String pattern = names.stream().map(Policy::escapeRegex).collect(Collectors.joining("|", "^(", ")$"));
        Map<String, Policy> all = new LinkedHashMap<>(policies);
        for (String name : List.of(Policy.PREFIX + "before", Policy.FAST)) {
            if (policies.get(name) instanceof Policy usual) {
                Map<String, Object> definition = new LinkedHashMap<>(usual.definition());
                definition.put("max-length", SHORT_QUEUE_LENGTH);
                all.put(name + Policy.SHORT_SUFFIX, new Policy(name + Policy.SHORT_SUFFIX, pattern, definition));
            }
        }
        return new Topology(exchanges, queues, bindings, all, successors, ruleQueues);
    }

    /**
     * Returns this topology with the bridge queues that its rules already have, and their policies. A rule needs no
     * bridge, but the program that it replaces may still send to one.
     */
    Topology withExistingBridges(ObservedTopology observed) {
        Map<String, Queue> allQueues = new LinkedHashMap<>(queues);
        Map<String, Policy> allPolicies = new LinkedHashMap<>(policies);
        for (String queue : ruleQueues) {
            Names.Instance rule = Names.instanceOf(queue);
            String bridge = Names.toQueue(rule.service(), rule.number());
            if (observed.queues().get(bridge) instanceof ObservedQueue existing && Ownership.owns(existing.queue())) {
                allQueues.put(bridge, existing.queue());
                allPolicies.compute(
                        Policy.PREFIX + bridge, (name, _) -> observed.policies().get(name));
            }
        }
        return new Topology(exchanges, allQueues, bindings, allPolicies, successors, ruleQueues);
    }

    /** Returns the destination queues of the given bindings. */
    public static Set<String> boundQueues(Set<Binding> bindings) {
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
