package io.aion.status.rules;

import io.aion.catalog.Trait;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.RevisionHistory;
import io.aion.spring.RoutesFile;
import io.aion.status.rules.group.QueueProber;
import io.aion.status.rules.group.RuleTrouble;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
 * <p>There are two kinds. The first is the queue of a removed rule. A rule is a built-in
 * microservice that runs in this process. A removed rule is <em>leaving</em>: it keeps running until it has drained its
 * queue.
 *
 * <p>The second is a <em>detour</em>, a queue whose kanban the service broker moves to their receiver. The service broker
 * lists its detours in the {@link RoutesFile}. A spill, the disk buffer of a stalled receiver, counts as a detour. It
 * refills a queue only when that is nearly empty, so an empty queue does not prove that all kanban have arrived.
 */
final class LeftoverWatch {

    /** How long timers wait for the detours of a new file. Alarms must continue even if the service broker is down. */
    private static final Duration PLAN_TIMEOUT = Duration.ofSeconds(10);

    /**
     * How long to wait for RabbitMQ at startup, to find the removed rules that still have a queue. Such a rule should
     * start together with the other rules, or its outputs could reach them too late.
     */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** A move that takes longer is reported. Moving kanban normally takes a few seconds. */
    private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(30);

    private final RevisionHistory history;
    private final RoutesFile routesFile;
    private final Supplier<QueueProber> queueProber;

    /** The removed rules that may still have a queue, each with the last revision that contained it. */
    private final Map<Instance, ServicesFile> removedRules = new LinkedHashMap<>();

    /**
     * Removed instances that have drained their queues. They are stopped so that the service broker can delete the
     * queues.
     */
    private final Set<Instance> drainedInstances = new HashSet<>();

    /** The {@link System#nanoTime()} since which each detour has been non-empty. */
    private final Map<String, Long> nonEmptySinceNanos = new ConcurrentHashMap<>();

    private volatile Map<String, String> detours = Map.of();
    private volatile long planDeadlineNanos = System.nanoTime();
    private boolean hasAppliedFile;

    /** The current services.yml, including the renames of earlier revisions. */
    private ServicesFile file = ServicesFile.empty();

    /**
     * Creates the watcher.
     *
     * @param queueProber supplies the prober, and connects to RabbitMQ on first use
     */
    LeftoverWatch(Path revisionsDir, Supplier<QueueProber> queueProber) {
        // Rules are built-in microservices, so only a revision of services.yml with the key readyMade can contain any.
        history = new RevisionHistory(revisionsDir, Pattern.compile("readyMade"));
        routesFile = new RoutesFile(revisionsDir);
        this.queueProber = queueProber;
    }

    /**
     * Applies a changed {@code services.yml}, including the revisions that were in effect only briefly or while this
     * process was down.
     *
     * @param onRevision receives each of these revisions, and finally the new file
     */
    void applyChange(ServicesFile newFile, Consumer<ServicesFile> onRevision) {
        Stream.concat(history.readNew().stream(), Stream.of(newFile))
                .forEach(revision -> onRevision.accept(apply(revision)));
        drainedInstances.retainAll(removedRules.keySet());
        planDeadlineNanos = System.nanoTime() + PLAN_TIMEOUT.toNanos();
        // At startup, check which removed rules still have a queue.
        if (!hasAppliedFile && !removedRules.isEmpty()) {
            queueProber.get().awaitChannel(CONNECT_TIMEOUT);
            // No rule is running yet, so none counts as idle.
            poll(_ -> false);
        }
        hasAppliedFile = true;
    }

    /** Applies the next revision of {@code services.yml}, and returns it with the renames of all earlier ones. */
    private ServicesFile apply(ServicesFile newFile) {
        ServicesFile previousFile = file;
        file = newFile.withRenamesOf(previousFile);
        // Mark every rule as removed at first, and then take out those that remain or were renamed.
        for (Microservice previous : previousFile.microservices().values()) {
            int ruleCount = previous.isRule() && !previous.has(Trait.SOURCE) ? previous.scale() : 0;
            for (int number = 1; number <= ruleCount; number++) {
                removedRules.put(new Instance(previous.name(), number), previousFile);
            }
        }
        Set<String> formerNames = file.servicesByFormerName().keySet();
        Predicate<Instance> remains = rule ->
                file.microservices().get(rule.service()) instanceof Microservice now && rule.number() <= now.scale();
        removedRules.keySet().removeIf(remains.or(rule -> formerNames.contains(rule.service())));
        return file;
    }

    /** Reads the detours that the service broker has published. Call this before a rule adopts a new file. */
    void readDetours() {
        Optional<RoutesFile.State> state = routesFile.read();
        // A failed read does not end a detour.
        detours = state.map(RoutesFile.State::detours).orElse(detours);
        Predicate<RoutesFile.State> isPlanned = read -> !read.awaitsPlan() && routesFile.isCurrent(read);
        if (!areDetoursKnown() && state.stream().allMatch(isPlanned)) {
            planDeadlineNanos = System.nanoTime();
        }
    }

    /** Returns whether {@link #detours} covers the current file, or has waited for that too long. Thread-safe. */
    boolean areDetoursKnown() {
        return System.nanoTime() - planDeadlineNanos >= 0;
    }

    /** Returns the removed instances that must keep running, each with the last revision that contained it. */
    Map<Instance, ServicesFile> leavingRules() {
        Map<Instance, ServicesFile> leaving = new LinkedHashMap<>(removedRules);
        leaving.keySet().removeAll(drainedInstances);
        return leaving;
    }

    /** Returns the receiving microservice for each detour. Thread-safe. */
    Map<String, String> detours() {
        return detours;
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
     * Checks the queues and returns whether {@link #leavingRules} has changed.
     *
     * @param isIdle tests whether an instance has been idle for a few seconds
     */
    boolean poll(Predicate<Instance> isIdle) {
        Set<Instance> leavingBefore = leavingRules().keySet();
        for (Instance instance : List.copyOf(removedRules.keySet())) {
            String queue = Names.beforeQueue(instance.service(), instance.number());
            switch (queueProber.get().probe(queue)) {
                case MISSING -> removedRules.remove(instance);
                case WAITING -> drainedInstances.remove(instance);
                case CONSUMED, EMPTY -> {
                    if (isIdle.test(instance)) {
                        drainedInstances.add(instance);
                    }
                }
                case UNKNOWN -> {}
            }
        }
        readDetours();
        if (file.microservices().values().stream().anyMatch(Microservice::isRule)) {
            pollDetours();
        }
        return !leavingBefore.equals(leavingRules().keySet());
    }

    /** Tracks since when each detour has been non-empty. A spill may take long, and has its own health alert. */
    private void pollDetours() {
        Set<String> moving = new HashSet<>(detours.keySet());
        detours.keySet()
                .forEach(name -> Names.queueOfSpill(name)
                        .ifPresent(queue -> moving.removeAll(List.of(name, Names.intakeQueue(queue)))));
        for (String queue : moving) {
            QueueProber.QueueState state = queueProber.get().probe(queue);
            if (state == QueueProber.QueueState.WAITING) {
                nonEmptySinceNanos.putIfAbsent(queue, System.nanoTime());
            } else if (state != QueueProber.QueueState.UNKNOWN) {
                nonEmptySinceNanos.remove(queue);
            }
        }
        nonEmptySinceNanos.keySet().retainAll(moving);
    }
}
