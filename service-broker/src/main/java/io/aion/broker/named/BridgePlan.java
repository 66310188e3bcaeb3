package io.aion.broker.named;

import io.aion.broker.named.ObservedNamedTopology.Host;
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
 * Plans the bridges in one virtual host. A microservice is <em>traced</em> if services.yml sets {@code traced}. AION
 * then logs its output to the queues that it names in {@code env}. For that, the microservice writes to a
 * <em>bridge</em>, a queue that stands in for the real output queue (the target). The bridge passes each message to an
 * exchange, which delivers the message to the target and a copy to the kanban log.
 *
 * <p>The objects are created from the receiving end backwards, with the bridges last. Nothing is deleted, so an unused
 * bridge still forwards its remaining messages.
 */
final class BridgePlan {

    private static final String TOPIC = "topic";

    private final SortedMap<String, TracedRoute> planned = new TreeMap<>();
    private final Host host;
    private final String hostName;
    private final boolean isOwnHost;
    /** The queue that collects the copies for the log in a virtual host other than AION's own. */
    private final String copyQueue;
    /** Whether this virtual host contains the kanban log and any microservice is traced. */
    private final boolean holdsLog;

    private final TopologyLimits limits;
    /** The existing and planned bridges. The bridge policy, which makes them forward messages, lists each by name. */
    private final SortedSet<String> covered = new TreeSet<>();

    private final Map<QueueId, String> refused = new TreeMap<>();

    /**
     * Decides which of the desired bridges can be set up, and records the reason for each that cannot.
     *
     * @param host the observed state of the virtual host
     * @param named the queues from services.yml that exist or are created before the bridges
     */
    BridgePlan(NamedTopology desired, Host host, String hostName, TopologyLimits limits, SortedSet<String> named) {
        this.host = host;
        this.hostName = hostName;
        this.isOwnHost = desired.isOwn(hostName);
        this.copyQueue = desired.copyQueue();
        this.holdsLog = isOwnHost && !desired.bridges().isEmpty();
        this.limits = limits;
        int length = 0;
        for (String bridge : host.recordedBridges()) {
            QueueInfo existing = host.queues().get(bridge);
            if (existing != null && existing.plain()) {
                covered.add(bridge);
                length += HostPlan.patternLength(bridge);
            }
        }
        for (Map.Entry<QueueId, TracedRoute> entry : desired.bridges().entrySet()) {
            if (!entry.getKey().virtualHost().equals(hostName)) {
                continue;
            }
            String bridge = entry.getKey().name();
            length += covered.contains(bridge) ? 0 : HostPlan.patternLength(bridge);
            String conflict = findConflict(bridge, entry.getValue(), named, length);
            if (conflict.isEmpty()) {
                planned.put(bridge, entry.getValue());
                covered.add(bridge);
            } else {
                refused.put(entry.getKey(), conflict);
            }
        }
    }

    /**
     * Returns why a bridge can't be set up, or an empty string if it can.
     *
     * @param length the length of the policy's pattern with this bridge included
     */
    private String findConflict(String bridge, TracedRoute traced, SortedSet<String> named, int length) {
        QueueInfo existing = host.queues().get(bridge);
        String type = host.tracedExchange().orElse(TOPIC);
        if (!type.equals(TOPIC)) {
            return "the exchange '" + TracedRoute.EXCHANGE + "' exists as " + type + " but should be " + TOPIC
                    + "; nothing was changed. Rename it, or remove 'traced'";
        }
        if (existing != null && !existing.plain()) {
            return "a queue with this name exists with other properties; nothing was changed. Delete it, or remove"
                    + " 'traced'";
        }
        if (existing != null
                && !existing.policy().isEmpty()
                && !existing.policy().equals(NamedPolicies.BRIDGES)) {
            return "the policy '" + existing.policy() + "' applies to it and would keep messages in it; "
                    + "exclude names that begin with 'to.' from that policy";
        }
        if (existing != null && existing.policy().isEmpty() && existing.consumers() > 0) {
            return "a queue with this name exists and has consumers; nothing was changed. Rename it, or remove"
                    + " 'traced'";
        }
        QueueInfo log = isOwnHost ? null : host.queues().get(copyQueue);
        if (log != null
                && (!log.plain()
                        || !(log.policy().isEmpty() || log.policy().equals(NamedPolicies.copies(copyQueue))))) {
            return "the queue '" + copyQueue + "' exists with other properties or another policy; nothing was changed. "
                    + "Delete it, or remove 'traced'";
        }
        if (!host.queues().containsKey(traced.target()) && !named.contains(traced.target())) {
            return "the queue '" + traced.target() + "', its target, does not exist";
        }
        return length > HostPlan.MAX_PATTERN_LENGTH ? HostPlan.TOO_MANY : "";
    }

    /** Returns the reason for each bridge that can't be set up. */
    Map<QueueId, String> refused() {
        return refused;
    }

    /** Returns whether this virtual host has or needs bridges, or receives copies for the log. */
    boolean isNeeded() {
        return !covered.isEmpty() || holdsLog;
    }

    /** Returns the bridges that are fully set up, so that no message sent to them is lost. */
    SortedSet<QueueId> readyBridges() {
        SortedSet<QueueId> ready = new TreeSet<>();
        planned.forEach((bridge, traced) -> {
            QueueInfo existing = host.queues().get(bridge);
            if (existing != null
                    && existing.policy().equals(NamedPolicies.BRIDGES)
                    && host.traced().contains(new QueueBinding(traced.target(), TracedRoute.bindingKeyFor(traced.target())))
                    && host.traced().contains(copyBinding())) {
                ready.add(new QueueId(hostName, bridge));
            }
        });
        return ready;
    }

    /** Appends the actions that set up the policy, the exchange, the bindings and the bridges, in that order. */
    void addActions(List<NamedAction> actions, QueueSize limit) {
        if (!isNeeded()) {
            return;
        }
        if (!covered.isEmpty()) {
            putPolicy(NamedPolicies.bridges(QueueNames.pattern(covered), limits, limit), actions);
        }
        if ((planned.isEmpty() && !holdsLog)
                || !host.tracedExchange().orElse(TOPIC).equals(TOPIC)) {
            return;
        }
        if (host.tracedExchange().isEmpty()) {
            actions.add(new NamedAction.MakeExchange(hostName, TracedRoute.EXCHANGE, TOPIC));
        }
        routeCopies(actions);
        new TreeSet<>(planned.values().stream().map(TracedRoute::target).toList())
                .forEach(target -> bind(new QueueBinding(target, TracedRoute.bindingKeyFor(target)), actions));
        for (String bridge : planned.keySet()) {
            if (!host.queues().containsKey(bridge)) {
                actions.add(new NamedAction.MakeQueue(new QueueId(hostName, bridge)));
            }
        }
    }

    /** Routes the copies to the log queue in AION's own virtual host, or to the copy queue in any other. */
    private void routeCopies(List<NamedAction> actions) {
        if (!isOwnHost) {
            QueueInfo existing = host.queues().get(copyQueue);
            putPolicy(NamedPolicies.copies(copyQueue, limits), actions);
            if (existing == null) {
                actions.add(new NamedAction.MakeQueue(new QueueId(hostName, copyQueue)));
            }
            bind(copyBinding(), actions);
        } else if (host.queues().containsKey(Names.LOG_STREAM)) {
            // The log queue is created by another reconciler, so it may be missing briefly.
            bind(copyBinding(), actions);
        }
    }

    /** Returns the binding that receives the copies for the log. */
    private QueueBinding copyBinding() {
        return isOwnHost
                ? new QueueBinding(Names.LOG_STREAM, TracedRoute.ALL_BINDING_KEY)
                : new QueueBinding(copyQueue, TracedRoute.LOCAL_BINDING_KEY);
    }

    private void bind(QueueBinding binding, List<NamedAction> actions) {
        if (!host.traced().contains(binding)) {
            actions.add(new NamedAction.Bind(TracedRoute.EXCHANGE, new QueueId(hostName, binding.queue()), binding.key()));
        }
    }

    private void putPolicy(Policy policy, List<NamedAction> actions) {
        if (!policy.equals(host.policies().get(policy.name()))) {
            actions.add(new NamedAction.PutPolicy(hostName, policy));
        }
    }
}
