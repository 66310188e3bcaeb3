package io.aion.broker.named;

import io.aion.broker.named.ObservedNamedTopology.ObservedHost;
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
final class VirtualHostPlan {

    /**
     * The maximum length of a policy pattern, which fits about 500 names. RabbitMQ compiles the pattern for each queue
     * and limits the compiled form to 64 KB.
     */
    static final int MAX_PATTERN_LENGTH = 20_000;

    static final String TOO_MANY_QUEUES_REASON =
            "this virtual host has too many queues: their names do not fit into the pattern of AION's RabbitMQ policy. Delete the queues that 'aionctl get queues' shows as"
                    + " unused, or move some queues to another virtual host";
    private static final String FANOUT = "fanout";

    private final NamedTopology desired;
    private final ObservedNamedTopology observed;
    private final String hostName;
    private final TopologyLimits limits;
    private final ObservedHost host;
    private final Map<QueueId, String> conflicts = new TreeMap<>();
    private final SortedSet<QueueId> readyBridges = new TreeSet<>();

    VirtualHostPlan(NamedTopology desired, ObservedNamedTopology observed, String hostName, TopologyLimits limits) {
        this.desired = desired;
        this.observed = observed;
        this.hostName = hostName;
        this.limits = limits;
        this.host = observed.hostDetails().getOrDefault(hostName, ObservedHost.EMPTY);
    }

    /** Returns the reason for each queue or bridge that can't be set up. */
    Map<QueueId, String> conflicts() {
        return conflicts;
    }

    SortedSet<QueueId> readyBridges() {
        return readyBridges;
    }

    /**
     * Appends the actions for permissions, dead-lettering, the policy, the queues and the bridges, in that order. A
     * bridge is a queue that logs and forwards a traced microservice's output. This method also fills
     * {@link #conflicts()} and {@link #readyBridges()}.
     *
     * @param budgetLimit the size limit for each queue, derived from the disk budget that all named queues share; empty
     *     keeps the current limit
     */
    void addActions(List<NamedQueueAction> actions, Optional<QueueSize> budgetLimit) {
        // Use the budgeted limit only if services.yml still names this virtual host. Otherwise keep the current limit:
        // another AION may use the host now, with a budget of its own.
        QueueSize limit = budgetLimit
                .filter(_ -> desired.virtualHosts().contains(hostName))
                .or(() -> Optional.ofNullable(host.policies().get(Policy.NAMED)).flatMap(NamedPolicies::limitOf))
                .orElse(NamedQueueBudget.INITIAL_LIMIT);
        SortedSet<String> desiredNames = desiredQueues();
        SortedSet<String> queuesInPolicy = selectQueuesForPolicy(desiredNames);
        BridgePlan bridgePlan = new BridgePlan(desired, host, hostName, limits, queuesInPolicy);
        // Update an existing policy even if it covers no queue now. A name left in its pattern would apply the policy
        // to a queue that someone else creates later.
        boolean hasPolicy = host.policies().containsKey(Policy.NAMED);
        Policy policy = NamedPolicies.forNamedQueues(QueueNamePattern.of(queuesInPolicy), limits, limit);
        boolean shouldUpdatePolicy = (hasPolicy || !queuesInPolicy.isEmpty()) && needsUpdate(policy);
        List<String> missingQueues = desiredNames.stream()
                .filter(queue -> !host.queues().containsKey(queue))
                .toList();
        // AION's own virtual host already has a dead-letter queue.
        boolean needsDeadQueue =
                !desired.isOwnHost(hostName) && (!queuesInPolicy.isEmpty() || desiredNames.contains(Names.DEAD));
        if (needsDeadQueue
                || shouldUpdatePolicy
                || !queuesInPolicy.isEmpty()
                || !desiredNames.isEmpty()
                || bridgePlan.isNeeded()) {
            planPermissions(actions);
        }
        if (needsDeadQueue) {
            planDeadLetters(actions);
        }
        // Set the policy first, so that no queue ever exists without limits.
        if (shouldUpdatePolicy) {
            actions.add(new NamedQueueAction.PutPolicy(hostName, policy));
        }
        for (String queue : missingQueues) {
            if (queuesInPolicy.contains(queue)) {
                actions.add(new NamedQueueAction.MakeQueue(new QueueId(hostName, queue)));
            } else if (!queue.equals(Names.DEAD)) {
                conflicts.put(new QueueId(hostName, queue), TOO_MANY_QUEUES_REASON);
            }
        }
        bridgePlan.addActions(actions, limit);
        conflicts.putAll(bridgePlan.conflicts());
        readyBridges.addAll(bridgePlan.readyBridges());
    }

    /**
     * Grants AION's management user the permission to declare objects here, and AION's AMQP user the permission to read
     * and resend from AION's queues.
     */
    private void planPermissions(List<NamedQueueAction> actions) {
        if (!observed.mayManageUsers()) {
            return;
        }
        UserAccess managerAccess = new UserAccess(observed.managementUser(), hostName);
        UserPermissions current = observed.permissions().get(managerAccess);
        if (observed.virtualHosts().contains(hostName)
                && (current == null || current.equals(UserPermissions.LEGACY_MANAGEMENT_USER))) {
            actions.add(new NamedQueueAction.SetPermissions(managerAccess, UserPermissions.MANAGEMENT_USER));
        }
        UserAccess amqpAccess = new UserAccess(observed.amqpUser(), hostName);
        if (!amqpAccess.equals(managerAccess)
                && !desired.isOwnHost(hostName)
                && observed.users().containsKey(observed.amqpUser())
                && !observed.permissions().containsKey(amqpAccess)) {
            actions.add(new NamedQueueAction.SetPermissions(amqpAccess, UserPermissions.AMQP_USER));
        }
    }

    /**
     * Returns the queues that services.yml names in this virtual host, except those with reserved names. Records a
     * conflict for a reserved name, unless it refers to one of AION's existing queues.
     */
    private SortedSet<String> desiredQueues() {
        SortedSet<String> desiredNames = new TreeSet<>();
        desired.queues().keySet().stream()
                .filter(id -> id.virtualHost().equals(hostName))
                .forEach(id -> {
                    if (desired.bridges().containsKey(id) || id.name().equals(desired.copyQueue())) {
                        conflicts.put(
                                id, "this queue name is reserved for AION's 'traced' option; choose another name");
                    } else if (!desired.isOwnHost(hostName) || !Ownership.isReserved(id.name())) {
                        desiredNames.add(id.name());
                    } else if (!host.queues().containsKey(id.name())) {
                        conflicts.put(
                                id,
                                "this queue name has a form reserved for AION's own queues, but matches no microservice in services.yml. Correct the name, or choose another");
                    }
                });
        return desiredNames;
    }

    /**
     * Returns the queues that AION's policy should list. Plain queues that the policy already lists stay in it. A
     * desired queue is added if it does not exist yet, or if it is plain and has no other policy. Queues that do not
     * fit into the pattern are left out.
     */
    private SortedSet<String> selectQueuesForPolicy(SortedSet<String> desiredNames) {
        SortedSet<String> managedQueues = host.managedQueues();
        SortedSet<String> queuesInPolicy = new TreeSet<>();
        int length = 0;
        for (String queue : managedQueues) {
            QueueInfo existing = host.queues().get(queue);
            if (existing != null && existing.isPlain()) {
                queuesInPolicy.add(queue);
                length += patternLength(queue);
            }
        }
        for (String queue : desiredNames) {
            QueueInfo existing = host.queues().get(queue);
            boolean isManageable = existing == null
                    || (existing.isPlain()
                            && (existing.policy().isEmpty() || existing.policy().equals(Policy.NAMED)));
            if (isManageable && !queue.equals(Names.DEAD) && !queuesInPolicy.contains(queue)) {
                length += patternLength(queue);
                if (length <= MAX_PATTERN_LENGTH) {
                    queuesInPolicy.add(queue);
                }
            }
        }
        return queuesInPolicy;
    }

    /** Returns the length that a name adds to the policy's pattern, including the separator. */
    static int patternLength(String queue) {
        return Policy.escapeRegex(queue).length() + 1;
    }

    private void planDeadLetters(List<NamedQueueAction> actions) {
        QueueInfo queue = host.queues().get(Names.DEAD);
        boolean isManageable = queue == null
                || (queue.isPlain()
                        && (queue.policy().isEmpty() || queue.policy().equals(NamedPolicies.DEAD_LETTER_POLICY)));
        Policy deadQueuePolicy = NamedPolicies.forDeadLetters(limits);
        if (isManageable && needsUpdate(deadQueuePolicy)) {
            actions.add(new NamedQueueAction.PutPolicy(hostName, deadQueuePolicy));
        }
        String exchangeType = host.deadExchangeType().orElse(FANOUT);
        if (host.deadExchangeType().isEmpty()) {
            actions.add(new NamedQueueAction.MakeExchange(hostName, Names.DEAD, FANOUT));
        }
        if (queue == null) {
            actions.add(new NamedQueueAction.MakeQueue(new QueueId(hostName, Names.DEAD)));
        }
        if (!exchangeType.equals(FANOUT)) {
            // An exchange of the wrong type loses no messages: dead-lettering is at-least-once, so failed messages stay
            // in their queue.
            conflicts.put(
                    new QueueId(hostName, Names.DEAD),
                    "the exchange 'dead' exists as " + exchangeType
                            + " but should be fanout. AION left the exchange unchanged. Failed messages stay in their"
                            + " queue instead of moving to the dead-letter queue");
        } else if (!host.isDeadQueueBound()) {
            actions.add(new NamedQueueAction.Bind(Names.DEAD, new QueueId(hostName, Names.DEAD), ""));
        }
    }

    private boolean needsUpdate(Policy policy) {
        return !policy.equals(host.policies().get(policy.name()));
    }
}
