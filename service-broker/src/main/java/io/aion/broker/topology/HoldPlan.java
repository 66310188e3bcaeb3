package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.TopologyAction.Bind;
import io.aion.broker.topology.TopologyAction.Switch;
import io.aion.broker.topology.TopologyAction.Unbind;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans how to hold back the new kanban of some microservices (the sources) while a route is {@linkplain MovedEdges
 * moved}. A source publishes to its exchange {@code after}, normally bound directly to its exchange {@code route}. A
 * hold exchange (the gate) is put between them:
 *
 * <pre>
 * after --&gt; hold --&gt; the queue of held kanban
 *             '--alternate--&gt; route
 * </pre>
 *
 * <p>A single binding selects between the two paths, so no kanban takes both. {@link TopologyPlan} ignores these
 * objects. Each step is derived from the observed state, so the change resumes after a crash.
 */
public final class HoldPlan {

    /**
     * Matches the keys of plain kanban. Receipts, progress reports and kanban addressed to a device have longer keys.
     */
    private static final String KANBAN = "*.*";

    private static final String EVERYTHING = "#";
    private static final Queue QUEUE = new Queue(Names.HOLD_QUEUE, QueueKind.SHARED);

    private final ObservedTopology observed;

    /** The sources that have a hold exchange. */
    private final Set<String> gated;

    public HoldPlan(ObservedTopology observed) {
        this.observed = observed;
        gated = observed.exchanges().keySet().stream()
                .filter(name -> name.startsWith(Names.HOLD_PREFIX))
                .map(name -> Names.unescape(name.substring(Names.HOLD_PREFIX.length())))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the observed topology plus the direct bindings (from {@code after} to {@code route}) that the hold has
     * removed. {@link TopologyPlan} would otherwise restore them during the hold.
     */
    public ObservedTopology forRoutes(Topology desired) {
        if (gated.isEmpty()) {
            return observed;
        }
        Set<Binding> bindings = new LinkedHashSet<>(observed.bindings());
        gated.stream()
                .filter(source -> has(toGate(source)))
                .map(HoldPlan::direct)
                .filter(desired.bindings()::contains)
                .forEach(bindings::add);
        return new ObservedTopology(observed.exchanges(), observed.queues(), bindings, observed.policies());
    }

    /** Returns whether the queue of held kanban exists. */
    public boolean hasQueue() {
        return observed.queues().containsKey(Names.HOLD_QUEUE);
    }

    /** Returns whether kanban of sources other than the given ones may be held. */
    public boolean holdsOthers(Set<String> sources) {
        return !sources.containsAll(gated);
    }

    /** Returns whether all new kanban of the given sources are being held. */
    public boolean holds(Set<String> sources) {
        return sources.stream().allMatch(source -> has(held(source)));
    }

    /**
     * Returns the next actions to hold the kanban of the given sources. A {@link Switch} runs its lists of actions in
     * order, with a short pause between them for kanban that are being routed.
     *
     * @param createdBefore the hold starts only if its queue existed at this time, because a {@linkplain NewQueues
     *     newly declared queue} can lose messages if RabbitMQ crashes
     */
    public List<TopologyAction> hold(Set<String> sources, Instant createdBefore) {
        if (!(observed.queues().get(Names.HOLD_QUEUE) instanceof ObservedQueue queue)) {
            return List.of(new TopologyAction.DeclareQueue(QUEUE));
        }
        return sources.stream()
                .filter(_ -> !queue.seenSince().isAfter(createdBefore))
                .filter(source -> !has(held(source)) && (has(direct(source)) || has(toGate(source))))
                .<TopologyAction>map(source -> new Switch(List.of(
                        List.of(
                                new TopologyAction.DeclareExchange(
                                        new Exchange(gate(source), Exchange.TOPIC, Names.routeExchange(source))),
                                new Bind(toGate(source))),
                        List.of(new Unbind(direct(source))),
                        List.of(new Bind(held(source))))))
                .toList();
    }

    /** Returns the actions that let new kanban take their routes again. */
    public List<TopologyAction> release() {
        return gated.stream()
                .map(HoldPlan::held)
                .filter(this::has)
                .<TopologyAction>map(Unbind::new)
                .toList();
    }

    /** Returns the next actions to remove the hold after {@link #release}. The queue is deleted only if it is empty. */
    public List<TopologyAction> remove() {
        if (hasQueue()) {
            // 'false': do not delete the queue while it has a consumer.
            return List.of(new TopologyAction.DeleteQueue(QUEUE, false));
        }
        return gated.stream()
                .<TopologyAction>map(source -> new Switch(List.of(
                        has(toGate(source)) ? List.of(new Bind(direct(source))) : List.of(),
                        List.of(new Unbind(toGate(source))),
                        List.of(new TopologyAction.DeleteExchange(gate(source))))))
                .toList();
    }

    /**
     * Returns the backlog (the number of kanban) of each microservice whose queues have not stayed empty since the
     * given time. Covers the microservices in {@code between}, and removed microservices that still have a consumer.
     *
     * @param between the microservices on the old route, which must finish their backlog before the route moves
     */
    public Map<String, Long> busy(Set<String> between, ServicesFile file, Instant since) {
        Map<String, Long> busy = new TreeMap<>();
        observed.queues()
                .forEach((name, queue) -> Ownership.unitOf(name)
                        .filter(_ -> queue.emptySince()
                                .filter(empty -> !empty.isAfter(since))
                                .isEmpty())
                        .map(unit -> file.servicesByFormerName().get(unit.service()) instanceof Microservice renamed
                                ? renamed.name()
                                : unit.service())
                        .filter(service -> between.contains(service)
                                || (file.microservice(service).isEmpty() && queue.consumers() > 0))
                        .ifPresent(service -> busy.merge(service, Math.max(0, queue.messages()), Long::sum)));
        return busy;
    }

    /** Returns the microservices of this device that have a spill (a disk buffer). */
    public Stream<String> spilled() {
        return observed.queues().keySet().stream()
                .flatMap(name -> Names.queueOfSpill(name).flatMap(Ownership::unitOf).stream())
                .map(Ownership.Unit::service);
    }

    /**
     * Returns the microservices whose kanban may be rejected and resent, because they send to a full queue or are being
     * held.
     */
    public Set<String> mayResend(Predicate<String> isFull) {
        Stream<String> refused = observed.bindings().stream()
                .filter(binding -> binding.toQueue()
                        && !binding.destination().equals(Names.LOG_STREAM)
                        && isFull.test(binding.destination()))
                .flatMap(binding -> Ownership.publisherOf(binding.source()).stream());
        return Stream.concat(refused, gated.stream().filter(_ -> hasQueue())).collect(Collectors.toSet());
    }

    private boolean has(Binding binding) {
        return observed.bindings().contains(binding);
    }

    private static String gate(String source) {
        return Names.HOLD_PREFIX + Names.escape(source);
    }

    private static Binding direct(String source) {
        return Binding.exchange(Names.afterExchange(source), EVERYTHING, Names.routeExchange(source));
    }

    private static Binding toGate(String source) {
        return Binding.exchange(Names.afterExchange(source), EVERYTHING, gate(source));
    }

    private static Binding held(String source) {
        return Binding.queue(gate(source), KANBAN, Names.HOLD_QUEUE);
    }
}
