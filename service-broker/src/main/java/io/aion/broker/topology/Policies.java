package io.aion.broker.topology;

import io.aion.kanban.Kanban;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.topology.Names;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Builds the policies of a topology. They hold the settings that may change later: limits, overflow, dead-lettering and
 * retention.
 */
final class Policies {

    /**
     * A delivery limit that is in effect unlimited, because receivers count attempts themselves. By default RabbitMQ 4
     * silently drops a message at its 21st delivery. The value -1 can't be used, because it makes RabbitMQ 3.10 drop a
     * message immediately.
     */
    private static final long DELIVERY_LIMIT = 1_000_000;

    /**
     * The policy of the temporary queues into which batches of readings are unpacked. It has no size limit, because
     * unpacking enlarges a backlog, and the reader starts only when all batches are unpacked.
     */
    static final Policy UNPACKED_QUEUES_POLICY = new Policy(
            Policy.UNPACKED,
            "^" + Policy.escapeRegex(Names.BEFORE_PREFIX) + ".*" + Policy.escapeRegex(Names.UNPACKED_SUFFIX) + "$",
            Map.of("delivery-limit", DELIVERY_LIMIT));

    private Policies() {}

    /**
     * Returns the policies by name. There is one each for input queues ("before"), queues for other devices ("device"),
     * wake-up signals ("activate"), dead and unrouted kanban ("parked") and the log. Each sending program gets one for
     * its bridge queue ("to"). Classic input queues, if there are any, get the policy "fast".
     */
    static Map<String, Policy> of(TopologyLimits limits, Collection<Microservice> services, boolean isCluster) {
        Map<String, Policy> policies = new LinkedHashMap<>();
        Map<String, Object> inputDefinition = inputQueue(limits);
        add(policies, "before", "^" + Policy.escapeRegex(Names.BEFORE_PREFIX), inputDefinition);
        // A 'fast' microservice has a classic queue instead of a quorum queue.
        if (!isCluster && services.stream().anyMatch(Microservice::fast)) {
            policies.put(
                    Policy.FAST,
                    new Policy(Policy.FAST, "^" + Policy.escapeRegex(Names.BEFORE_PREFIX), fastQueue(limits)));
        }
        add(policies, "device", "^" + Policy.escapeRegex(Names.DEVICE_PREFIX), inputDefinition);
        add(
                policies,
                "activate",
                "^" + Policy.escapeRegex(Names.ACTIVATE_PREFIX),
                Map.of("max-length", 1L, "overflow", "drop-head"));
        add(policies, "parked", "^(" + Names.DEAD + "|" + Names.UNROUTED + ")$", parkedQueue(limits));
        add(
                policies,
                "log",
                "^" + Policy.escapeRegex(Names.LOG_STREAM) + "$",
                Map.of(
                        "max-length-bytes", limits.logBytes(),
                        "max-age", limits.logAge().toSeconds() + "s",
                        "stream-max-segment-size-bytes", limits.logSegmentBytes()));
        services.stream().filter(InstanceRoutes::hasBridge).forEach(service -> {
            for (int instanceNumber = 1; instanceNumber <= service.scale(); instanceNumber++) {
                addBridge(policies, service.name(), instanceNumber, limits);
            }
        });
        return policies;
    }

    /** Returns the policy definition for an input queue. */
    static Map<String, Object> inputQueue(TopologyLimits limits) {
        return Map.of(
                "max-length-bytes",
                limits.queueBytes(),
                "overflow",
                "reject-publish",
                "delivery-limit",
                DELIVERY_LIMIT,
                "dead-letter-exchange",
                Names.DEAD,
                "dead-letter-strategy",
                "at-least-once");
    }

    /** Returns the definition of {@link #inputQueue} without the settings that only quorum queues support. */
    private static Map<String, Object> fastQueue(TopologyLimits limits) {
        return Map.of(
                "max-length-bytes",
                limits.queueBytes(),
                "overflow",
                "reject-publish",
                "dead-letter-exchange",
                Names.DEAD);
    }

    /** Returns the policy definition for the queues {@code dead} and {@code unrouted}. */
    static Map<String, Object> parkedQueue(TopologyLimits limits) {
        return Map.of(
                "max-length-bytes",
                limits.parkedBytes(),
                "overflow",
                "reject-publish",
                "delivery-limit",
                DELIVERY_LIMIT);
    }

    /**
     * Adds the policy of an instance's bridge queue, {@code to.<service>.<NNN>}. Its messages expire immediately, and
     * are dead-lettered to the service's exchange as the output of that instance.
     */
    private static void addBridge(
            Map<String, Policy> policies, String service, int instanceNumber, TopologyLimits limits) {
        String queue = Names.toQueue(service, instanceNumber);
        Map<String, Object> definition = new HashMap<>(inputQueue(limits));
        definition.put("message-ttl", 0L);
        definition.put("dead-letter-exchange", Names.afterExchange(service));
        definition.put("dead-letter-routing-key", Names.afterKey(Kanban.DEFAULT_KEY, instanceNumber));
        add(policies, queue, "^" + Policy.escapeRegex(queue) + "$", definition);
    }

    private static void add(Map<String, Policy> policies, String name, String pattern, Map<String, Object> definition) {
        policies.put(Policy.PREFIX + name, new Policy(Policy.PREFIX + name, pattern, definition));
    }
}
