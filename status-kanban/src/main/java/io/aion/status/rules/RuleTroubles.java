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
 * @param own the problems reported by the rules themselves
 * @param since the {@link System#nanoTime()} at which each rule's problem was first seen
 * @param stuck the stuck queues reported by the live status
 */
public record RuleTroubles(
        List<RuleDefinition> rules, List<RuleTrouble> own, Map<Instance, Long> since, List<StuckQueue> stuck) {

    /**
     * Returns all problems, including those of rules that get no input because an upstream microservice has a problem.
     */
    public List<RuleTrouble> all() {
        Set<Instance> stopped = new HashSet<>();
        own.forEach(item -> stopped.add(item.instance()));
        stuck.forEach(item -> stopped.add(new Instance(item.service(), item.number())));
        return rules.stream()
                .flatMap(rule -> own.stream()
                        .filter(item -> item.instance().equals(rule.instance()))
                        .findAny()
                        .or(() -> upstream(rule, stopped))
                        .stream())
                .sorted(Comparator.comparing(RuleTrouble::service).thenComparingInt(RuleTrouble::number))
                .toList();
    }

    /**
     * Returns the stuck queues, with each rule's problem added as an outage that has no queue figures. RabbitMQ
     * failures are omitted, because the service broker detects them itself.
     */
    public List<StuckQueue> asStuck() {
        Map<Instance, StuckQueue> all = new LinkedHashMap<>();
        stuck.forEach(item -> all.put(new Instance(item.service(), item.number()), item));
        own.stream()
                .filter(item -> item.cause() != RuleTrouble.Cause.NO_QUEUE)
                .forEach(item -> all.put(
                        item.instance(),
                        new StuckQueue(
                                item.service(),
                                item.number(),
                                durationMs(item),
                                0,
                                0,
                                0,
                                "",
                                "",
                                StuckQueue.CANNOT_JUDGE_PREFIX + item.text())));
        return List.copyOf(all.values());
    }

    private long durationMs(RuleTrouble trouble) {
        long now = System.nanoTime();
        return TimeUnit.NANOSECONDS.toMillis(now - since.getOrDefault(trouble.instance(), now));
    }

    private static Optional<RuleTrouble> upstream(RuleDefinition rule, Set<Instance> stopped) {
        return Stream.concat(rule.upstream().stream(), rule.cameras().stream())
                .filter(stopped::contains)
                .map(Instance::service)
                .sorted()
                .findFirst()
                .map(name -> RuleTrouble.of(
                        rule.instance(),
                        RuleTrouble.Cause.UPSTREAM,
                        "its kanban don't get past " + name + "; see: aionctl explain " + name));
    }
}
