package io.aion.status.rules;

import io.aion.status.rules.group.RuleTrouble;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Combines two sources of problems: those that rules (AION's built-in processing steps) report themselves, and the
 * stuck queues that the live status detects. A queue is stuck if its kanban are not being handled.
 *
 * @param ownTroubles the problems reported by the rules themselves
 * @param sinceNanos the {@link System#nanoTime()} at which each rule's problem was first seen
 * @param stuckQueues the stuck queues reported by the live status
 */
public record RuleTroubles(
        List<RuleDefinition> rules,
        List<RuleTrouble> ownTroubles,
        Map<Instance, Long> sinceNanos,
        List<StuckQueue> stuckQueues) {

    /**
     * Returns all problems, including those of rules that get no input because an upstream microservice has a problem.
     */
    public List<RuleTrouble> all() {
        Set<Instance> blockedInstances = new HashSet<>();
        ownTroubles.forEach(trouble -> blockedInstances.add(trouble.instance()));
        stuckQueues.forEach(queue -> blockedInstances.add(new Instance(queue.service(), queue.number())));
        return rules.stream()
                .flatMap(rule -> ownTroubles.stream()
                        .filter(trouble -> trouble.instance().equals(rule.instance()))
                        .findAny()
                        .or(() -> findUpstreamTrouble(rule, blockedInstances))
                        .stream())
                .sorted(Comparator.comparing(RuleTrouble::service).thenComparingInt(RuleTrouble::number))
                .toList();
    }

    /**
     * Returns the stuck queues, with each rule's problem added as an outage that has no queue figures. RabbitMQ
     * failures (cause {@code NO_QUEUE}) are omitted, because the service broker detects them itself.
     */
    public List<StuckQueue> asStuckQueues() {
        Map<Instance, StuckQueue> all = new LinkedHashMap<>();
        stuckQueues.forEach(queue -> all.put(new Instance(queue.service(), queue.number()), queue));
        ownTroubles.stream()
                .filter(trouble -> trouble.cause() != RuleTrouble.Cause.NO_QUEUE)
                .forEach(trouble -> all.put(
                        trouble.instance(),
                        new StuckQueue(
                                trouble.service(),
                                trouble.number(),
                                durationMillis(trouble),
                                0,
                                0,
                                0,
                                "",
                                "",
                                StuckQueue.CANNOT_JUDGE_PREFIX + trouble.text())));
        return List.copyOf(all.values());
    }

    private long durationMillis(RuleTrouble trouble) {
        long now = System.nanoTime();
        return TimeUnit.NANOSECONDS.toMillis(now - sinceNanos.getOrDefault(trouble.instance(), now));
    }

    private static Optional<RuleTrouble> findUpstreamTrouble(RuleDefinition rule, Set<Instance> blockedInstances) {
        return Stream.concat(rule.upstream().stream(), rule.sources().stream())
                .filter(blockedInstances::contains)
                .map(Instance::service)
                .sorted()
                .findFirst()
                .map(name -> RuleTrouble.of(
                        rule.instance(),
                        RuleTrouble.Cause.UPSTREAM,
                        "kanban for this rule are blocked upstream at " + name + "; see: aionctl explain " + name));
    }
}
