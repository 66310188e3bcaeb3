package io.aion.broker.topology;

import io.aion.topology.Names;
import io.aion.topology.TracedRoute;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the RabbitMQ policies for named queues, which users name in the environment variables ({@code env}) of their
 * microservices.
 *
 * <p>With {@code traced: yes}, AION also logs what a microservice sends to such a queue. The microservice then
 * publishes to an intermediate queue, called a <em>bridge</em>. RabbitMQ forwards each message from the bridge to both
 * the target queue and the log.
 *
 * <p>The log is in AION's own virtual host. In other virtual hosts, the copies for the log first wait in a separate
 * queue.
 */
public final class NamedPolicies {

    /** The name of the policy for the dead-letter queue, {@code dead}, outside AION's own virtual host. */
    public static final String DEAD_LETTER_POLICY = Policy.PREFIX + "parked";

    /**
     * The name of the policy for bridges, the queues {@code to.<service>.<NNN>.<target>} that forward a traced
     * microservice's output.
     */
    public static final String BRIDGE_POLICY = Policy.NAMED + ".bridges";

    private NamedPolicies() {}

    /** Returns the policy for the named queues that match a pattern. */
    public static Policy forNamedQueues(String pattern, TopologyLimits limits, QueueSize sizeLimit) {
        Map<String, Object> definition = new HashMap<>(Policies.inputQueue(limits));
        definition.put("max-length-bytes", sizeLimit.bytes());
        definition.put("max-length", sizeLimit.messages());
        return new Policy(Policy.NAMED, pattern, definition);
    }

    /** Returns the size limit that a policy sets, or empty if it lacks one, like the policies of earlier releases. */
    public static Optional<QueueSize> limitOf(Policy policy) {
        return policy.definition().get("max-length-bytes") instanceof Long bytes
                        && policy.definition().get("max-length") instanceof Long messages
                ? Optional.of(new QueueSize(bytes, messages))
                : Optional.empty();
    }

    /**
     * Returns the policy for bridges. A bridge forwards by dead-lettering: its messages expire immediately, and are
     * dead-lettered with the bridge's name as their routing key. Dead-lettering is at-least-once, so the messages stay
     * in the bridge while the target queue is full.
     */
    public static Policy forBridges(String pattern, TopologyLimits limits, QueueSize sizeLimit) {
        Map<String, Object> definition =
                new HashMap<>(forNamedQueues(pattern, limits, sizeLimit).definition());
        definition.put("message-ttl", 0L);
        definition.put("dead-letter-exchange", TracedRoute.EXCHANGE);
        return new Policy(BRIDGE_POLICY, pattern, definition);
    }

    /** Returns the name of the policy for the given queue, in which copies wait for the log. */
    public static String logCopiesPolicyName(String queue) {
        return Policy.NAMED + "." + queue;
    }

    /**
     * Returns the policy for the given queue, in which copies wait for the log. When the queue is full, it drops the
     * oldest copies. It must not reject them: at-least-once dead-lettering waits for every target queue, so logging
     * would block the messages themselves.
     */
    public static Policy logCopiesPolicy(String queue, TopologyLimits limits) {
        Map<String, Object> definition = new HashMap<>(Policies.parkedQueue(limits));
        definition.put("overflow", "drop-head");
        return new Policy(logCopiesPolicyName(queue), "^" + Policy.escapeRegex(queue) + "$", definition);
    }

    /** Returns the policy for {@code dead}. */
    public static Policy forDeadLetters(TopologyLimits limits) {
        return new Policy(DEAD_LETTER_POLICY, "^" + Names.DEAD + "$", Policies.parkedQueue(limits));
    }
}
