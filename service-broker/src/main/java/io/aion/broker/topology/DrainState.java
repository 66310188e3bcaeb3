package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.Ownership.InstanceRef;
import io.aion.topology.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the queues and instances that were removed from services.yml but still exist. They are <em>draining</em>: a
 * removed instance finishes its backlog, and keeps its output bindings until its queues are gone.
 *
 * <p>A draining queue may be deleted once it is quiet and no draining instance can still send to it. A queue is
 * <em>quiet</em> once it has stayed empty without a consumer.
 *
 * <p>A <em>replaced</em> queue is one that is being recreated while its consumer keeps running. Such a queue counts as
 * quiet despite its consumer once it is <em>idle</em>: unbound and empty for long enough.
 *
 * @param drainingQueues AION's queues that services.yml no longer defines
 * @param deletableQueues the draining queues that may be deleted
 * @param idleQueues the replaced queues that are idle; they hold no unacknowledged kanban, and may be deleted despite a
 *     consumer
 * @param queuesToUnbind the draining queues that no removed instance sends to anymore, so that they may be unbound
 * @param removedInstances the removed instances that still have queues
 * @param desiredSenders the services that still publish according to services.yml, possibly with fewer instances
 */
record DrainState(
        Set<String> drainingQueues,
        Set<String> deletableQueues,
        Set<String> idleQueues,
        Set<String> queuesToUnbind,
        Set<InstanceRef> removedInstances,
        Set<String> desiredSenders) {

    /**
     * How long a message count must stay 0 before it is trusted. RabbitMQ counts unacknowledged messages every 5 s, so
     * at least one new count falls into this period.
     */
    private static final Duration MIN_IDLE_PERIOD = Duration.ofSeconds(10);

    /**
     * Determines the draining state.
     *
     * @param quietPeriod how long a queue must have stayed empty
     * @param replacedQueues the queues that are being recreated, which are deleted even if they have a consumer
     */
    static DrainState of(
            Topology desired,
            ObservedTopology observed,
            Instant now,
            Duration quietPeriod,
            Set<String> replacedQueues) {
        Set<InstanceRef> desiredInstances = desired.queues().keySet().stream()
                .flatMap(name -> Ownership.instanceRefOf(name).stream())
                .collect(Collectors.toSet());
        Set<String> draining = observed.queues().values().stream()
                .map(ObservedQueue::queue)
                .filter(queue -> !desired.queues().containsKey(queue.name()) && Ownership.owns(queue))
                .map(Queue::name)
                .collect(Collectors.toCollection(TreeSet::new));
        // A removed instance is active, and may still send, while one of its queues is not quiet.
        Set<InstanceRef> removedInstances = new HashSet<>();
        Set<InstanceRef> activeInstances = new HashSet<>();
        Set<String> quietQueues = new HashSet<>();
        Set<String> idleQueues = new HashSet<>();
        for (String name : draining) {
            ObservedQueue queue = observed.queues().get(name);
            boolean isIdle = queue != null && replacedQueues.contains(name) && isIdle(queue, now, quietPeriod);
            boolean isQuiet = isIdle || (queue != null && isQuiet(queue, now, quietPeriod));
            if (isIdle) {
                idleQueues.add(name);
            }
            if (isQuiet) {
                quietQueues.add(name);
            }
            Ownership.instanceRefOf(name)
                    .filter(instance -> !desiredInstances.contains(instance))
                    .ifPresent(instance -> {
                        removedInstances.add(instance);
                        if (!isQuiet) {
                            activeInstances.add(instance);
                        }
                    });
        }
        Set<String> reachableQueues = propagateActivity(activeInstances, removedInstances, observed);
        // An activation queue (kind HINT) holds only wake-up signals, so it may be deleted even if more signals can
        // arrive.
        Set<String> deletable = quietQueues.stream()
                .filter(name -> name.startsWith(Names.ACTIVATE_PREFIX) || !reachableQueues.contains(name))
                .filter(name -> Ownership.instanceRefOf(name)
                        .filter(activeInstances::contains)
                        .isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        // A replaced queue becomes idle only once it is unbound, so unbind it as soon as no active instance can send to
        // it. Do not wait until the sender's queue is deleted: a foreign binding can prevent that forever.
        Set<String> queuesToUnbind = new HashSet<>(deletable);
        replacedQueues.stream().filter(name -> !reachableQueues.contains(name)).forEach(queuesToUnbind::add);
        Set<String> desiredSenders = desired.exchanges().keySet().stream()
                .filter(exchange -> exchange.startsWith(Names.AFTER_PREFIX))
                .flatMap(exchange -> Ownership.publisherOf(exchange).stream())
                .collect(Collectors.toSet());
        return new DrainState(draining, deletable, idleQueues, queuesToUnbind, removedInstances, desiredSenders);
    }

    /**
     * Returns whether a queue has no consumer and has been empty for the given time. An activation queue (kind
     * {@code HINT}) always counts as quiet.
     */
    private static boolean isQuiet(ObservedQueue queue, Instant now, Duration quietPeriod) {
        if (queue.queue().kind() == QueueKind.HINT) {
            return true; // holds only wake-up signals, which may be lost
        }
        return queue.messages() == 0
                && queue.consumers() == 0
                && queue.emptySince()
                        .filter(since -> !since.plus(quietPeriod).isAfter(now))
                        .isPresent();
    }

    /** Returns whether a queue has been unbound and empty for so long that its consumer certainly holds no kanban. */
    private static boolean isIdle(ObservedQueue queue, Instant now, Duration quietPeriod) {
        Duration idlePeriod = quietPeriod.compareTo(MIN_IDLE_PERIOD) < 0 ? MIN_IDLE_PERIOD : quietPeriod;
        return queue.messages() == 0
                && queue.idleSince()
                        .filter(since -> !since.plus(idlePeriod).isAfter(now))
                        .isPresent();
    }

    /**
     * Marks all removed instances downstream of an active one as active too.
     *
     * @return the queues that may still receive kanban
     */
    private static Set<String> propagateActivity(
            Set<InstanceRef> activeInstances, Set<InstanceRef> removedInstances, ObservedTopology observed) {
        Set<String> reachableQueues = new HashSet<>();
        if (activeInstances.isEmpty()) {
            return reachableQueues;
        }
        Map<String, List<Binding>> bindingsBySender = observed.bindings().stream()
                .filter(Binding::toQueue)
                .collect(Collectors.groupingBy(
                        binding -> Ownership.publisherOf(binding.source()).orElse("")));
        Deque<InstanceRef> pending = new ArrayDeque<>(activeInstances);
        while (!pending.isEmpty()) {
            InstanceRef instance = pending.remove();
            for (Binding binding : bindingsBySender.getOrDefault(instance.service(), List.of())) {
                int instanceNumber = Ownership.instanceNumberInKey(binding.key());
                // Number 0 is a wildcard binding, which all instances of the service use.
                if (instanceNumber == 0 || instanceNumber == instance.number()) {
                    reachableQueues.add(binding.destination());
                    Ownership.instanceRefOf(binding.destination())
                            .filter(removedInstances::contains)
                            .filter(activeInstances::add)
                            .ifPresent(pending::add);
                }
            }
        }
        return reachableQueues;
    }

    /**
     * Returns whether a draining instance needs this binding for its output. Returns false for a wildcard binding
     * (instance number 0) if the service is still in services.yml, because the remaining instances would use that
     * binding too. {@link #narrowWildcard} supplies its replacements.
     */
    boolean needs(Binding binding) {
        int instanceNumber = Ownership.instanceNumberInKey(binding.key());
        return drainingPublishers(binding)
                .anyMatch(instance -> instanceNumber == 0
                        ? !desiredSenders.contains(instance.service())
                        : instanceNumber == instance.number());
    }

    /**
     * Returns the replacements for an obsolete wildcard binding: one binding for each draining instance. Returns none
     * if the whole service was removed, because the wildcard binding then stays.
     */
    Stream<Binding> narrowWildcard(Binding binding) {
        if (Ownership.instanceNumberInKey(binding.key()) != 0) {
            return Stream.empty();
        }
        return drainingPublishers(binding)
                .filter(instance -> desiredSenders.contains(instance.service()))
                .flatMap(instance -> Ownership.narrowKey(binding.key(), instance.number()).stream())
                .map(key -> new Binding(binding.source(), binding.destination(), binding.toQueue(), key));
    }

    /**
     * Returns the output bindings for services that were removed before they got any. Their instances need these
     * bindings to finish their backlogs.
     */
    Stream<Binding> missingOutputBindings(ObservedTopology observed) {
        return removedInstances.stream()
                .map(InstanceRef::service)
                .distinct()
                .filter(service -> !desiredSenders.contains(service))
                .filter(service -> !observed.bindings()
                        .contains(Binding.queue(Names.afterExchange(service), "#", Names.LOG_STREAM)))
                .flatMap(service -> Stream.of(
                        Binding.queue(Names.routeExchange(service), Names.NOTICES_BINDING_KEY, Names.LOG_STREAM),
                        Binding.exchange(Names.afterExchange(service), "#", Names.routeExchange(service)),
                        Binding.queue(Names.afterExchange(service), "#", Names.LOG_STREAM)));
    }

    /**
     * Returns the draining instances that may publish through this binding, or none if its destination is about to be
     * unbound.
     */
    private Stream<InstanceRef> drainingPublishers(Binding binding) {
        if (removedInstances.isEmpty() || (binding.toQueue() && queuesToUnbind.contains(binding.destination()))) {
            return Stream.empty();
        }
        Optional<String> service = Ownership.publisherOf(binding.source());
        return removedInstances.stream()
                .filter(instance -> service.filter(instance.service()::equals).isPresent());
    }

    /** Returns whether a draining instance publishes through this exchange. */
    boolean needs(String exchange) {
        String publisher = Ownership.publisherOf(exchange).orElse("");
        return removedInstances.stream().map(InstanceRef::service).anyMatch(publisher::equals);
    }
}
