package io.aion.broker.named;

import io.aion.broker.named.ObservedNamedTopology.Host;
import io.aion.broker.named.ObservedNamedTopology.QueueInfo;
import io.aion.broker.topology.NamedPolicies;
import io.aion.broker.topology.Ownership;
import io.aion.broker.topology.Policy;
import io.aion.broker.topology.QueueSize;
import io.aion.broker.topology.TopologyLimits;
import io.aion.topology.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans the objects to create in one virtual host for named queues, the queues that services.yml names in a
 * microservice's {@code env}. AION manages a queue by listing it in the pattern of a RabbitMQ policy. It manages only
 * plain queues: quorum queues without custom arguments.
 */
final class HostPlan {

    /**
     * The maximum length of a policy pattern, which fits about 500 names. RabbitMQ compiles the pattern for each queue
     * and limits the compiled form to 64 KB.
     */
    static final int MAX_PATTERN_LENGTH = 20_000;

    static final String TOO_MANY =
            "this virtual host has too many queue names for one policy; delete those that 'aionctl get queues' shows as"
                    + " unused, or move some of them to another virtual host";
    private static final String FANOUT = "fanout";

    private final NamedTopology desired;
    private final ObservedNamedTopology observed;
    private final String name;
    private final TopologyLimits limits;
    private final Host host;
    private final Map<QueueId, String> refused = new TreeMap<>();
    private final SortedSet<QueueId> readyBridges = new TreeSet<>();

    HostPlan(NamedTopology desired, ObservedNamedTopology observed, String name, TopologyLimits limits) {
        this.desired = desired;
        this.observed = observed;
        this.name = name;
        this.limits = limits;
        this.host = observed.hosts().getOrDefault(name, Host.EMPTY);
    }

    /** Returns the reason for each queue or bridge that can't be set up. */
    Map<QueueId, String> refused() {
        return refused;
    }

    SortedSet<QueueId> readyBridges() {
        return readyBridges;
    }

    /**
     * Appends the actions for permissions, dead-lettering, the policy, the queues and the bridges, in that order. A
     * bridge is a queue that logs and forwards a traced microservice's output. This method also fills
     * {@link #refused()} and {@link #readyBridges()}.
     *
     * @param budgeted the size limit for each queue, derived from the disk budget that all named queues share; empty
     *     keeps the current limit
     */
    void addActions(List<NamedAction> actions, Optional<QueueSize> budgeted) {
        // Use the budgeted limit only if services.yml names this virtual host. Otherwise keep the current limit: the
        // host may belong to another AION, which has a budget of its own.
        QueueSize limit = budgeted.filter(_ -> desired.virtualHosts().contains(name))
                .or(() -> Optional.ofNullable(host.policies().get(Policy.NAMED)).flatMap(NamedPolicies::limit))
                .orElse(NamedBudget.INITIAL_LIMIT);
        SortedSet<String> wanted = desiredQueues();
        SortedSet<String> covered = covered(wanted);
        BridgePlan bridges = new BridgePlan(desired, host, name, limits, covered);
        // Update an existing policy even if it covers no queue now. A name left in its pattern would apply the policy
        // to a queue that someone else creates later.
        boolean hasPolicy = host.policies().containsKey(Policy.NAMED);
        Policy named = NamedPolicies.named(QueueNames.pattern(covered), limits, limit);
        boolean updatePolicy = (hasPolicy || !covered.isEmpty()) && differs(named);
        List<String> missing = wanted.stream()
                .filter(queue -> !host.queues().containsKey(queue))
                .toList();
        // AION's own virtual host already has a dead-letter queue.
        boolean needsDeadQueue = !desired.isOwn(name) && (!covered.isEmpty() || wanted.contains(Names.DEAD));
        if (needsDeadQueue || updatePolicy || !covered.isEmpty() || !wanted.isEmpty() || bridges.isNeeded()) {
            planPermissions(actions);
        }
        if (needsDeadQueue) {
            planDeadLetters(actions);
        }
        // Set the policy first, so that no queue ever exists without limits.
        if (updatePolicy) {
            actions.add(new NamedAction.PutPolicy(name, named));
        }
        for (String queue : missing) {
            if (covered.contains(queue)) {
                actions.add(new NamedAction.MakeQueue(new QueueId(name, queue)));
            } else if (!queue.equals(Names.DEAD)) {
                refused.put(new QueueId(name, queue), TOO_MANY);
            }
        }
        bridges.addActions(actions, limit);
        refused.putAll(bridges.refused());
        readyBridges.addAll(bridges.readyBridges());
    }

    /**
     * Grants AION's management user the permission to declare objects here, and AION's AMQP user the permission to read
     * and resend from AION's queues.
     */
    private void planPermissions(List<NamedAction> actions) {
        UserAccess self = new UserAccess(observed.self(), name);
        Rights current = observed.rights().get(self);
        if (observed.virtualHosts().contains(name) && (current == null || current.equals(Rights.LEGACY_MANAGER))) {
            actions.add(new NamedAction.Permit(self, Rights.MANAGER));
        }
        UserAccess worker = new UserAccess(observed.worker(), name);
        if (!worker.equals(self)
                && !desired.isOwn(name)
                && observed.users().containsKey(observed.worker())
                && !observed.rights().containsKey(worker)) {
            actions.add(new NamedAction.Permit(worker, Rights.AMQP_USER));
        }
    }

    /**
     * Returns the queues that services.yml names in this virtual host, except those with reserved names. Records a
     * conflict for a reserved name, unless it is that of one of AION's existing queues.
     */
    private SortedSet<String> desiredQueues() {
        SortedSet<String> wanted = new TreeSet<>();
        desired.queues().keySet().stream()
                .filter(id -> id.virtualHost().equals(name))
                .forEach(id -> {
                    if (desired.bridges().containsKey(id) || id.name().equals(desired.copyQueue())) {
                        refused.put(id, "AION uses this name for 'traced'; choose another one");
                    } else if (!desired.isOwn(name) || !Ownership.isReserved(id.name())) {
                        wanted.add(id.name());
                    } else if (!host.queues().containsKey(id.name())) {
                        refused.put(
                                id,
                                "names like this are reserved for AION, and no microservice of the file has this one");
                    }
                });
        return wanted;
    }

    /**
     * Returns the queues that AION's policy should list: the plain queues that it lists already, and the desired queues
     * that are missing, or are plain and have no other policy. Queues that do not fit into the pattern are left out.
     */
    private SortedSet<String> covered(SortedSet<String> wanted) {
        SortedSet<String> recorded = host.recorded();
        SortedSet<String> covered = new TreeSet<>();
        int length = 0;
        for (String queue : recorded) {
            QueueInfo existing = host.queues().get(queue);
            if (existing != null && existing.plain()) {
                covered.add(queue);
                length += patternLength(queue);
            }
        }
        for (String queue : wanted) {
            QueueInfo existing = host.queues().get(queue);
            boolean manageable = existing == null
                    || (existing.plain()
                            && (existing.policy().isEmpty() || existing.policy().equals(Policy.NAMED)));
            if (manageable && !queue.equals(Names.DEAD) && !covered.contains(queue)) {
                length += patternLength(queue);
                if (length <= MAX_PATTERN_LENGTH) {
                    covered.add(queue);
                }
            }
        }
        return covered;
    }

    /** Returns the length that a name adds to the policy's pattern, including the separator. */
    static int patternLength(String queue) {
        return Policy.literal(queue).length() + 1;
    }

    private void planDeadLetters(List<NamedAction> actions) {
        QueueInfo queue = host.queues().get(Names.DEAD);
        boolean manageable = queue == null
                || (queue.plain() && (queue.policy().isEmpty() || queue.policy().equals(NamedPolicies.PARKED)));
        Policy parked = NamedPolicies.parked(limits);
        if (manageable && differs(parked)) {
            actions.add(new NamedAction.PutPolicy(name, parked));
        }
        String type = host.deadExchange().orElse(FANOUT);
        if (host.deadExchange().isEmpty()) {
            actions.add(new NamedAction.MakeExchange(name, Names.DEAD, FANOUT));
        }
        if (queue == null) {
            actions.add(new NamedAction.MakeQueue(new QueueId(name, Names.DEAD)));
        }
        if (!type.equals(FANOUT)) {
            // The wrong exchange loses nothing: dead-lettering is at-least-once, so failed messages stay in their
            // queue.
            refused.put(
                    new QueueId(name, Names.DEAD),
                    "the exchange 'dead' exists as " + type
                            + " but should be fanout; nothing was changed, and given up messages stay in their queue");
        } else if (!host.deadBound()) {
            actions.add(new NamedAction.Bind(Names.DEAD, new QueueId(name, Names.DEAD), ""));
        }
    }

    private boolean differs(Policy policy) {
        return !policy.equals(host.policies().get(policy.name()));
    }
}
