package io.aion.status.rules.group;

import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Determines whether kanban are still in transit to a rule, so that the rule's timers don't fire before they arrive.
 *
 * <p>A rule is a processing step built into AION, such as an alarm. Connected rules share a thread as the members of a
 * {@link RuleGroup}. A detour is a temporary queue from which the service broker moves kanban (messages) to their
 * receiver, for example after a rename.
 *
 * <p>Thread-safe.
 */
public final class UpstreamTracker {

    private final Map<Instance, GroupMember> runningMembers = new ConcurrentHashMap<>();
    /**
     * The time windows whose results each rule has yet to deliver. {@link #remove} keeps a rule's entry, because the
     * windows stay open while the rule's group restarts.
     */
    private final Map<Instance, OutstandingWindows> windowsByRule = new ConcurrentHashMap<>();

    /**
     * When the input of each stopped rule last went through a detour, in epoch milliseconds. A detour delays kanban,
     * which may still be on their way when the next edit restarts the rule. The rule needs this time to accept them.
     */
    private final Map<Instance, Long> lastDetourAtByRule = new ConcurrentHashMap<>();

    private final QueueProber queueProber;
    private final ToLongFunction<Instance> oldestUnfinishedFlowStart;
    private final Supplier<Map<String, String>> detours;
    private final BooleanSupplier areDetoursKnown;

    /**
     * Creates the tracker.
     *
     * @param oldestUnfinishedFlowStart looks up an instance's oldest unfinished kanban and returns when that kanban's
     *     flow (chain of kanban) started, in epoch milliseconds. Returns {@link Long#MAX_VALUE} if no such kanban is
     *     known
     * @param detours supplies a map from each detour's queue name to the receiving microservice
     * @param areDetoursKnown tests whether that map is complete, which it is not for a moment after an edit
     */
    public UpstreamTracker(
            QueueProber queueProber,
            ToLongFunction<Instance> oldestUnfinishedFlowStart,
            Supplier<Map<String, String>> detours,
            BooleanSupplier areDetoursKnown) {
        this.queueProber = queueProber;
        this.oldestUnfinishedFlowStart = oldestUnfinishedFlowStart;
        this.detours = detours;
        this.areDetoursKnown = areDetoursKnown;
    }

    void add(GroupMember member) {
        windowsByRule.put(member.definition.instance(), member.windows);
        runningMembers.put(member.definition.instance(), member);
    }

    void remove(GroupMember member, long lastDetourAt) {
        lastDetourAtByRule.put(member.definition.instance(), lastDetourAt);
        runningMembers.remove(member.definition.instance(), member);
    }

    /** Returns when the rule's previous run last saw a detour, or {@link Long#MIN_VALUE} if it never did. */
    long lastDetourAt(Instance rule) {
        return lastDetourAtByRule.getOrDefault(rule, Long.MIN_VALUE);
    }

    /**
     * Returns whether no kanban waits upstream of the rule's own queue: in a program's handler, in a rule of another
     * group, in a detour, or in an upstream queue. Kanban in a handler count only if their flow began by {@code dueAt}.
     *
     * @param group the members of the rule's own group
     * @param dueAt when the rule's timer was due, in epoch milliseconds
     */
    boolean isUpstreamClear(RuleDefinition rule, Set<Instance> group, long dueAt) {
        return rule.awaitedPrograms().stream().allMatch(other -> oldestUnfinishedFlowStart.applyAsLong(other) > dueAt)
                && rule.upstreamRules().stream()
                        .filter(other -> !group.contains(other))
                        .allMatch(other ->
                                runningMembers.get(other) instanceof GroupMember member && member.isKeepingUp())
                && areDetoursKnown.getAsBoolean()
                && isMoveComplete(rule::isReachableFrom)
                && rule.upstream().stream().allMatch(this::isQueueDrained);
    }

    /**
     * Returns whether the service broker has finished moving kanban to the microservices that match the filter. May
     * query RabbitMQ.
     */
    boolean isMoveComplete(Predicate<String> receiverFilter) {
        return detours.get().entrySet().stream()
                .filter(detour -> receiverFilter.test(detour.getValue()))
                .map(detour -> queueProber.probe(detour.getKey()))
                .allMatch(state -> state == QueueProber.QueueState.EMPTY || state == QueueProber.QueueState.MISSING);
    }

    /** Returns whether the service broker is moving kanban that may reach the rule. */
    boolean hasDetour(RuleDefinition rule) {
        return detours.get().values().stream().anyMatch(rule::isReachableFrom);
    }

    /** Returns whether an instance has consumed its entire queue. */
    boolean isQueueDrained(Instance instance) {
        GroupMember member = runningMembers.get(instance);
        return (member == null || (member.inbox.isDrained() && !member.isBehind()))
                && queueProber.isEmpty(Names.beforeQueue(instance.service(), instance.number()));
    }

    /**
     * Returns whether an upstream rule has yet to deliver a window that ends in this range. Both bounds are inclusive
     * epoch milliseconds.
     */
    boolean hasPendingWindow(RuleDefinition rule, long from, long until) {
        return rule.upstreamRules().stream()
                .anyMatch(other -> windowsByRule.get(other) instanceof OutstandingWindows outstanding
                        && outstanding.hasWindowBetween(from, until, Uptime.millis()));
    }
}
