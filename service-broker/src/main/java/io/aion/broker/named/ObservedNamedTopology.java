package io.aion.broker.named;

import io.aion.broker.topology.NamedPolicies;
import io.aion.broker.topology.Policy;
import io.aion.topology.Names;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * The observed RabbitMQ objects that matter for the queues that services.yml names in {@code env}.
 *
 * <p>AION logs the messages of a microservice with {@code traced: yes}. That microservice writes to bridge queues,
 * which forward each message through the exchange "traced" to its real queue, with a copy for the kanban log.
 * "dead" is the name of the dead-letter exchange and its queue.
 *
 * @param self AION's user for the management API
 * @param worker AION's user for AMQP, which is often the same
 * @param virtualHosts the names of all virtual hosts
 * @param users the stored password of each user, by name
 * @param rights the permissions of each user in each virtual host
 * @param hosts the details of the virtual hosts in which AION manages or needs named queues
 */
public record ObservedNamedTopology(
        String self,
        String worker,
        Set<String> virtualHosts,
        Map<String, Account> users,
        Map<UserAccess, Rights> rights,
        Map<String, Host> hosts) {

    public ObservedNamedTopology {
        virtualHosts = Set.copyOf(virtualHosts);
        users = Map.copyOf(users);
        rights = Map.copyOf(rights);
        hosts = Map.copyOf(hosts);
    }

    /** Returns the virtual hosts that have the given queue for copies of traced messages. */
    public Set<String> copies(String queue) {
        return hosts.entrySet().stream()
                .filter(host -> host.getValue().copies(queue))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns the virtual hosts in which AION manages a "dead" queue, except AION's own. Only the desired hosts
     * and those in {@code before} count.
     */
    public Set<String> hostsWithDeadQueue(NamedTopology desired, Set<String> before) {
        return hosts.entrySet().stream()
                .filter(host -> !desired.isOwn(host.getKey())
                        && (desired.virtualHosts().contains(host.getKey()) || before.contains(host.getKey()))
                        && host.getValue().hasDeadQueue())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The observed state of a virtual host.
     *
     * @param deadExchange the type of the exchange "dead", if it exists
     * @param deadBound whether the queue "dead" is bound to the exchange "dead"
     * @param tracedExchange the type of the exchange "traced", if it exists
     * @param traced the bindings of the exchange "traced"
     * @param queues the queues by name
     * @param policies the policies by name
     */
    public record Host(
            Optional<String> deadExchange,
            boolean deadBound,
            Optional<String> tracedExchange,
            Set<QueueBinding> traced,
            Map<String, QueueInfo> queues,
            Map<String, Policy> policies) {

        /** A virtual host without any objects. */
        public static final Host EMPTY =
                new Host(Optional.empty(), false, Optional.empty(), Set.of(), Map.of(), Map.of());

        public Host {
            traced = Set.copyOf(traced);
            queues = Map.copyOf(queues);
            policies = Map.copyOf(policies);
        }

        /** Returns the named queues that AION manages, as recorded in its policy's pattern. */
        SortedSet<String> recorded() {
            return recorded(Policy.NAMED);
        }

        /** Returns the bridges that AION has created, as recorded in their policy's pattern. */
        SortedSet<String> recordedBridges() {
            return recorded(NamedPolicies.BRIDGES);
        }

        /** Returns the queues that the pattern of a policy lists. */
        private SortedSet<String> recorded(String name) {
            Policy policy = policies.get(name);
            return QueueNames.names(policy == null ? "" : policy.pattern());
        }

        private boolean hasDeadQueue() {
            return hasPolicy(Names.DEAD, NamedPolicies.PARKED);
        }

        /** Returns whether the given queue for copies of traced messages exists and is managed by AION. */
        public boolean copies(String queue) {
            return hasPolicy(queue, NamedPolicies.copies(queue));
        }

        /**
         * Returns whether a policy exists and governs a queue. A queue that shows no policy is assumed to have it,
         * because RabbitMQ reports the policy of a new queue seconds late.
         */
        private boolean hasPolicy(String queue, String policy) {
            QueueInfo info = queues.get(queue);
            return info != null
                    && policies.containsKey(policy)
                    && (info.policy().isEmpty() || info.policy().equals(policy));
        }
    }

    /** A binding to a queue. */
    public record QueueBinding(String queue, String key) {}

    /**
     * The observed state of a queue.
     *
     * @param plain whether it is a quorum queue without custom arguments. AION applies its policy only to such queues,
     *     because its size limit combined with a custom argument may drop messages. Besides, the policy sets a delivery
     *     limit, and RabbitMQ 4 applies such a policy only to quorum queues
     * @param policy the effective policy, or empty
     * @param messages the number of messages, if RabbitMQ has counted them
     * @param consumers the number of consumers
     * @param publishRate incoming messages per second
     * @param deliverRate delivered messages per second
     */
    public record QueueInfo(
            boolean plain,
            String policy,
            Optional<Long> messages,
            int consumers,
            Optional<Double> publishRate,
            Optional<Double> deliverRate) {}
}
