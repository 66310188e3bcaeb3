package io.aion.status.rules;

import io.aion.catalog.Trait;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.RevisionHistory;
import io.aion.spring.SpillFile;
import io.aion.status.rules.group.QueueProber;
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

/**
 * Watches the queues in which kanban are left over after a change of services.yml. Confined to the thread of
 * {@link RuleHost}, except where noted.
 *
 * <p>{@link Leftovers} lists two kinds. The first is the queue of a removed rule (a built-in microservice that runs in
 * this process). That rule is <em>leaving</em>: it keeps running until it has drained the queue. The second is a
 * <em>detour</em>, a queue whose kanban the service broker moves to their receiver. A rename or a change of a queue's
 * type causes a detour. So does a change of a route: the service broker then <em>holds</em> new kanban in the queue
 * {@link Names#HOLD_QUEUE}.
 */
final class LeftoverWatch {

    /**
     * How long to wait for a detour to appear. The service broker creates it after the change, and may be restarted in
     * between.
     */
    private static final Duration CREATE_TIMEOUT = Duration.ofMinutes(1);

    /**
     * How long to wait for RabbitMQ at startup, to find the removed rules that still have a queue. Such a rule should
     * start together with the others, or its kanban could arrive too late.
     */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** A move that takes longer is reported. Moving kanban normally takes a few seconds. */
    private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(30);

    private final Leftovers leftovers = new Leftovers();
    private final RevisionHistory history;
    private final Supplier<QueueProber> queues;

    /**
     * Removed instances that have drained their queues. They are stopped so that the service broker can delete the
     * queues.
     */
    private final Set<Instance> drained = new HashSet<>();

    /** The {@link System#nanoTime()} deadline of each detour that has not appeared yet. */
    private final Map<String, Long> expected = new HashMap<>();

    /** The {@link System#nanoTime()} since which each non-empty detour has held kanban. */
    private final Map<String, Long> filledSince = new ConcurrentHashMap<>();

    // Both map the name of a queue to the microservice that will receive its kanban.
    private volatile Map<String, String> detours = Map.of();
    private volatile Map<String, String> spilled = Map.of();
    private boolean started;

    /**
     * Creates the watcher.
     *
     * @param queues supplies the prober, and connects to RabbitMQ on first use
     */
    LeftoverWatch(Path revisions, Supplier<QueueProber> queues) {
        // Rules are built-in microservices, so only a revision of services.yml with the key readyMade can contain any.
        history = new RevisionHistory(revisions, Pattern.compile("readyMade"));
        this.queues = queues;
    }

    /**
     * Applies a changed {@code services.yml}, including the revisions that were in effect only briefly or while this
     * process was down.
     */
    void follow(ServicesFile changed) {
        history.readNew().forEach(leftovers::apply);
        leftovers.apply(changed);
        drained.retainAll(leftovers.removed().keySet());
        // After a change, the new detours may not exist yet, so wait for them to appear (expectHold() does that for
        // HELD). At startup, check instead which removed rules still have a queue.
        if (started) {
            leftovers.detours().keySet().stream()
                    .filter(queue -> !detours.containsKey(queue) && !queue.equals(Names.HOLD_QUEUE))
                    .forEach(queue -> expected.put(queue, System.nanoTime() + CREATE_TIMEOUT.toNanos()));
        } else if (!leftovers.removed().isEmpty()) {
            queues.get().awaitChannel(CONNECT_TIMEOUT);
            poll(_ -> false);
        }
        detours = leftovers.detours();
        started = true;
    }

    /**
     * Records that a newer revision of {@code services.yml} is pending. The service broker is then holding new kanban,
     * or soon will.
     */
    void expectHold() {
        leftovers.expectHold();
        expected.put(Names.HOLD_QUEUE, System.nanoTime() + CREATE_TIMEOUT.toNanos());
    }

    /** Returns the current {@code services.yml}, including the renames of earlier revisions. */
    ServicesFile file() {
        return leftovers.file();
    }

    /** Returns the removed instances that must keep running, each with the last revision that contained it. */
    Map<Instance, ServicesFile> leaving() {
        Map<Instance, ServicesFile> leaving = leftovers.removed();
        leaving.keySet().removeAll(drained);
        return leaving;
    }

    /** Returns the receiving microservice for each detour and each {@linkplain #setSpills spill} queue. Thread-safe. */
    Map<String, String> detours() {
        if (spilled.isEmpty()) {
            return detours;
        }
        Map<String, String> all = new HashMap<>(detours);
        all.putAll(spilled);
        return all;
    }

    /**
     * Reports an alarm rule whose input has been waiting in a detour for too long. The newest readings are moved last,
     * so the rule can't see them until the move ends. Thread-safe.
     */
    Optional<RuleTrouble> trouble(RuleDefinition rule) {
        long now = System.nanoTime();
        return detours.entrySet().stream()
                .filter(detour -> rule.has(Trait.RAISES_ALARMS) && rule.isReachedFrom(detour.getValue()))
                .map(Map.Entry::getKey)
                .filter(queue -> now - filledSince.getOrDefault(queue, now) > MOVE_TIMEOUT.toNanos())
                .findAny()
                .map(queue -> RuleTrouble.of(
                        rule.instance(),
                        RuleTrouble.Cause.UPSTREAM,
                        "its kanban wait in " + queue + " until AION has moved them; see: aionctl get services"));
    }

    /**
     * Registers the open spills. A spill is a disk buffer for the queue of a stalled receiver, and counts as a detour.
     * It refills the queue only when the queue is nearly empty, so an empty queue does not prove that all kanban have
     * arrived.
     */
    void setSpills(List<SpillFile.Spill> open) {
        Map<String, String> queues = new HashMap<>();
        for (SpillFile.Spill spill : open) {
            // Skip the spills for other devices, whose kanban reach no local rule.
            if (Names.deviceOf(spill.queue()).isEmpty()) {
                String service = Names.instanceOf(spill.target()).service();
                queues.put(Names.intakeQueue(spill.queue()), service);
                queues.put(Names.spillQueue(spill.queue()), service);
            }
        }
        spilled = queues;
    }

    /** Checks the queues and returns whether {@link #leaving} has changed. */
    boolean poll(Predicate<Instance> isIdle) {
        Set<Instance> before = leaving().keySet();
        for (Instance instance : leftovers.removed().keySet()) {
            String queue = Names.beforeQueue(instance.service(), instance.number());
            switch (queues.get().probe(queue)) {
                case MISSING -> leftovers.forget(queue);
                case WAITING -> drained.remove(instance);
                case CONSUMED, EMPTY -> {
                    if (isIdle.test(instance)) {
                        drained.add(instance);
                    }
                }
                case UNKNOWN -> {}
            }
        }
        if (file().microservices().values().stream().anyMatch(Microservice::isRule)) {
            pollDetours();
        }
        return !before.equals(leaving().keySet());
    }

    /** Forgets the detours that are gone or never appeared, and tracks since when the others have held kanban. */
    private void pollDetours() {
        expected.values().removeIf(until -> until - System.nanoTime() < 0);
        for (String queue : leftovers.detours().keySet()) {
            QueueProber.Probe found = queues.get().probe(queue);
            if (found == QueueProber.Probe.MISSING && !expected.containsKey(queue)) {
                leftovers.forget(queue);
            } else if (found != QueueProber.Probe.MISSING && found != QueueProber.Probe.UNKNOWN) {
                expected.remove(queue);
            }
            if (found == QueueProber.Probe.WAITING) {
                filledSince.putIfAbsent(queue, System.nanoTime());
            } else if (found != QueueProber.Probe.UNKNOWN) {
                filledSince.remove(queue);
            }
        }
        detours = leftovers.detours();
        filledSince.keySet().retainAll(detours.keySet());
    }
}
