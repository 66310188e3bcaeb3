package io.aion.status.board;

import io.aion.kanban.KanbanId;
import io.aion.messaging.Progress;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.status.cycle.CycleBoard;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the live status of the pipeline from the log of finished kanban, the queue depths and the routes in
 * {@code services.yml}. A hop is the time from sending a kanban until the next handler is called. The caller supplies
 * all times, in epoch microseconds. Not thread-safe.
 *
 * <p>Each logged kanban is "expected" at its receivers, which is how losses are detected. A kanban is "unlogged" if a
 * microservice with {@code inMemory} has handled it but the log lacks it. It is "parked" while it is in the queue
 * {@code dead} or {@code unrouted}. A cycle is the period within which an instance must send or handle each kanban.
 */
public final class Board {

    /**
     * The limits on what the board keeps in memory.
     *
     * @param instances the maximum number of rows for instances that are not in {@code services.yml}
     * @param ids the number of recent kanban IDs, which are kept to detect duplicates and to measure hops
     * @param expected the maximum number of kanban expected at one instance
     * @param grace how long a kanban may be in transit before it is missing; must exceed the age of queue counts
     */
    public record Limits(int instances, int ids, int expected, Duration grace) {

        /** 20,000 IDs cover 100 s at 200 kanban/s and take 0.6 MB. Queue counts can be 10 s old. */
        public static final Limits DEFAULT = new Limits(1_000, 20_000, 10_000, Duration.ofSeconds(15));
    }

    private static final InstanceLine EMPTY_LINE = new InstanceLine();
    private static final Comparator<Instance> ORDER =
            Comparator.comparing(Instance::service).thenComparingInt(Instance::number);
    private static final int MAX_HOPS = 4_096;
    private static final int MAX_EDGES = 5_000;

    private final Limits limits;
    private final Map<Instance, InstanceLine> lines = new HashMap<>();
    private final Map<Instance, QueueHealth> queues = new HashMap<>();
    private final SentKanban sent;
    /** The send time of the last kanban on each edge, to detect reordering. */
    private final BoundedMap<Edge, Long> lastOnEdge = new BoundedMap<>(MAX_EDGES);
    private final BoundedMap<Edge, List<Destination>> targetsOfEdge = new BoundedMap<>(MAX_EDGES);
    private final Hops hops = new Hops(MAX_HOPS);
    private final LossDetector expected;
    private final UnloggedCounter unlogged;
    private final CycleBoard cycles = new CycleBoard();

    private InstanceRoutes routes = InstanceRoutes.of(ServicesFile.empty());

    /** Earlier routes that may still be in effect in RabbitMQ. */
    private final List<InstanceRoutes> formerRoutes = new ArrayList<>();

    /** The instances in {@code services.yml} that receive or send kanban. */
    private Set<Instance> known = Set.of();

    private Set<Instance> queued = Set.of();
    /**
     * The rules, and the microservices with a next service. When one of them handles a kanban without sending an
     * output, that does not count as an output.
     */
    private Set<String> forwarders = Set.of();

    private long routesChangedAt;
    /** The latest queue depths, or null while RabbitMQ does not report them. */
    private @Nullable Depths depths;

    private long countedAt;
    private final TakenKanban taken = new TakenKanban();
    private long finishedCount;
    private long reordered;
    private long repeated;

    public Board(Limits limits) {
        this.limits = limits;
        this.sent = new SentKanban(limits.ids());
        this.expected = new LossDetector(limits.expected(), micros(limits.grace()));
        this.unlogged = new UnloggedCounter(limits.expected(), micros(limits.grace()));
    }

    /**
     * Applies a changed {@code services.yml}. RabbitMQ may still use the old routes during the grace period. In that
     * period, a kanban is expected only at targets that the old and new routes share.
     */
    public void updateRoutes(ServicesFile file, long now) {
        InstanceRoutes before = routes;
        routes = InstanceRoutes.of(file);
        forgetFormerRoutes(now);
        if (!known.isEmpty()) {
            formerRoutes.add(before);
        }
        // Stop expecting kanban at the target of a removed edge. The service broker holds kanban back while it changes
        // routes, and then sends them along the new edges.
        Set<InstanceRoutes.Edge> edges = Set.copyOf(routes.edges());
        before.edges().stream().filter(edge -> !edges.contains(edge)).forEach(edge -> expected.forget(edge.target()));
        targetsOfEdge.clear();
        routesChangedAt = now;
        countedAt = countedAt == 0 ? now : countedAt;
        Set<Instance> all = new HashSet<>();
        Set<Instance> withQueue = new HashSet<>();
        for (Microservice service : file.microservices().values()) {
            for (int number = 1; number <= service.scale(); number++) {
                Instance instance = new Instance(service.name(), number);
                if (InstanceRoutes.publishes(service)) {
                    all.add(instance);
                }
                if (service.hasQueue()) {
                    withQueue.add(instance);
                }
            }
        }
        known = Set.copyOf(all);
        forwarders = file.microservices().values().stream()
                .filter(service -> service.isRule() || !service.nextService().isEmpty())
                .map(Microservice::name)
                .collect(Collectors.toSet());
        queued = Set.copyOf(withQueue);
        queued.forEach(instance -> queues.computeIfAbsent(instance, _ -> new QueueHealth()));
        expected.retain(known::contains);
        unlogged.watch(file.microservices().values().stream()
                .filter(Microservice::inMemory)
                .map(Microservice::name)
                .collect(Collectors.toSet()));
        cycles.configure(file, now);
    }

    /** Returns the cycle statistics, which the board updates from the log. */
    public CycleBoard cycles() {
        return cycles;
    }

    /** Returns the instances that have a queue according to {@code services.yml}. */
    public Set<Instance> queuedInstances() {
        return queued;
    }

    /** Records a finished kanban from the log. */
    public void finished(FinishedKanban record, long now) {
        // A time of 0, like an empty ID, means that the client did not set it.
        if (record.sent() == 0 && line(record.instance()) instanceof InstanceLine source) {
            source.recordUndated(now);
        }
        if (!record.id().isEmpty() && sent.find(record.id()) != null) {
            repeated++;
            return;
        }
        finishedCount++;
        countOrder(record);
        cycles.finished(record.instance(), record.parents(), record.sent(), record.entered(), record.left(), now);
        InstanceLine line = line(record.instance());
        if (line != null) {
            // An empty key marks a receipt: the input was handled without an output.
            line.recordOut(record, !record.key().isEmpty() || !forwarders.contains(record.service()));
        }
        if (record.entered() > 0 && queues.get(record.instance()) instanceof QueueHealth queue) {
            queue.activity.recordWork(record.left() - record.entered());
        }
        // The parents are the inputs from which this kanban was produced, so they have arrived at the instance.
        boolean hasNewInput = false;
        for (String parent : record.parents()) {
            expected.checkCatchingUp(record.instance(), parent, now);
            if (arrived(record.instance(), line, parent, record.flow(), record.entered())) {
                hasNewInput = true;
                unlogged.handled(record.service(), parent, now);
            }
        }
        // All outputs of one handler call report the same duration, so count it once.
        if (hasNewInput && line != null && record.entered() > 0) {
            line.recordWork(record.left() - record.entered());
        }
        if (!record.id().isEmpty()) {
            sent.add(record.id(), record.sent(), record.flow());
            expect(record, now);
        }
    }

    /**
     * Records that a {@link #finished} kanban was sent in a batch, which RabbitMQ counts as one message. The kanban of
     * a batch have the same offset in the log.
     */
    public void batched(FinishedKanban record, long offset, long now) {
        for (Destination target : targetsOfEdge.getOrDefault(new Edge(record.instance(), record.key()), List.of())) {
            queue(new Instance(target.service(), target.instanceNumber()))
                    .ifPresent(queue -> queue.batches.sent(offset, record.id(), now));
        }
    }

    /** Records a kanban that the gRPC gateway considers handled although the microservice sent no output. */
    public void handled(Instance instance, String id, String flow, long entered) {
        arrived(instance, line(instance), id, flow, entered);
        cycles.unanswered(instance, id);
    }

    /**
     * Records a kanban that an operator sent to this instance. The caller must report it, because the log does not
     * contain the instance number.
     */
    public void sentByHand(Instance instance, String id, String flow) {
        queue(instance).ifPresent(queue -> queue.sent(id, flow));
    }

    /** Records a logged kanban that was sent directly to this microservice, by an operator or from another device. */
    public void sentDirectly(String service, String id) {
        unlogged.logged(service, id);
    }

    /**
     * Records that an operator resent a parked kanban. Its hop is measured from now on, to exclude the time for which
     * it was parked.
     *
     * @param instance the instance that dead-lettered the kanban and now receives it; unnamed for an unrouted kanban
     */
    public void sentAgain(Instance instance, String id, String flow, long at) {
        if (sent.find(id) != null) {
            sent.add(id, at, flow);
        }
        sentByHand(instance, id, flow);
    }

    /** Records an instance's report of its progress or of an outage of its remote system. */
    public void progress(ProgressReport report) {
        if (report.id().equals(Progress.OUTAGE)) {
            queue(report.instance()).ifPresent(queue -> queue.outage(report.text(), report.at()));
            return;
        }
        InstanceLine line = line(report.instance());
        if (line != null) {
            line.recordProgress(report);
        }
        queue(report.instance()).ifPresent(queue -> queue.activity.markActive());
    }

    /** Records that an operator dropped or set aside a microservice's backlog, so that it is not counted as lost. */
    public void emptied(String service) {
        expected.forget(service);
    }

    /** Records that an operator dropped a dead-lettered kanban, possibly before RabbitMQ counted it. */
    public void dropped(Instance instance, String id) {
        expected.forget(instance, id);
    }

    /** Suspends loss detection while kanban wait in a temporary queue, where they would look lost. */
    public void suspendLossDetection() {
        expected.depthsUnknown();
    }

    /** Records new queue depths from RabbitMQ. */
    public void updateDepths(Depths messages, long now) {
        Depths newest = messages.withBatches(queues, now);
        // If RabbitMQ was unreachable until now, restart the grace period: no route change can have been applied during
        // the outage.
        routesChangedAt = depths == null ? now : routesChangedAt;
        taken.update(newest);
        depths = newest;
        countedAt = now;
        queues.keySet()
                .removeIf(one -> !queued.contains(one) && !newest.counted().containsKey(one));
        newest.counted()
                .forEach((instance, count) ->
                        queues.computeIfAbsent(instance, _ -> new QueueHealth()).recordCount(count, now));
        expected.updateDepths(newest, now);
    }

    /** Marks the queue depths as unknown because RabbitMQ is unreachable. */
    public void depthsUnknown() {
        taken.resetRates();
        depths = null;
        expected.depthsUnknown();
    }

    /** Returns the queues whose instance has been idle too long despite waiting kanban, or reports an outage. */
    public List<StuckQueue> stuck(long now) {
        return queues.entrySet().stream()
                .flatMap(queue -> queue.getValue().stuck(queue.getKey(), now, routes, queues).stream())
                .toList();
    }

    /** Returns when an instance's oldest unfinished flow began (epoch milliseconds), or {@link Long#MAX_VALUE}. */
    public long oldestUnfinished(Instance instance) {
        return queue(instance)
                .flatMap(QueueHealth::oldestFlow)
                .map(flow -> KanbanId.timestampMillis(flow).orElse(Long.MAX_VALUE))
                .orElse(Long.MAX_VALUE);
    }

    /** Returns a snapshot of the board. */
    public BoardState state(long now) {
        Set<Instance> shown = new TreeSet<>(ORDER);
        shown.addAll(known);
        shown.addAll(lines.keySet());
        if (depths != null) {
            depths.waiting().entrySet().stream()
                    .filter(queue -> queue.getValue() > 0)
                    .forEach(queue -> shown.add(queue.getKey()));
        }
        List<BoardState.Line> services = new ArrayList<>(shown.size());
        long waiting = 0;
        for (Instance instance : shown) {
            Long depth = depths == null ? null : depths.waiting().get(instance);
            waiting += depth == null ? 0 : depth;
            services.add(lines.getOrDefault(instance, EMPTY_LINE)
                    .line(instance, depth, queue(instance).flatMap(queue -> queue.growth(now)), taken, now));
        }
        List<@Nullable Double> hop = hops.millis(0.5, 0.99);
        long lost = expected.lost(now);
        return new BoardState(
                IsoTimes.micros(now),
                services,
                new BoardState.Totals(
                        finishedCount,
                        lost,
                        expected.increasedAt() == 0 ? null : IsoTimes.micros(expected.increasedAt()),
                        expected.unknownSince(),
                        waiting,
                        depths == null && countedAt > 0 ? IsoTimes.micros(countedAt) : null,
                        depths == null ? null : depths.dead(),
                        depths == null ? null : depths.unrouted(),
                        hop.get(0),
                        hop.get(1),
                        hops.areStarts(),
                        reordered,
                        repeated,
                        unlogged.count(now)),
                cycles.states());
    }

    /** Records that an instance received a kanban, and returns whether this was the first time. */
    private boolean arrived(Instance instance, @Nullable InstanceLine line, String parent, String flow, long entered) {
        SentKanban.Sent origin = sent.find(parent);
        if (queues.get(instance) instanceof QueueHealth queue) {
            queue.finished(parent);
        }
        boolean isNew = false;
        if (line != null) {
            isNew = line.recordIn(parent, origin == null || origin.flow() == null ? flow : origin.flow(), entered);
            if (isNew && origin != null && origin.at() > 0 && entered >= origin.at()) {
                boolean start = line.startedAfter(origin.at());
                line.recordHop(entered - origin.at(), start);
                hops.add(entered - origin.at(), start);
            }
        }
        if (known.contains(instance)) {
            expected.arrived(instance, parent);
        }
        return isNew;
    }

    /** Registers a kanban at each instance that should receive it, to detect losses, late cycles and stuck queues. */
    private void expect(FinishedKanban record, long now) {
        if (record.key().isEmpty() || record.traced() || !record.device().isEmpty()) {
            return; // No microservice on this device is expected to receive it.
        }
        List<Destination> targets = targetsOfEdge.computeIfAbsent(
                new Edge(record.instance(), record.key()),
                _ -> routes.destinations(record.service(), record.key(), record.number()));
        for (Destination target : targets) {
            unlogged.logged(target.service(), record.id());
        }
        forgetFormerRoutes(now);
        for (InstanceRoutes old : formerRoutes) {
            List<Destination> former = old.destinations(record.service(), record.key(), record.number());
            targets = targets.stream().filter(former::contains).toList();
        }
        for (Destination target : targets) {
            if (target.isLocal()) {
                Instance instance = new Instance(target.service(), target.instanceNumber());
                expected.expect(instance, record.id(), record.sent(), now);
                cycles.sentTo(instance, record.id(), record.sent(), now);
                if (queues.get(instance) instanceof QueueHealth queue) {
                    queue.sent(record.id(), record.flow());
                }
            }
        }
    }

    private void forgetFormerRoutes(long now) {
        if (depths != null && Math.abs(now - routesChangedAt) >= micros(limits.grace())) {
            formerRoutes.clear();
        }
    }

    private void countOrder(FinishedKanban record) {
        if (record.sent() > 0) {
            Long last = lastOnEdge.put(new Edge(record.instance(), record.key()), record.sent());
            if (last != null && last > record.sent()) {
                reordered++;
            }
        }
    }

    /**
     * Returns an instance's row, creating it if necessary. Returns null if there are too many rows for instances that
     * are not in {@code services.yml}.
     */
    private @Nullable InstanceLine line(Instance instance) {
        InstanceLine line = lines.get(instance);
        if (line == null && (known.contains(instance) || lines.size() < limits.instances() + known.size())) {
            line = new InstanceLine();
            lines.put(instance, line);
        }
        return line;
    }

    private Optional<QueueHealth> queue(Instance instance) {
        return Optional.ofNullable(queues.get(instance));
    }

    private static long micros(Duration duration) {
        return TimeUnit.NANOSECONDS.toMicros(duration.toNanos());
    }

    private record Edge(Instance instance, String key) {}
}
