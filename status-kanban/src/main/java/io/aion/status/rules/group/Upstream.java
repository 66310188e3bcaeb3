package io.aion.status.rules.group;

import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
public final class Upstream {

    private final Map<Instance, GroupMember> running = new ConcurrentHashMap<>();
    /**
     * The time windows whose results each rule has yet to deliver. {@link #remove} keeps this entry, because the
     * windows stay open while the rule's group restarts.
     */
    private final Map<Instance, OutstandingWindows> windows = new ConcurrentHashMap<>();

    private final QueueProber queues;
    private final ToLongFunction<Instance> oldestUnfinished;
    private final Supplier<Map<String, String>> detours;

    /**
     * Creates the tracker.
     *
     * @param oldestUnfinished given an instance, returns when the flow (the chain of kanban) of its oldest unfinished
     *     kanban began, in epoch milliseconds, or {@link Long#MAX_VALUE} if no such kanban is known
     * @param detours supplies a map from each detour's queue name to the receiving microservice
     */
    public Upstream(
            QueueProber queues, ToLongFunction<Instance> oldestUnfinished, Supplier<Map<String, String>> detours) {
        this.queues = queues;
        this.oldestUnfinished = oldestUnfinished;
        this.detours = detours;
    }

    void add(GroupMember member) {
        windows.put(member.definition.instance(), member.windows);
        running.put(member.definition.instance(), member);
    }

    void remove(GroupMember member) {
        running.remove(member.definition.instance(), member);
    }

    /**
     * Returns whether no kanban waits upstream of the rule's own queue: in a program's handler, in a rule of another
     * group, in a detour, or in an upstream queue. Kanban in a handler count only if their flow began by {@code time}.
     *
     * @param group the members of the rule's own group
     * @param time when the rule's timer was due, in epoch milliseconds
     */
    boolean isClear(RuleDefinition rule, Set<Instance> group, long time) {
        return rule.awaited().stream().allMatch(other -> oldestUnfinished.applyAsLong(other) > time)
                && rule.rulesBefore().stream()
                        .filter(other -> !group.contains(other))
                        .allMatch(other -> running.get(other) instanceof GroupMember member && member.keepsUp())
                && areMoved(rule::isReachedFrom)
                && rule.upstream().stream().allMatch(this::isEmpty);
    }

    /** Returns whether the service broker has finished moving kanban to these microservices. May query RabbitMQ. */
    boolean areMoved(Predicate<String> services) {
        return detours.get().entrySet().stream()
                .filter(detour -> services.test(detour.getValue()))
                .map(detour -> queues.probe(detour.getKey()))
                .allMatch(found -> found == QueueProber.Probe.EMPTY || found == QueueProber.Probe.MISSING);
    }

    /** Returns whether the service broker is moving kanban that may reach the rule. */
    boolean hasDetour(RuleDefinition rule) {
        return detours.get().values().stream().anyMatch(rule::isReachedFrom);
    }

    /** Returns whether an instance has consumed its entire queue. */
    boolean isEmpty(Instance instance) {
        GroupMember member = running.get(instance);
        return (member == null || (member.inbox.isDrained() && !member.isBehind()))
                && queues.isEmpty(Names.beforeQueue(instance.service(), instance.number()));
    }

    /**
     * Returns whether an upstream rule has yet to deliver a window that ends in this range. Both bounds are inclusive
     * epoch milliseconds.
     */
    boolean hasPendingWindow(RuleDefinition rule, long from, long until) {
        return rule.rulesBefore().stream()
                .anyMatch(other -> windows.get(other) instanceof OutstandingWindows outstanding
                        && outstanding.anyBetween(from, until, Uptime.millis()));
    }
}
