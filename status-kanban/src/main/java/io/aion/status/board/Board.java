package io.aion.status.board;

import io.aion.kanban.KanbanId;
import io.aion.messaging.Progress;
import io.aion.routes.Destination;
import io.aion.services.ServicesFile;
import io.aion.status.cycle.CycleBoard;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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
 * {@code services.yml}. The caller supplies all times, in epoch microseconds. Not thread-safe.
 *
 * <p>To detect losses, the board expects each logged kanban to arrive at its receivers. It also counts unlogged kanban,
 * which a microservice with {@code inMemory} has handled but which are missing from the log.
 *
 * <p>The board measures hops and cycles. A hop is the time from sending a kanban until the next handler is called. A
 * cycle is the period within which an instance must send or handle each kanban.
 */
public final class Board {

    /**
     * The limits on what the board keeps in memory.
     *
     * @param maxUnlistedInstances the maximum number of rows for instances that are not in {@code services.yml}
     * @param maxRecentIds the number of recent kanban IDs, which are kept to detect duplicates and to measure hops
     * @param maxExpected the maximum number of kanban expected at one instance
     * @param gracePeriod how long a kanban may be in transit before it is missing; must exceed the age of queue counts
     */
    public record MemoryLimits(int maxUnlistedInstances, int maxRecentIds, int maxExpected, Duration gracePeriod) {

        /** 20,000 IDs cover 100 s at 200 kanban/s and take 0.6 MB. Queue counts can be 10 s old. */
        public static final MemoryLimits DEFAULT = new MemoryLimits(1_000, 20_000, 10_000, Duration.ofSeconds(15));
    }

    private static final InstanceLine EMPTY_LINE = new InstanceLine();
    private static final Comparator<Instance> INSTANCE_ORDER =
            Comparator.comparing(Instance::service).thenComparingInt(Instance::number);
    private static final int MAX_HOPS = 4_096;

    private final MemoryLimits limits;
    private final Map<Instance, InstanceLine> lines = new HashMap<>();
    private final Map<Instance, QueueHealth> queues = new HashMap<>();
    private final RecentKanbanIndex recentKanban;
    /** The send time of the last kanban on each output edge, to detect reordering. */
    private final BoundedMap<OutputEdge, Long> lastSentAtByEdge = new BoundedMap<>(OutputEdge.MAX_TRACKED);

    private final ExpectedTargets targets;
    private final HopTimes hops = new HopTimes(MAX_HOPS);
    private final LossDetector lossDetector;
    private final UnloggedCounter unloggedCounter;
    private final CycleBoard cycles = new CycleBoard();

    private ListedServices listed = ListedServices.of(ServicesFile.empty());
    /** The latest queue depths, or null while RabbitMQ does not report them. */
    private @Nullable ReportedDepths depths;

    private long depthsUpdatedAt;
    private final DequeueCounter dequeueCounter = new DequeueCounter();
    private long finishedCount;
    private long reorderedCount;
    private long duplicateCount;

    public Board(MemoryLimits limits) {
        this.limits = limits;
        this.recentKanban = new RecentKanbanIndex(limits.maxRecentIds());
        this.targets = new ExpectedTargets(toMicros(limits.gracePeriod()));
        this.lossDetector = new LossDetector(limits.maxExpected(), toMicros(limits.gracePeriod()));
        this.unloggedCounter = new UnloggedCounter(limits.maxExpected(), toMicros(limits.gracePeriod()));
    }

    /**
     * Applies a changed {@code services.yml}. RabbitMQ may still use the old routes during the grace period. In that
     * period, a kanban is expected only at targets that the old and new routes share.
     */
    public void updateRoutes(ServicesFile file, long now) {
        expireFormerRoutes(now);
        // Stop expecting kanban at the target of a removed edge. The service broker holds kanban back while it changes
        // routes, and then sends them along the new edges.
        targets.update(file, !listed.instances().isEmpty(), now).forEach(lossDetector::forget);
        depthsUpdatedAt = depthsUpdatedAt == 0 ? now : depthsUpdatedAt;
        listed = ListedServices.of(file);
        listed.queued().forEach(instance -> queues.computeIfAbsent(instance, _ -> new QueueHealth()));
        lossDetector.applyFile(file, listed.instances()::contains, now);
        unloggedCounter.trackServices(listed.inMemory());
        cycles.configure(file, now);
    }

    /** Returns the cycle statistics, which the board updates from the log. */
    public CycleBoard cycles() {
        return cycles;
    }

    /** Returns the instances that have a queue according to {@code services.yml}. */
    public Set<Instance> queuedInstances() {
        return listed.queued();
    }

    /** Records a finished kanban from the log. */
    public void recordFinished(FinishedKanban kanban, long now) {
        // A time of 0, like an empty ID, means that the client did not set it.
        if (kanban.sentAt() == 0 && lineFor(kanban.instance()) instanceof InstanceLine source) {
            source.recordUndated(now);
        }
        if (!kanban.id().isEmpty() && recentKanban.find(kanban.id()) != null) {
            duplicateCount++;
            return;
        }
        finishedCount++;
        countReordering(kanban);
        cycles.recordFinished(
                kanban.instance(),
                kanban.parents(),
                kanban.sentAt(),
                kanban.handlerStartedAt(),
                kanban.handlerEndedAt(),
                now);
        InstanceLine line = lineFor(kanban.instance());
        if (line != null) {
            // An empty key marks a receipt: the input was handled without an output.
            line.recordOut(
                    kanban, !kanban.key().isEmpty() || !listed.forwarders().contains(kanban.service()));
        }
        if (kanban.handlerStartedAt() > 0 && queues.get(kanban.instance()) instanceof QueueHealth queue) {
            queue.activity.recordWork(kanban.handlerEndedAt() - kanban.handlerStartedAt());
        }
        // The parents are the inputs from which this kanban was produced, so they have arrived at the instance.
        boolean hasNewInput = false;
        for (String parent : kanban.parents()) {
            lossDetector.markIfCatchingUp(kanban.instance(), parent, now);
            if (recordArrival(kanban.instance(), line, parent, kanban.flow(), kanban.handlerStartedAt())) {
                hasNewInput = true;
                unloggedCounter.recordHandled(kanban.service(), parent, now);
            }
        }
        // All outputs of one handler call report the same duration, so count it once.
        if (hasNewInput && line != null && kanban.handlerStartedAt() > 0) {
            line.recordWork(kanban.handlerEndedAt() - kanban.handlerStartedAt());
        }
        if (!kanban.id().isEmpty()) {
            recentKanban.add(kanban.id(), kanban.sentAt(), kanban.flow());
            expect(kanban, now);
        }
    }

    /**
     * Records that a kanban, already passed to {@link #recordFinished}, was sent in a batch. RabbitMQ counts a batch as
     * one message. All kanban of a batch have the same offset in the log.
     */
    public void recordBatched(FinishedKanban kanban, long offset, long now) {
        for (Destination target : targets.known(kanban)) {
            queueOf(new Instance(target.service(), target.instanceNumber()))
                    .ifPresent(queue -> queue.batches.recordSent(offset, kanban.id(), now));
        }
    }

    /** Records a kanban that the gRPC gateway considers handled although the microservice sent no output. */
    public void recordHandled(Instance instance, String id, String flow, long handlerStartedAt) {
        recordArrival(instance, lineFor(instance), id, flow, handlerStartedAt);
        cycles.recordNoOutput(instance, id);
    }

    /**
     * Records a kanban that an operator sent to this instance. The caller must report it, because the log does not
     * contain the instance number.
     */
    public void recordManualSend(Instance instance, String id, String flow) {
        queueOf(instance).ifPresent(queue -> queue.recordSent(id, flow));
    }

    /** Records a logged kanban that was sent directly to this microservice, by an operator or from another device. */
    public void recordDirectSend(String service, String id) {
        unloggedCounter.recordLogged(service, id);
    }

    /**
     * Records that an operator resent a dead-lettered or unrouted kanban. Its hop is measured from {@code resentAt}, to
     * exclude the time that it waited for the operator.
     *
     * @param instance the instance that dead-lettered the kanban and now receives it; its name is empty for an unrouted
     *     kanban
     */
    public void recordResend(Instance instance, String id, String flow, long resentAt) {
        if (recentKanban.find(id) != null) {
            recentKanban.add(id, resentAt, flow);
        }
        recordManualSend(instance, id, flow);
    }

    /** Records an instance's report of its progress, of an outage of its remote system, or of a warning. */
    public void recordProgress(ProgressReport report) {
        if (report.id().equals(Progress.WARNING)) {
            queueOf(report.instance()).ifPresent(queue -> queue.warning.record(report.text(), report.readAt()));
            return;
        }
        if (report.id().equals(Progress.OUTAGE)) {
            queueOf(report.instance()).ifPresent(queue -> queue.recordOutage(report.text(), report.readAt()));
            return;
        }
        InstanceLine line = lineFor(report.instance());
        if (line != null) {
            line.recordProgress(report);
        }
        queueOf(report.instance()).ifPresent(queue -> queue.activity.markActive());
    }

    /** Records that an operator dropped or set aside a microservice's backlog, so that it is not counted as lost. */
    public void recordBacklogRemoved(String service) {
        lossDetector.forget(service);
    }

    /** Records that an operator dropped a dead-lettered kanban, possibly before RabbitMQ counted it. */
    public void recordDropped(Instance instance, String id) {
        lossDetector.forget(instance, id);
    }

    /** Suspends loss detection while kanban wait in a temporary queue, where they would look lost. */
    public void suspendLossDetection() {
        lossDetector.markDepthsUnknown();
    }

    /** Records new queue depths from RabbitMQ. */
    public void updateDepths(ReportedDepths messageDepths, long now) {
        ReportedDepths kanbanDepths = messageDepths.withBatchesExpanded(queues, now);
        // If RabbitMQ was unreachable until now, restart the grace period: no route change can have been applied during
        // the outage.
        if (depths == null) {
            targets.restartGracePeriod(now);
        }
        dequeueCounter.update(kanbanDepths);
        depths = kanbanDepths;
        depthsUpdatedAt = now;
        queues.keySet()
                .removeIf(instance -> !listed.queued().contains(instance)
                        && !kanbanDepths.apiCounts().containsKey(instance));
        kanbanDepths
                .apiCounts()
                .forEach((instance, count) ->
                        queues.computeIfAbsent(instance, _ -> new QueueHealth()).recordCount(count, now));
        lossDetector.updateDepths(kanbanDepths, now);
    }

    /** Marks the queue depths as unknown because RabbitMQ is unreachable. */
    public void markDepthsUnknown() {
        dequeueCounter.resetRates();
        depths = null;
        lossDetector.markDepthsUnknown();
    }

    /**
     * Returns the stuck queues. A queue is stuck if its instance has been idle for too long although kanban wait, or if
     * the instance has been reporting an outage.
     */
    public List<StuckQueue> stuckQueues(long now) {
        return queues.entrySet().stream()
                .flatMap(queue -> queue.getValue().describeIfStuck(queue.getKey(), now).stream())
                .toList();
    }

    /** Returns a warning for each microservice that has been reporting one. Such a microservice still works. */
    public Map<String, String> warnings(long now) {
        return queues.entrySet().stream()
                .filter(queue -> queue.getValue().warning.millis(now) >= RepeatedReport.MIN_MILLIS)
                .collect(Collectors.toMap(
                        queue -> queue.getKey().service(),
                        queue -> queue.getValue().describeWarning(queue.getKey(), targets.routes(), queues),
                        (first, _) -> first));
    }

    /** Returns when an instance's oldest unfinished flow began (epoch milliseconds), or {@link Long#MAX_VALUE}. */
    public long oldestUnfinishedFlowStart(Instance instance) {
        return queueOf(instance)
                .flatMap(QueueHealth::oldestFlow)
                .map(flow -> KanbanId.timestampMillis(flow).orElse(Long.MAX_VALUE))
                .orElse(Long.MAX_VALUE);
    }

    /** Returns a snapshot of the board. */
    public BoardState snapshot(long now) {
        Set<Instance> shownInstances = new TreeSet<>(INSTANCE_ORDER);
        shownInstances.addAll(listed.instances());
        shownInstances.addAll(lines.keySet());
        if (depths != null) {
            depths.waiting().entrySet().stream()
                    .filter(queue -> queue.getValue() > 0)
                    .forEach(queue -> shownInstances.add(queue.getKey()));
        }
        List<BoardState.Line> services = new ArrayList<>(shownInstances.size());
        long totalWaiting = 0;
        for (Instance instance : shownInstances) {
            Long depth = depths == null ? null : depths.waiting().get(instance);
            totalWaiting += depth == null ? 0 : depth;
            services.add(lines.getOrDefault(instance, EMPTY_LINE)
                    .toLine(
                            instance,
                            depth,
                            queueOf(instance).flatMap(queue -> queue.growth(now)),
                            dequeueCounter,
                            now));
        }
        List<@Nullable Double> hopQuantiles = hops.quantilesMillis(0.5, 0.99);
        long lost = lossDetector.updateLostCount(now);
        return new BoardState(
                IsoTimes.formatMicros(now),
                services,
                new BoardState.Totals(
                        finishedCount,
                        lost,
                        lossDetector.lastIncreaseAt() == 0
                                ? null
                                : IsoTimes.formatMicros(lossDetector.lastIncreaseAt()),
                        lossDetector.lossUnknownSince(),
                        totalWaiting,
                        depths == null && depthsUpdatedAt > 0 ? IsoTimes.formatMicros(depthsUpdatedAt) : null,
                        depths == null ? null : depths.dead(),
                        depths == null ? null : depths.unrouted(),
                        hopQuantiles.get(0),
                        hopQuantiles.get(1),
                        hops.measuresStartup(),
                        reorderedCount,
                        duplicateCount,
                        unloggedCounter.count(now)),
                cycles.states());
    }

    /** Records that an instance received a kanban, and returns whether this was the first time. */
    private boolean recordArrival(
            Instance instance, @Nullable InstanceLine line, String parentId, String flow, long handlerStartedAt) {
        if (queues.get(instance) instanceof QueueHealth queue) {
            queue.recordFinished(parentId);
        }
        boolean isNew =
                line != null && line.recordArrival(parentId, recentKanban.find(parentId), flow, handlerStartedAt, hops);
        if (listed.instances().contains(instance)) {
            lossDetector.recordArrival(instance, parentId);
        }
        return isNew;
    }

    /** Registers a kanban at each instance that should receive it, to detect losses, late cycles and stuck queues. */
    private void expect(FinishedKanban kanban, long now) {
        if (kanban.key().isEmpty() || kanban.traced() || !kanban.device().isEmpty()) {
            return; // No microservice on this device is expected to receive it.
        }
        for (Destination target : targets.current(kanban)) {
            unloggedCounter.recordLogged(target.service(), kanban.id());
        }
        expireFormerRoutes(now);
        for (Destination target : targets.certain(kanban)) {
            if (target.isLocal()) {
                Instance instance = new Instance(target.service(), target.instanceNumber());
                lossDetector.expect(instance, kanban.id(), kanban.sentAt(), now);
                cycles.recordInput(instance, kanban.id(), kanban.sentAt(), now);
                if (queues.get(instance) instanceof QueueHealth queue) {
                    queue.recordSent(kanban.id(), kanban.flow());
                }
            }
        }
    }

    private void expireFormerRoutes(long now) {
        if (depths != null) {
            targets.expireFormerRoutes(now);
        }
    }

    private void countReordering(FinishedKanban kanban) {
        if (kanban.sentAt() > 0) {
            Long previousSentAt = lastSentAtByEdge.put(OutputEdge.of(kanban), kanban.sentAt());
            if (previousSentAt != null && previousSentAt > kanban.sentAt()) {
                reorderedCount++;
            }
        }
    }

    /**
     * Returns an instance's row, creating it if necessary. Returns null if there are too many rows for instances that
     * are not in {@code services.yml}.
     */
    private @Nullable InstanceLine lineFor(Instance instance) {
        InstanceLine line = lines.get(instance);
        if (line == null
                && (listed.instances().contains(instance)
                        || lines.size()
                                < limits.maxUnlistedInstances()
                                        + listed.instances().size())) {
            line = new InstanceLine();
            lines.put(instance, line);
        }
        return line;
    }

    private Optional<QueueHealth> queueOf(Instance instance) {
        return Optional.ofNullable(queues.get(instance));
    }

    private static long toMicros(Duration duration) {
        return TimeUnit.NANOSECONDS.toMicros(duration.toNanos());
    }
}
