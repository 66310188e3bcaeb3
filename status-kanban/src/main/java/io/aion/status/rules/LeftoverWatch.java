package io.aion.status.rules;

import io.aion.catalog.Trait;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.RevisionHistory;
import io.aion.spring.SpillFile;
import io.aion.status.rules.group.EmptyQueues;
import io.aion.status.rules.group.RuleTrouble;
import io.aion.status.rules.plan.Leftovers;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Asks RabbitMQ about {@link Leftovers}, and says which removed rules must still run. For the host's thread. */
final class LeftoverWatch {

    /** The service broker makes a second queue after the change, and may be restarted before that. */
    private static final Duration MADE_WITHIN = Duration.ofMinutes(1);

    /** At the start. A removed rule that begins later than the others may send late kanban. */
    private static final Duration CONNECT = Duration.ofSeconds(3);

    /** An ordinary move takes a few seconds. */
    private static final Duration MOVED_WITHIN = Duration.ofSeconds(30);

    private final Leftovers leftovers = new Leftovers();
    private final RevisionHistory history;
    private final Supplier<EmptyQueues> queues;

    /** Removed instances that have done their work. Without a consumer, the service broker can delete their queues. */
    private final Set<Instance> done = new HashSet<>();

    /** For each detour that nobody has seen yet, the {@link System#nanoTime()} until which it may appear. */
    private final Map<String, Long> expected = new HashMap<>();

    /** For each detour in which kanban wait, the {@link System#nanoTime()} since which they do. */
    private final Map<String, Long> filledSince = new ConcurrentHashMap<>();

    private volatile Map<String, String> detours = Map.of();
    private volatile Map<String, String> spilled = Map.of();
    private boolean begun;

    /** @param queues connects at its first call */
    LeftoverWatch(Path revisions, Supplier<EmptyQueues> queues) {
        history = new RevisionHistory(revisions, Pattern.compile("readyMade"));
        this.queues = queues;
    }

    /** Also reads the files that were in effect only for a moment, or while this process was down. */
    void follow(ServicesFile changed) {
        history.readNew().forEach(leftovers::follow);
        leftovers.follow(changed);
        done.retainAll(leftovers.removed().keySet());
        if (begun) {
            leftovers.detours().keySet().stream()
                    .filter(queue -> !detours.containsKey(queue) && !queue.equals(Names.HELD))
                    .forEach(queue -> expected.put(queue, System.nanoTime() + MADE_WITHIN.toNanos()));
        } else if (!leftovers.removed().isEmpty()) {
            queues.get().awaitChannel(CONNECT);
            look(_ -> false);
        }
        detours = leftovers.detours();
        begun = true;
    }

    /** A newer file waits, so the service broker is about to hold kanban back, or does so. */
    void expectHold() {
        leftovers.expectHold();
        expected.put(Names.HELD, System.nanoTime() + MADE_WITHIN.toNanos());
    }

    /** The file in effect, with the renames of earlier ones. */
    ServicesFile file() {
        return leftovers.file();
    }

    /** The removed instances that must run, each with the last file that had it. */
    Map<Instance, ServicesFile> leaving() {
        Map<Instance, ServicesFile> leaving = leftovers.removed();
        leaving.keySet().removeAll(done);
        return leaving;
    }

    /** As {@link Leftovers#detours}, with the queues of spills. For any thread. */
    Map<String, String> detours() {
        if (spilled.isEmpty()) {
            return detours;
        }
        Map<String, String> all = new HashMap<>(detours);
        all.putAll(spilled);
        return all;
    }

    /** The newest readings are last in a move, so an alarm is blind during a long one. For any thread. */
    Optional<RuleTrouble> trouble(RuleDefinition rule) {
        long now = System.nanoTime();
        return detours.entrySet().stream()
                .filter(detour -> rule.has(Trait.RAISES_ALARMS) && rule.isReachedFrom(detour.getValue()))
                .map(Map.Entry::getKey)
                .filter(queue -> now - filledSince.getOrDefault(queue, now) > MOVED_WITHIN.toNanos())
                .findAny()
                .map(queue -> RuleTrouble.of(
                        rule.instance(),
                        RuleTrouble.Cause.UPSTREAM,
                        "its kanban wait in " + queue + " until AION has moved them; see: aionctl get services"));
    }

    /** A spill feeds its queue only when that is nearly empty, so an empty queue does not show that all kanban have come. */
    void spills(List<SpillFile.Spill> open) {
        Map<String, String> queues = new HashMap<>();
        for (SpillFile.Spill spill : open) {
            if (Names.deviceOf(spill.queue()).isEmpty()) {
                String service = Names.instanceOf(spill.target()).service();
                queues.put(Names.intake(spill.queue()), service);
                queues.put(Names.spill(spill.queue()), service);
            }
        }
        spilled = queues;
    }

    /** Returns whether {@link #leaving} has changed. */
    boolean look(Predicate<Instance> isIdle) {
        Set<Instance> before = leaving().keySet();
        for (Instance instance : leftovers.removed().keySet()) {
            String queue = Names.beforeQueue(instance.service(), instance.number());
            switch (queues.get().probe(queue)) {
                case MISSING -> leftovers.forget(queue);
                case WAITING -> done.remove(instance);
                case CONSUMED, EMPTY -> {
                    if (isIdle.test(instance)) {
                        done.add(instance);
                    }
                }
                case UNKNOWN -> {}
            }
        }
        if (file().microservices().values().stream().anyMatch(Microservice::isRule)) {
            lookAtDetours();
        }
        return !before.equals(leaving().keySet());
    }

    private void lookAtDetours() {
        expected.values().removeIf(until -> until - System.nanoTime() < 0);
        for (String queue : leftovers.detours().keySet()) {
            EmptyQueues.Probe found = queues.get().probe(queue);
            if (found == EmptyQueues.Probe.MISSING && !expected.containsKey(queue)) {
                leftovers.forget(queue);
            } else if (found != EmptyQueues.Probe.MISSING && found != EmptyQueues.Probe.UNKNOWN) {
                expected.remove(queue);
            }
            if (found == EmptyQueues.Probe.WAITING) {
                filledSince.putIfAbsent(queue, System.nanoTime());
            } else if (found != EmptyQueues.Probe.UNKNOWN) {
                filledSince.remove(queue);
            }
        }
        detours = leftovers.detours();
        filledSince.keySet().retainAll(detours.keySet());
    }
}
