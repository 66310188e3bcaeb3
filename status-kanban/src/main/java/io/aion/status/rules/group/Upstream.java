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

/** Knows where AION still holds kanban that are on their way to a rule. The rule's time must not pass them. For all groups' threads. */
public final class Upstream {

    private final Map<Instance, GroupMember> running = new ConcurrentHashMap<>();
    private final EmptyQueues queues;
    private final ToLongFunction<Instance> oldestUnfinished;
    private final Supplier<Map<String, String>> detours;

    /**
     * Knows of no running rule yet.
     *
     * @param oldestUnfinished when the flow of the oldest kanban began that an instance has not finished, in milliseconds since the epoch; {@link Long#MAX_VALUE} if none is known
     * @param detours the queues from which the service broker moves kanban, each with the microservice that gets them
     */
    public Upstream(
            EmptyQueues queues, ToLongFunction<Instance> oldestUnfinished, Supplier<Map<String, String>> detours) {
        this.queues = queues;
        this.oldestUnfinished = oldestUnfinished;
        this.detours = detours;
    }

    void add(GroupMember member) {
        running.put(member.definition.instance(), member);
    }

    void remove(GroupMember member) {
        running.remove(member.definition.instance(), member);
    }

    /** Whether nothing waits before the rule's own queue. Of what programs hold, only flows until this time count. */
    boolean isClear(RuleDefinition rule, Set<Instance> group, long time) {
        return rule.awaited().stream().allMatch(one -> oldestUnfinished.applyAsLong(one) > time)
                && rule.rulesBefore().stream()
                        .filter(one -> !group.contains(one))
                        .allMatch(one -> running.get(one) instanceof GroupMember member && member.keepsUp())
                && areMoved(rule::isReachedFrom)
                && rule.upstream().stream().allMatch(this::isEmpty);
    }

    /** Whether the service broker has no kanban left to move to these microservices. May ask RabbitMQ. */
    boolean areMoved(Predicate<String> services) {
        return detours.get().entrySet().stream()
                .filter(detour -> services.test(detour.getValue()))
                .map(detour -> queues.probe(detour.getKey()))
                .allMatch(found -> found == EmptyQueues.Probe.EMPTY || found == EmptyQueues.Probe.MISSING);
    }

    /** Whether the service broker is moving kanban on a way to the rule. */
    boolean hasDetour(RuleDefinition rule) {
        return detours.get().values().stream().anyMatch(rule::isReachedFrom);
    }

    /** Whether an instance has taken all from its queue. */
    boolean isEmpty(Instance instance) {
        GroupMember member = running.get(instance);
        return (member == null || (member.inbox.isDrained() && !member.isBehind()))
                && queues.isEmpty(Names.beforeQueue(instance.service(), instance.number()));
    }

    /** As {@link io.aion.rules.EarlierWindows#owe}. */
    boolean owes(RuleDefinition rule, long from, long until) {
        return rule.rulesBefore().stream()
                .anyMatch(one -> running.get(one) instanceof GroupMember member
                        && member.owed.has(from, until, Uptime.millis()));
    }
}
