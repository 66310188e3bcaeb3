package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.Ownership.Unit;
import io.aion.topology.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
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
 * <em>quiet</em> once it has stayed empty without a consumer. A <em>replaced</em> queue is being recreated while its
 * consumer keeps running. It also counts as quiet once it is <em>idle</em>, which means unbound and empty for long
 * enough.
 *
 * @param draining AION's queues that services.yml no longer defines
 * @param done the draining queues that may be deleted
 * @param idle the replaced queues that are idle; they hold no unacknowledged kanban, and may be deleted despite a
 *     consumer
 * @param closed the draining queues that no removed instance sends to anymore, so that they may be unbound
 * @param units the removed instances that still have queues
 * @param sending the services that still publish according to services.yml, possibly with fewer instances
 */
record DrainState(
        Set<String> draining,
        Set<String> done,
        Set<String> idle,
        Set<String> closed,
        Set<Unit> units,
        Set<String> sending) {

    /**
     * The minimum time for which a count of 0 must last to be trusted. RabbitMQ counts unacknowledged messages every 5
     * s, so at least one new count falls into this period.
     */
    private static final Duration COUNT_DELAY = Duration.ofSeconds(10);

    /**
     * Determines the draining state.
     *
     * @param quiet how long a queue must have stayed empty
     * @param replaced the queues that are being recreated, which are deleted even if they have a consumer
     */
    static DrainState of(
            Topology desired, ObservedTopology observed, Instant now, Duration quiet, Set<String> replaced) {
        Set<String> draining = observed.queues().values().stream()
                .map(ObservedQueue::queue)
                .filter(queue -> !desired.queues().containsKey(queue.name()) && Ownership.owns(queue))
                .map(Queue::name)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<Unit> wanted = desired.queues().keySet().stream()
                .flatMap(name -> Ownership.unitOf(name).stream())
                .collect(Collectors.toSet());
        // A removed instance is active, and may still send, while one of its queues is not quiet.
        Set<Unit> removed = new HashSet<>();
        Set<Unit> active = new HashSet<>();
        Set<String> quietQueues = new HashSet<>();
        Set<String> idle = new HashSet<>();
        for (String name : draining) {
            ObservedQueue queue = observed.queues().get(name);
            boolean isIdle = queue != null && replaced.contains(name) && isIdle(queue, now, quiet);
            boolean isQuiet = isIdle || (queue != null && isQuiet(queue, now, quiet));
            if (isIdle) {
                idle.add(name);
            }
            if (isQuiet) {
                quietQueues.add(name);
            }
            Ownership.unitOf(name).filter(unit -> !wanted.contains(unit)).ifPresent(unit -> {
                removed.add(unit);
                if (!isQuiet) {
                    active.add(unit);
                }
            });
        }
        Set<String> reachable = propagateActivity(active, removed, observed);
        // A queue of wake-up signals ("activate") may be deleted even if it can still receive some.
        Set<String> done = quietQueues.stream()
                .filter(name -> name.startsWith(Names.ACTIVATE_PREFIX) || !reachable.contains(name))
                .filter(name -> Ownership.unitOf(name).filter(active::contains).isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        // A replaced queue becomes idle only once it is unbound, so unbind it as soon as no active instance can send to
        // it. Do not wait until the sender's queue is deleted: a foreign binding can prevent that forever.
        Set<String> closed = new HashSet<>(done);
        replaced.stream().filter(name -> !reachable.contains(name)).forEach(closed::add);
        Set<String> sending = desired.exchanges().keySet().stream()
                .filter(exchange -> exchange.startsWith(Names.AFTER_PREFIX))
                .flatMap(exchange -> Ownership.publisherOf(exchange).stream())
                .collect(Collectors.toSet());
        return new DrainState(
                Collections.unmodifiableSet(draining),
                Collections.unmodifiableSet(done),
                idle,
                closed,
                removed,
                sending);
    }

    /** Returns whether a queue has no consumer and has been empty for the given time. */
    private static boolean isQuiet(ObservedQueue queue, Instant now, Duration quiet) {
        if (queue.queue().kind() == QueueKind.HINT) {
            return true; // holds only wake-up signals, which may be lost
        }
        return queue.messages() == 0
                && queue.consumers() == 0
                && queue.emptySince()
                        .filter(since -> !since.plus(quiet).isAfter(now))
                        .isPresent();
    }

    /** Returns whether a queue has been unbound and empty for so long that its consumer certainly holds no kanban. */
    private static boolean isIdle(ObservedQueue queue, Instant now, Duration quiet) {
        Duration pause = quiet.compareTo(COUNT_DELAY) < 0 ? COUNT_DELAY : quiet;
        return queue.messages() == 0
                && queue.idleSince()
                        .filter(since -> !since.plus(pause).isAfter(now))
                        .isPresent();
    }

    /**
     * Marks all removed instances downstream of an active one as active too.
     *
     * @return the queues that may still receive kanban
     */
    private static Set<String> propagateActivity(Set<Unit> active, Set<Unit> removed, ObservedTopology observed) {
        Set<String> reachable = new HashSet<>();
        if (active.isEmpty()) {
            return reachable;
        }
        Map<String, List<Binding>> bySource = observed.bindings().stream()
                .filter(Binding::toQueue)
                .filter(binding -> Ownership.publisherOf(binding.source()).isPresent())
                .collect(Collectors.groupingBy(
                        binding -> Ownership.publisherOf(binding.source()).orElse(""),
                        HashMap::new,
                        Collectors.toList()));
        Deque<Unit> pending = new ArrayDeque<>(active);
        while (!pending.isEmpty()) {
            Unit unit = pending.remove();
            for (Binding binding : bySource.getOrDefault(unit.service(), List.of())) {
                int number = Ownership.numberOf(binding.key());
                // Number 0 is a wildcard binding, which all instances of the service use.
                if (number == 0 || number == unit.number()) {
                    reachable.add(binding.destination());
                    Ownership.unitOf(binding.destination())
                            .filter(removed::contains)
                            .filter(active::add)
                            .ifPresent(pending::add);
                }
            }
        }
        return reachable;
    }

    /**
     * Returns whether a draining instance needs this binding for its output. Returns false for a wildcard binding
     * (instance number 0) if the service is still in services.yml, because the remaining instances would use that
     * binding too. {@link #narrowed} supplies its replacements.
     */
    boolean needs(Binding binding) {
        int number = Ownership.numberOf(binding.key());
        return publishers(binding)
                .anyMatch(unit -> number == 0 ? !sending.contains(unit.service()) : number == unit.number());
    }

    /** Replaces an obsolete wildcard binding with one binding for each draining instance. */
    Stream<Binding> narrowed(Binding binding) {
        if (Ownership.numberOf(binding.key()) != 0) {
            return Stream.empty();
        }
        return publishers(binding)
                .filter(unit -> sending.contains(unit.service()))
                .flatMap(unit -> Ownership.narrowKey(binding.key(), unit.number()).stream())
                .map(key -> new Binding(binding.source(), binding.destination(), binding.toQueue(), key));
    }

    /**
     * Returns the output bindings for services that were removed before they got any. Their instances need these
     * bindings to finish their backlogs.
     */
    Stream<Binding> outputBindings(ObservedTopology observed) {
        return units.stream()
                .map(Unit::service)
                .distinct()
                .filter(service -> !sending.contains(service))
                .filter(service -> !observed.bindings().contains(Binding.queue(Names.afterExchange(service), "#", Names.LOG_STREAM)))
                .flatMap(service -> Stream.of(
                        Binding.queue(Names.routeExchange(service), Names.NOTICES_BINDING_KEY, Names.LOG_STREAM),
                        Binding.exchange(Names.afterExchange(service), "#", Names.routeExchange(service)),
                        Binding.queue(Names.afterExchange(service), "#", Names.LOG_STREAM)));
    }

    /**
     * Returns the draining instances that may publish through this binding, or none if its destination is about to be
     * unbound.
     */
    private Stream<Unit> publishers(Binding binding) {
        if (units.isEmpty() || (binding.toQueue() && closed.contains(binding.destination()))) {
            return Stream.empty();
        }
        Optional<String> service = Ownership.publisherOf(binding.source());
        return units.stream()
                .filter(unit -> service.filter(unit.service()::equals).isPresent());
    }

    /** Returns whether a draining instance publishes through this exchange. */
    boolean needs(String exchange) {
        return Ownership.publisherOf(exchange)
                .filter(service ->
                        units.stream().anyMatch(unit -> unit.service().equals(service)))
                .isPresent();
    }
}
