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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Watches the queues in which kanban are left over after a change of services.yml. Confined to the thread of
 * {@link RuleHost}, except where noted.
 *
 * <p>{@link Leftovers} lists two kinds of queue. The first is the queue of a removed rule. A rule is a built-in
 * microservice that runs in this process. A removed rule is <em>leaving</em>: it keeps running until it has drained its
 * queue.
 *
 * <p>The second is a <em>detour</em>, a queue whose kanban the service broker moves to their receiver. Renaming a
 * microservice or changing its queue type causes a detour. The queue {@link Names#HOLD_QUEUE} is a detour too. The
 * service broker holds new kanban there while it changes a route.
 */
final class LeftoverWatch {

    /**
     * How long to wait for a detour to appear. The service broker creates it after the change, and may be restarted in
     * between.
     */
    private static final Duration DETOUR_CREATE_TIMEOUT = Duration.ofMinutes(1);

    /**
     * How long to wait for RabbitMQ at startup, to find the removed rules that still have a queue. Such a rule should
     * start together with the other rules, or its outputs could reach them too late.
     */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** A move that takes longer is reported. Moving kanban normally takes a few seconds. */
    private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(30);

    private final Leftovers leftovers = new Leftovers();
    private final RevisionHistory history;
    private final Supplier<QueueProber> queueProber;

    /**
     * Removed instances that have drained their queues. They are stopped so that the service broker can delete the
     * queues.
     */
    private final Set<Instance> drainedInstances = new HashSet<>();

    /** The {@link System#nanoTime()} deadline of each detour that has not appeared yet. */
    private final Map<String, Long> detourDeadlines = new HashMap<>();

    /** The {@link System#nanoTime()} since which each detour has been non-empty. */
    private final Map<String, Long> nonEmptySinceNanos = new ConcurrentHashMap<>();

    // Both map the name of a queue to the microservice that will receive its kanban.
    private volatile Map<String, String> detours = Map.of();
    private volatile Map<String, String> spillQueues = Map.of();
    private boolean hasAppliedFile;

    /**
     * Creates the watcher.
     *
     * @param queueProber supplies the prober, and connects to RabbitMQ on first use
     */
    LeftoverWatch(Path revisionsDir, Supplier<QueueProber> queueProber) {
        // Rules are built-in microservices, so only a revision of services.yml with the key readyMade can contain any.
        history = new RevisionHistory(revisionsDir, Pattern.compile("readyMade"));
        this.queueProber = queueProber;
    }

    /**
     * Applies a changed {@code services.yml}, including the revisions that were in effect only briefly or while this
     * process was down.
     *
     * @param onRevision receives each of these revisions, and finally the new {@link #file}
     */
    void applyChange(ServicesFile newFile, Consumer<ServicesFile> onRevision) {
        Stream.concat(history.readNew().stream(), Stream.of(newFile)).forEach(revision -> {
            leftovers.apply(revision);
            onRevision.accept(leftovers.file());
        });
        drainedInstances.retainAll(leftovers.removedRules().keySet());
        // After a change, the new detours may not exist yet, so wait for them to appear. For the hold queue,
        // expectHold() does that. At startup, check instead which removed rules still have a queue.
        if (hasAppliedFile) {
            leftovers.detours().keySet().stream()
                    .filter(queue -> !detours.containsKey(queue) && !queue.equals(Names.HOLD_QUEUE))
                    .forEach(queue -> detourDeadlines.put(queue, System.nanoTime() + DETOUR_CREATE_TIMEOUT.toNanos()));
        } else if (!leftovers.removedRules().isEmpty()) {
            queueProber.get().awaitChannel(CONNECT_TIMEOUT);
            // No rule is running yet, so none counts as idle.
            poll(_ -> false);
        }
        detours = leftovers.detours();
        hasAppliedFile = true;
    }

    /**
     * Records that a newer revision of {@code services.yml} is pending. The service broker is then holding new kanban,
     * or soon will.
     */
    void expectHold() {
        leftovers.expectHold();
        detourDeadlines.put(Names.HOLD_QUEUE, System.nanoTime() + DETOUR_CREATE_TIMEOUT.toNanos());
    }

    /** Returns the current {@code services.yml}, including the renames of earlier revisions. */
    ServicesFile file() {
        return leftovers.file();
    }

    /** Returns the removed instances that must keep running, each with the last revision that contained it. */
    Map<Instance, ServicesFile> leavingRules() {
        Map<Instance, ServicesFile> leaving = leftovers.removedRules();
        leaving.keySet().removeAll(drainedInstances);
        return leaving;
    }

    /** Returns the receiving microservice for each detour and each {@linkplain #setSpills spill} queue. Thread-safe. */
    Map<String, String> detours() {
        if (spillQueues.isEmpty()) {
            return detours;
        }
        Map<String, String> all = new HashMap<>(detours);
        all.putAll(spillQueues);
        return all;
    }

    /**
     * Reports an alarm rule whose input has been waiting in a detour for too long. The newest readings are moved last,
     * so the rule can't see them until the move ends. Thread-safe.
     */
    Optional<RuleTrouble> findTrouble(RuleDefinition rule) {
        long now = System.nanoTime();
        return detours.entrySet().stream()
                .filter(detour -> rule.has(Trait.RAISES_ALARMS) && rule.isReachableFrom(detour.getValue()))
                .map(Map.Entry::getKey)
                .filter(queue -> now - nonEmptySinceNanos.getOrDefault(queue, now) > MOVE_TIMEOUT.toNanos())
                .findAny()
                .map(
                        queue -> RuleTrouble.of(
                                rule.instance(),
                                RuleTrouble.Cause.UPSTREAM,
                                "kanban for this rule are waiting in the queue " + queue
                                        + " because services.yml changed. AION has not yet moved them to their new queue; see: aionctl get services"));
    }

    /**
     * Registers the open spills. A spill is a disk buffer for the queue of a stalled receiver, and counts as a detour.
     * It refills the queue only when the queue is nearly empty, so an empty queue does not prove that all kanban have
     * arrived.
     */
    void setSpills(List<SpillFile.Spill> openSpills) {
        Map<String, String> receiverByQueue = new HashMap<>();
        for (SpillFile.Spill spill : openSpills) {
            // Skip the spills for other devices, whose kanban reach no local rule.
            if (Names.deviceOf(spill.queue()).isEmpty()) {
                String service = Names.instanceOf(spill.target()).service();
                receiverByQueue.put(Names.intakeQueue(spill.queue()), service);
                receiverByQueue.put(Names.spillQueue(spill.queue()), service);
            }
        }
        spillQueues = receiverByQueue;
    }

    /**
     * Checks the queues and returns whether {@link #leavingRules} has changed.
     *
     * @param isIdle tests whether an instance has been idle for a few seconds
     */
    boolean poll(Predicate<Instance> isIdle) {
        Set<Instance> leavingBefore = leavingRules().keySet();
        for (Instance instance : leftovers.removedRules().keySet()) {
            String queue = Names.beforeQueue(instance.service(), instance.number());
            switch (queueProber.get().probe(queue)) {
                case MISSING -> leftovers.forget(queue);
                case WAITING -> drainedInstances.remove(instance);
                case CONSUMED, EMPTY -> {
                    if (isIdle.test(instance)) {
                        drainedInstances.add(instance);
                    }
                }
                case UNKNOWN -> {}
            }
        }
        if (file().microservices().values().stream().anyMatch(Microservice::isRule)) {
            pollDetours();
        }
        return !leavingBefore.equals(leavingRules().keySet());
    }

    /** Forgets the detours that are gone or never appeared, and tracks since when the others have been non-empty. */
    private void pollDetours() {
        detourDeadlines.values().removeIf(deadline -> deadline - System.nanoTime() < 0);
        for (String queue : leftovers.detours().keySet()) {
            QueueProber.QueueState state = queueProber.get().probe(queue);
            if (state == QueueProber.QueueState.MISSING && !detourDeadlines.containsKey(queue)) {
                leftovers.forget(queue);
            } else if (state != QueueProber.QueueState.MISSING && state != QueueProber.QueueState.UNKNOWN) {
                detourDeadlines.remove(queue);
            }
            if (state == QueueProber.QueueState.WAITING) {
                nonEmptySinceNanos.putIfAbsent(queue, System.nanoTime());
            } else if (state != QueueProber.QueueState.UNKNOWN) {
                nonEmptySinceNanos.remove(queue);
            }
        }
        detours = leftovers.detours();
        nonEmptySinceNanos.keySet().retainAll(detours.keySet());
    }
}
