package io.aion.broker.named;

import io.aion.broker.named.ObservedNamedTopology.ObservedHost;
import io.aion.broker.named.ObservedNamedTopology.QueueBinding;
import io.aion.broker.named.ObservedNamedTopology.QueueInfo;
import io.aion.broker.topology.NamedPolicies;
import io.aion.broker.topology.Policy;
import io.aion.broker.topology.QueueSize;
import io.aion.broker.topology.TopologyLimits;
import io.aion.topology.Names;
import io.aion.topology.TracedRoute;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans the bridges in one virtual host.
 *
 * <p>If services.yml sets {@code traced} for a microservice, AION logs the messages that the microservice sends to the
 * queues named in its {@code env}. The microservice then writes to a <em>bridge</em> instead of its real output queue,
 * the <em>target</em>. A bridge is a queue that passes each message to an exchange. The exchange delivers the message
 * to the target, and a copy to the kanban log.
 *
 * <p>The objects are created from the receiving end backwards, with the bridges last. Nothing is deleted, so an unused
 * bridge still forwards its remaining messages.
 */
final class BridgePlan {

    private static final String TOPIC = "topic";

    private final SortedMap<String, TracedRoute> plannedBridges = new TreeMap<>();
    private final ObservedHost host;
    private final String hostName;
    private final boolean isOwnHost;
    /** The queue that collects the copies for the log in a virtual host other than AION's own. */
    private final String copyQueue;
    /** Whether this virtual host contains the kanban log and any microservice is traced. */
    private final boolean receivesLogCopies;

    private final TopologyLimits limits;
    /** The existing and planned bridges. The bridge policy, which makes them forward messages, lists each by name. */
    private final SortedSet<String> bridgesInPolicy = new TreeSet<>();

    private final Map<QueueId, String> conflicts = new TreeMap<>();

    /**
     * Decides which of the desired bridges can be set up, and records the reason for each that cannot.
     *
     * @param host the observed state of the virtual host
     * @param namedQueues the queues from services.yml that exist or are created before the bridges
     */
    BridgePlan(
            NamedTopology desired,
            ObservedHost host,
            String hostName,
            TopologyLimits limits,
            SortedSet<String> namedQueues) {
        this.host = host;
        this.hostName = hostName;
        this.isOwnHost = desired.isOwnHost(hostName);
        this.copyQueue = desired.copyQueue();
        this.receivesLogCopies = isOwnHost && !desired.bridges().isEmpty();
        this.limits = limits;
        int patternLength = 0;
        for (String bridge : host.managedBridges()) {
            QueueInfo existing = host.queues().get(bridge);
            if (existing != null && existing.isPlain()) {
                bridgesInPolicy.add(bridge);
                patternLength += VirtualHostPlan.patternLength(bridge);
            }
        }
        for (Map.Entry<QueueId, TracedRoute> entry : desired.bridges().entrySet()) {
            if (!entry.getKey().virtualHost().equals(hostName)) {
                continue;
            }
            String bridge = entry.getKey().name();
            patternLength += bridgesInPolicy.contains(bridge) ? 0 : VirtualHostPlan.patternLength(bridge);
            String conflict = findConflict(bridge, entry.getValue(), namedQueues, patternLength);
            if (conflict.isEmpty()) {
                plannedBridges.put(bridge, entry.getValue());
                bridgesInPolicy.add(bridge);
            } else {
                conflicts.put(entry.getKey(), conflict);
            }
        }
    }

    /**
     * Returns why a bridge can't be set up, or an empty string if it can.
     *
     * @param patternLength the length of the policy's pattern with this bridge included
     */
    private String findConflict(String bridge, TracedRoute route, SortedSet<String> namedQueues, int patternLength) {
        QueueInfo existing = host.queues().get(bridge);
        String exchangeType = host.tracedExchangeType().orElse(TOPIC);
        if (!exchangeType.equals(TOPIC)) {
            return "the exchange '" + TracedRoute.EXCHANGE + "' exists as " + exchangeType + " but should be " + TOPIC
                    + "; nothing was changed. Delete that exchange so that AION can recreate it, or remove 'traced' from services.yml";
        }
        if (existing != null && !existing.isPlain()) {
            return "the option 'traced' needs this queue name, but a queue with other properties already has it; nothing was changed. Delete that queue, or remove"
                    + " 'traced' from services.yml";
        }
        if (existing != null
                && !existing.policy().isEmpty()
                && !existing.policy().equals(NamedPolicies.BRIDGE_POLICY)) {
            return "the policy '" + existing.policy()
                    + "' applies to this queue and would stop its messages from being forwarded. Exclude queue names that begin with 'to.'"
                    + " from that policy";
        }
        if (existing != null && existing.policy().isEmpty() && existing.consumers() > 0) {
            return "the option 'traced' needs this queue name, but an existing queue with that name has consumers; nothing was changed. Rename that queue, or remove"
                    + " 'traced' from services.yml";
        }
        QueueInfo existingCopyQueue = isOwnHost ? null : host.queues().get(copyQueue);
        if (existingCopyQueue != null
                && (!existingCopyQueue.isPlain()
                        || !(existingCopyQueue.policy().isEmpty()
                                || existingCopyQueue.policy().equals(NamedPolicies.logCopiesPolicyName(copyQueue))))) {
            return "the queue '" + copyQueue + "' exists with other properties or another policy; nothing was changed. "
                    + "Delete that queue, or remove 'traced' from services.yml";
        }
        if (!host.queues().containsKey(route.target()) && !namedQueues.contains(route.target())) {
            return "the target queue '" + route.target() + "' does not exist";
        }
        return patternLength > VirtualHostPlan.MAX_PATTERN_LENGTH ? VirtualHostPlan.TOO_MANY_QUEUES_REASON : "";
    }

    /** Returns the reason for each bridge that can't be set up. */
    Map<QueueId, String> conflicts() {
        return conflicts;
    }

    /** Returns whether this virtual host has or needs bridges, or receives copies for the log. */
    boolean isNeeded() {
        return !bridgesInPolicy.isEmpty() || receivesLogCopies;
    }

    /** Returns the bridges that are fully set up, so that no message sent to them is lost. */
    SortedSet<QueueId> readyBridges() {
        SortedSet<QueueId> ready = new TreeSet<>();
        plannedBridges.forEach((bridge, route) -> {
            QueueInfo existing = host.queues().get(bridge);
            if (existing != null
                    && existing.policy().equals(NamedPolicies.BRIDGE_POLICY)
                    && host.tracedBindings()
                            .contains(new QueueBinding(route.target(), TracedRoute.bindingKeyFor(route.target())))
                    && host.tracedBindings().contains(copyBinding())) {
                ready.add(new QueueId(hostName, bridge));
            }
        });
        return ready;
    }

    /** Appends the actions that set up the policy, the exchange, the bindings and the bridges, in that order. */
    void addActions(List<NamedQueueAction> actions, QueueSize sizeLimit) {
        if (!isNeeded()) {
            return;
        }
        if (!bridgesInPolicy.isEmpty()) {
            putPolicyIfChanged(
                    NamedPolicies.forBridges(QueueNamePattern.of(bridgesInPolicy), limits, sizeLimit), actions);
        }
        if ((plannedBridges.isEmpty() && !receivesLogCopies)
                || !host.tracedExchangeType().orElse(TOPIC).equals(TOPIC)) {
            return;
        }
        if (host.tracedExchangeType().isEmpty()) {
            actions.add(new NamedQueueAction.MakeExchange(hostName, TracedRoute.EXCHANGE, TOPIC));
        }
        routeCopies(actions);
        new TreeSet<>(plannedBridges.values().stream().map(TracedRoute::target).toList())
                .forEach(target -> bindIfMissing(new QueueBinding(target, TracedRoute.bindingKeyFor(target)), actions));
        for (String bridge : plannedBridges.keySet()) {
            if (!host.queues().containsKey(bridge)) {
                actions.add(new NamedQueueAction.MakeQueue(new QueueId(hostName, bridge)));
            }
        }
    }

    /** Routes the copies to the log queue in AION's own virtual host, or to the copy queue in any other. */
    private void routeCopies(List<NamedQueueAction> actions) {
        if (!isOwnHost) {
            QueueInfo existing = host.queues().get(copyQueue);
            putPolicyIfChanged(NamedPolicies.logCopiesPolicy(copyQueue, limits), actions);
            if (existing == null) {
                actions.add(new NamedQueueAction.MakeQueue(new QueueId(hostName, copyQueue)));
            }
            bindIfMissing(copyBinding(), actions);
        } else if (host.queues().containsKey(Names.LOG_STREAM)) {
            // The log queue is created by another reconciler, so it may be missing briefly.
            bindIfMissing(copyBinding(), actions);
        }
    }

    /** Returns the binding that receives the copies for the log. */
    private QueueBinding copyBinding() {
        return isOwnHost
                ? new QueueBinding(Names.LOG_STREAM, TracedRoute.ALL_BINDING_KEY)
                : new QueueBinding(copyQueue, TracedRoute.LOCAL_BINDING_KEY);
    }

    private void bindIfMissing(QueueBinding binding, List<NamedQueueAction> actions) {
        if (!host.tracedBindings().contains(binding)) {
            actions.add(new NamedQueueAction.Bind(
                    TracedRoute.EXCHANGE, new QueueId(hostName, binding.queue()), binding.routingKey()));
        }
    }

    private void putPolicyIfChanged(Policy policy, List<NamedQueueAction> actions) {
        if (!policy.equals(host.policies().get(policy.name()))) {
            actions.add(new NamedQueueAction.PutPolicy(hostName, policy));
        }
    }
}
