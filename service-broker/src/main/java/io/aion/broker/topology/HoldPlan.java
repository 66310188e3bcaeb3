package io.aion.broker.topology;

import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import io.aion.broker.topology.TopologyAction.Bind;
import io.aion.broker.topology.TopologyAction.Switch;
import io.aion.broker.topology.TopologyAction.Unbind;
import io.aion.messaging.message.PublishTarget;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.change.MovedEdges.Rejection;
import io.aion.topology.InstanceNumbers;
import io.aion.topology.Names;
import io.aion.topology.OutputRoutingKey;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final String KANBAN_PATTERN = "*.*";

    private static final String MATCH_ALL = "#";
    private static final Queue HOLD_QUEUE = new Queue(Names.HOLD_QUEUE, QueueKind.SHARED);

    private final ObservedTopology observed;

    /** The sources that have a hold exchange. */
    private final Set<String> gatedSources;

    public HoldPlan(ObservedTopology observed) {
        this.observed = observed;
        gatedSources = observed.exchanges().keySet().stream()
                .filter(name -> name.startsWith(Names.HOLD_PREFIX))
                .map(name -> Names.unescape(name.substring(Names.HOLD_PREFIX.length())))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the observed topology plus the direct bindings (from {@code after} to {@code route}) that the hold has
     * removed. {@link TopologyPlan} would otherwise restore them during the hold.
     */
    public ObservedTopology observedWithoutHold(Topology desired) {
        Set<Binding> bindings = new LinkedHashSet<>(observed.bindings());
        gatedSources.stream()
                .filter(source -> exists(gateBinding(source)))
                .map(HoldPlan::directBinding)
                .filter(desired.bindings()::contains)
                .forEach(bindings::add);
        return new ObservedTopology(observed.exchanges(), observed.queues(), bindings, observed.policies());
    }

    /**
     * Returns the senders that must wait for their routes. The hold does not cover the new name of a renamed source, so
     * that source waits as long as any other sender. Its kanban could otherwise skip a microservice.
     */
    Set<String> withRenamedSources(Set<String> unrouted, ServicesFile file) {
        Set<String> waiting = new HashSet<>(unrouted);
        for (String source : gatedSources) {
            if (!unrouted.isEmpty() && file.servicesByFormerName().get(source) instanceof Microservice renamed) {
                waiting.add(renamed.name());
            }
        }
        return waiting;
    }

    /**
     * Returns the actions that end the hold of each source that has lost its last route. {@link TopologyPlan} removes
     * those routes, so the gate would lead to {@code unrouted}.
     */
    List<TopologyAction> planDisconnects(Topology desired) {
        return gatedSources.stream()
                .filter(source -> desired.exchanges().containsKey(Names.afterExchange(source)))
                .filter(source ->
                        exists(gateBinding(source)) && !desired.bindings().contains(directBinding(source)))
                .<TopologyAction>map(source -> new Unbind(gateBinding(source)))
                .toList();
    }

    /** Returns whether the queue of held kanban exists. */
    public boolean hasHoldQueue() {
        return observed.queues().containsKey(Names.HOLD_QUEUE);
    }

    /** Returns whether kanban of sources other than the given ones may be held. */
    public boolean isHoldingOtherThan(Set<String> sources) {
        return !sources.containsAll(gatedSources);
    }

    /** Returns whether all new kanban of the given sources are being held. */
    public boolean isHoldingAll(Set<String> sources) {
        return sources.stream().allMatch(source -> exists(holdQueueBinding(source)));
    }

    /**
     * Returns the next actions to hold the kanban of the given sources. A {@link Switch} runs its lists of actions in
     * order, with a short pause between them for kanban that are being routed.
     *
     * @param createdBefore the hold starts only if its queue existed at this time, because a {@linkplain NewQueues
     *     newly declared queue} can lose messages if RabbitMQ crashes
     */
    public List<TopologyAction> planHold(Set<String> sources, Instant createdBefore) {
        if (!(observed.queues().get(Names.HOLD_QUEUE) instanceof ObservedQueue queue)) {
            return List.of(new TopologyAction.DeclareQueue(HOLD_QUEUE));
        }
        return sources.stream()
                .filter(_ -> !queue.firstSeenAt().isAfter(createdBefore))
                .filter(source -> !exists(holdQueueBinding(source))
                        && (exists(directBinding(source)) || exists(gateBinding(source))))
                .<TopologyAction>map(source -> new Switch(List.of(
                        List.of(
                                new TopologyAction.DeclareExchange(new Exchange(
                                        gateExchange(source), Exchange.TOPIC, Names.routeExchange(source))),
                                new Bind(gateBinding(source))),
                        List.of(new Unbind(directBinding(source))),
                        List.of(new Bind(holdQueueBinding(source))))))
                .toList();
    }

    /** Returns the actions that let new kanban take their routes again. */
    public List<TopologyAction> planRelease() {
        return gatedSources.stream()
                .map(HoldPlan::holdQueueBinding)
                .filter(this::exists)
                .<TopologyAction>map(Unbind::new)
                .toList();
    }

    /** Returns the next actions to remove the hold after {@link #planRelease}. The queue is deleted only if it is empty. */
    public List<TopologyAction> planRemoval() {
        if (hasHoldQueue()) {
            // 'false': do not delete the queue while it has a consumer.
            return List.of(new TopologyAction.DeleteQueue(HOLD_QUEUE, false));
        }
        return gatedSources.stream()
                .<TopologyAction>map(source -> new Switch(List.of(
                        exists(gateBinding(source)) ? List.of(new Bind(directBinding(source))) : List.of(),
                        List.of(new Unbind(gateBinding(source))),
                        List.of(new TopologyAction.DeleteExchange(gateExchange(source))))))
                .toList();
    }

    /**
     * Returns the number of waiting kanban by microservice name. Omits queues that have stayed empty since the given
     * time. Covers only the given microservices, and removed microservices that still have a consumer.
     *
     * @param oldRouteServices the microservices on the old route, which must finish their backlog before the route
     *     moves
     */
    public Map<String, Long> backlogs(Set<String> oldRouteServices, ServicesFile file, Instant since) {
        Map<String, Long> backlogs = new TreeMap<>();
        observed.queues()
                .forEach((name, queue) -> Ownership.instanceRefOf(name)
                        .filter(_ -> queue.emptySince()
                                .filter(emptySince -> !emptySince.isAfter(since))
                                .isEmpty())
                        .map(instance ->
                                file.servicesByFormerName().get(instance.service()) instanceof Microservice renamed
                                        ? renamed.name()
                                        : instance.service())
                        .filter(service -> oldRouteServices.contains(service)
                                || (file.microservice(service).isEmpty() && queue.consumers() > 0))
                        .ifPresent(service -> backlogs.merge(service, Math.max(0, queue.messages()), Long::sum)));
        return backlogs;
    }

    /** Returns the microservices of this device that have a spill (a disk buffer). */
    public Stream<String> servicesWithSpill() {
        return observed.queues().keySet().stream()
                .flatMap(name -> Names.queueOfSpill(name).flatMap(Ownership::instanceRefOf).stream())
                .map(Ownership.InstanceRef::service);
    }

    /** Returns where kanban may be rejected and then resent: at each full queue, and at the queue of held kanban. */
    public Set<Rejection> rejections(Predicate<String> isFull) {
        Stream<Rejection> atFullQueues = observed.bindings().stream()
                .filter(binding -> binding.toQueue()
                        && !binding.destination().equals(Names.LOG_STREAM)
                        && isFull.test(binding.destination()))
                .flatMap(binding -> Ownership.publisherOf(binding.source()).stream()
                        .map(sender -> new Rejection(
                                sender,
                                Ownership.instanceRefOf(binding.destination())
                                        .map(Ownership.InstanceRef::service)
                                        .orElse(""))));
        return Stream.concat(
                        atFullQueues,
                        gatedSources.stream().filter(_ -> hasHoldQueue()).map(source -> new Rejection(source, "")))
                .collect(Collectors.toSet());
    }

    /**
     * Returns where a held kanban goes: along the current routes of its source, which may have been renamed or scaled.
     * If the source is gone, the kanban goes to {@code unrouted}. A kanban that ends its flow goes nowhere, because the
     * log already has it.
     *
     * @param exchange the exchange to which the source published, as in {@code after.camera}
     */
    public static Optional<PublishTarget> releaseTarget(ServicesFile file, String exchange, String routingKey) {
        String name = Names.unescape(exchange.substring(exchange.indexOf('.') + 1));
        Microservice source =
                file.microservice(name).orElse(file.servicesByFormerName().get(name));
        OutputRoutingKey key = OutputRoutingKey.parse(routingKey).orElse(null);
        if (source == null || key == null) {
            return Optional.of(new PublishTarget(Names.UNROUTED, routingKey));
        }
        String newKey =
                Names.afterKey(key.connectionKey(), InstanceNumbers.sameOrWrapped(key.number(), source.scale()));
        return InstanceRoutes.of(file).endsFlow(source.name(), key.connectionKey())
                ? Optional.empty()
                : Optional.of(new PublishTarget(Names.routeExchange(source.name()), newKey));
    }

    private boolean exists(Binding binding) {
        return observed.bindings().contains(binding);
    }

    private static String gateExchange(String source) {
        return Names.HOLD_PREFIX + Names.escape(source);
    }

    private static Binding directBinding(String source) {
        return Binding.exchange(Names.afterExchange(source), MATCH_ALL, Names.routeExchange(source));
    }

    private static Binding gateBinding(String source) {
        return Binding.exchange(Names.afterExchange(source), MATCH_ALL, gateExchange(source));
    }

    private static Binding holdQueueBinding(String source) {
        return Binding.queue(gateExchange(source), KANBAN_PATTERN, Names.HOLD_QUEUE);
    }
}
