package io.aion.broker.rabbit;

import com.rabbitmq.client.Channel;
import io.aion.broker.rabbit.SpillPump.Instructions;
import io.aion.broker.rabbit.SpillPump.PumpStats;
import io.aion.broker.rabbit.SpillPump.SurplusPolicy;
import io.aion.broker.topology.Ownership;
import io.aion.broker.topology.RouteSwitch;
import io.aion.broker.topology.SpillBudget;
import io.aion.broker.topology.SpillPlan;
import io.aion.broker.topology.SpillPlan.Spill;
import io.aion.broker.topology.TopologyAction;
import io.aion.messaging.BrokerAddress;
import io.aion.services.Microservice;
import io.aion.spring.SpillFile;
import io.aion.time.SteadyClock;
import io.aion.topology.Names;
import io.aion.topology.StuckQueue;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;

/**
 * Starts, controls and ends a {@linkplain SpillPlan spill} (a disk buffer) for each stalled receiver.
 *
 * <p>The receiver's kanban are diverted to an intake queue. A pump thread compresses them into packs. A pack is one
 * message with many kanban. The packs wait in a RabbitMQ queue of their own. When the receiver recovers, the pump
 * forwards the kanban to the receiver's queue, the spill's target.
 *
 * <p>Each call of {@link #reconcile} gets a fresh plan, derived from the observed queues and bindings, so a spill
 * resumes after a crash. Only the topology thread uses this class, except where noted.
 */
public final class SpillManager {
    private static final Logger log = LoggerFactory.getLogger(SpillManager.class);
    /**
     * The arguments of a queue that rejects every kanban. It is declared exclusive, so it disappears if the service
     * broker is killed.
     */
    private static final Map<String, Object> REJECTING_QUEUE_ARGUMENTS =
            Map.of("x-queue-type", "classic", "x-max-length", 0, "x-overflow", "reject-publish", "x-expires", 10_000);
    /**
     * How long {@link #restoreRoute} rejects kanban before it waits for the pump, so that active senders get a
     * rejection. Clients then back off for 50 ms, 500 ms and 5 s.
     */
    private static final Duration REJECTION_PERIOD = Duration.ofMillis(150);

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);
    /** The pause after a route switch, which lets kanban on the old route finish routing. */
    private static final Duration ROUTING_DELAY = Duration.ofMillis(50);
    /** The delay between attempts to restore the direct route, since each attempt briefly blocks the senders. */
    private static final Duration RESTORE_INTERVAL = Duration.ofSeconds(20);

    private final TopologyExecutor executor;
    private final KanbanMover mover;
    /**
     * A separate connection for the pumps, because RabbitMQ blocks a connection that publishes while the disk is full.
     */
    private final CachingConnectionFactory pumpConnection;

    private final TopologySettings settings;
    private final SteadyClock steadyClock;
    private final Clock clock;
    private final BooleanSupplier mayAct;
    private final SpillReport report;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(SpillManager.class, "spill");
    private final Map<String, SpillPump> pumps = new ConcurrentHashMap<>();
    private volatile Set<String> stuckQueues = Set.of();
    private volatile long spilledBytes;
    private volatile long namedQueueBytes;
    private Instant nextRestoreAt = Instant.MIN;
    private final PayloadBacklog payloads;
    private List<String> shortQueues = List.of();

    SpillManager(
            TopologyExecutor executor,
            KanbanMover mover,
            BrokerAddress address,
            TopologySettings settings,
            SteadyClock steadyClock,
            Clock clock,
            BooleanSupplier mayAct) {
        this.executor = executor;
        this.mover = mover;
        this.pumpConnection =
                RabbitConnections.createFactory(address.connections(), "spills", settings.requestTimeout());
        this.settings = settings;
        this.steadyClock = steadyClock;
        this.clock = clock;
        this.mayAct = mayAct;
        report = new SpillReport(settings, clock);
        payloads = new PayloadBacklog(settings, steadyClock);
    }

    /** Replaces the list of queues whose instance is stuck or reports an outage. Thread-safe. */
    public void setStuckQueues(List<StuckQueue> queues) {
        stuckQueues = queues.stream()
                .map(queue -> Names.beforeQueue(queue.service(), queue.number()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Shares the disk budget with the queues that services.yml names in {@code env}. Thread-safe.
     *
     * @param usedBytes the bytes that those queues hold
     * @return the bytes that they may hold, or empty until the disk has been measured
     */
    public OptionalLong shareBudget(long usedBytes) {
        namedQueueBytes = usedBytes;
        SpillBudget disk = report.diskSpace();
        long spillBytes = spilledBytes;
        return disk.freeBytes() == 0
                ? OptionalLong.empty()
                : OptionalLong.of(
                        Math.max(0, disk.budgetBytes(spillBytes + usedBytes, settings.maxSpillBytes()) - spillBytes));
    }

    /** Returns the report on spills and full queues. */
    public SpillReport report() {
        return report;
    }

    /** Returns whether the queue may have spilled kanban, which refill it as it empties. Thread-safe. */
    public boolean hasSpilledKanban(String queue) {
        return pumps.get(queue) instanceof SpillPump pump && !pump.isEmpty();
    }

    /** Returns the queues that must refuse kanban, because payload files have used up the disk budget. */
    List<String> shortQueues() {
        return shortQueues;
    }

    /**
     * Takes the next step and returns whether it changed the topology.
     *
     * @param isObservationCurrent whether the topology is unchanged since it was observed
     */
    boolean reconcile(SpillObservation observed, boolean isObservationCurrent)
            throws IOException, InterruptedException {
        List<Spill> spills = observed.plan().spills();
        payloads.measureIfDue(observed.file(), observed.diskSpace().freeBytes());
        spilledBytes = payloads.bytes()
                + spills.stream()
                        .mapToLong(spill -> observed.load(spill.packQueue()).bytes())
                        .sum();
        long remainingBudgetBytes =
                observed.diskSpace().remainingBytes(spilledBytes + namedQueueBytes, settings.maxSpillBytes());
        for (String queue : pumps.keySet()) {
            if (spills.stream().noneMatch(spill -> spill.queue().equals(queue))) {
                stop(queue);
            }
        }
        spills.stream()
                .filter(observed.plan()::isReady)
                .forEach(spill -> controlPump(spill, observed, remainingBudgetBytes));
        List<String> earlierShortQueues = shortQueues;
        shortQueues = remainingBudgetBytes > 0
                ? List.of()
                : payloads.queuesToShorten(observed, queue -> isStalled(queue, observed));
        updateReport(observed, remainingBudgetBytes);
        if (!shortQueues.equals(earlierShortQueues)) {
            return true;
        }
        if (!isObservationCurrent) {
            return false;
        }
        for (Spill spill : spills) {
            if (advance(spill, observed, remainingBudgetBytes)) {
                return true;
            }
        }
        for (String queue : observed.loads().keySet()) {
            if (needsSpill(queue, observed, remainingBudgetBytes)
                    && execute(observed.plan().planStart(queue))) {
                log.warn("the queue {} is not being consumed; AION buffers further kanban for it on disk", queue);
                return true;
            }
        }
        return false;
    }

    /** Stops all pumps, so that another service broker can take over. */
    void stop() {
        pumps.keySet().forEach(this::stop);
        report.reset();
    }

    /** Stops all pumps and closes their connection, which is reopened on demand. */
    void standBy() {
        stop();
        pumpConnection.resetConnection();
    }

    void disconnect() {
        pumpConnection.destroy();
    }

    private void stop(String queue) {
        if (pumps.remove(queue) instanceof SpillPump pump) {
            pump.stop();
        }
    }

    /**
     * Starts the spill's pump if necessary, and updates its instructions. The spill grows only while the receiver is
     * stalled and there is disk space. Without space, the spill drops its oldest kanban if services.yml says so, and
     * otherwise blocks the senders.
     */
    private void controlPump(Spill spill, SpillObservation observed, long remainingBudgetBytes) {
        SpillPump pump = pumps.computeIfAbsent(spill.queue(), queue -> {
            Optional<SpillFile.Spill> savedState = report.findActive(queue);
            // Resume from the saved count of packed kanban. RabbitMQ counts each pack as one message, so its count is
            // only a lower bound.
            long packedCount = Math.max(
                    observed.load(spill.packQueue()).kanbanCount(),
                    savedState.map(SpillFile.Spill::packed).orElse(0L));
            // Nothing has been received yet (0), and the compression ratio starts at 1.
            PumpStats initialStats = new PumpStats(
                    packedCount, savedState.map(SpillFile.Spill::dropped).orElse(null), 0, 1);
            SpillPump newPump = new SpillPump(spill, initialStats, pumpConnection, settings, clock);
            newPump.start();
            return newPump;
        });
        SurplusPolicy whenDiskFull =
                observed.dropsOldest(spill.target()) ? SurplusPolicy.DROP_OLDEST : SurplusPolicy.HOLD;
        // An empty target tells the pump not to refill the receiver's queue yet.
        pump.setInstructions(new Instructions(
                observed.plan().mayRefillTarget(spill) ? spill.target() : "",
                !isStalled(spill.target(), observed)
                        ? SurplusPolicy.HOLD
                        : remainingBudgetBytes > 0 ? SurplusPolicy.PACK : whenDiskFull));
    }

    /**
     * Advances a spill: declares its objects, diverts the route while the receiver is stalled, restores the route once
     * the pump has caught up, and finally deletes the empty queues. Returns whether the topology may have changed.
     */
    private boolean advance(Spill spill, SpillObservation observed, long remainingBudgetBytes)
            throws IOException, InterruptedException {
        SpillPlan plan = observed.plan();
        if (!(pumps.get(spill.queue()) instanceof SpillPump pump)
                || !plan.planMissingQueues(spill).isEmpty()) {
            return execute(plan.planMissingQueues(spill));
        }
        if (needsSpill(spill.target(), observed, remainingBudgetBytes)) {
            return !plan.isDiverted(spill) && execute(plan.planDiversion(spill));
        }
        if (!pump.isKeepingUp() || !plan.mayRefillTarget(spill)) {
            return false;
        }
        if (plan.isDiverted(spill)) {
            return observed.load(spill.intakeQueue()).kanbanCount() < SpillChannel.MAX_KANBAN_PER_PACK
                    && restoreRoute(plan.planDirectRoute(spill), pump);
        }
        List<TopologyAction> deletions =
                plan.planRemoval(spill, steadyClock.now().minus(settings.drainQuietPeriod()));
        if (deletions.isEmpty() || !pump.isEmpty()) {
            return false;
        }
        stop(spill.queue());
        // Delete the intake queue first and the queue of packs last, because the plan recognizes a spill by its queue
        // of packs.
        boolean isIntakeDeleted = execute(deletions.subList(0, 1));
        if (isIntakeDeleted && execute(deletions.subList(1, 2))) {
            log.info("{} has received all kanban from its disk buffer", spill.target());
        }
        return isIntakeDeleted;
    }

    /**
     * Restores the direct route to the receiver's queue without letting new kanban overtake those in the intake queue.
     *
     * <p>For a short time, each kanban is also routed to a queue that rejects it. Senders then back off and retry as
     * they do for a full queue. Meanwhile the pump forwards all confirmed kanban, and then the route is switched. The
     * next plan completes or reverts the switch. Returns whether the topology may have changed.
     */
    private boolean restoreRoute(List<TopologyAction> preparation, SpillPump pump)
            throws IOException, InterruptedException {
        if (preparation.isEmpty() || steadyClock.now().isBefore(nextRestoreAt)) {
            return false;
        }
        nextRestoreAt = steadyClock.now().plus(RESTORE_INTERVAL);
        if (!execute(preparation)) {
            return true;
        }
        Channel channel = mover.openChannel();
        try {
            // Declare an exclusive, non-durable queue with a generated name.
            String rejectingQueue = channel.queueDeclare("", false, true, false, REJECTING_QUEUE_ARGUMENTS)
                    .getQueue();
            try {
                channel.queueBind(rejectingQueue, RouteSwitch.OLD, "");
                Thread.sleep(REJECTION_PERIOD);
                if (pump.awaitCaughtUp(CATCH_UP_TIMEOUT) && execute(List.of(RouteSwitch.CUT_OVER))) {
                    nextRestoreAt = Instant.MIN;
                    Thread.sleep(ROUTING_DELAY);
                }
            } finally {
                channel.queueDelete(rejectingQueue);
            }
        } finally {
            channel.abort();
        }
        return true;
    }

    private boolean needsSpill(String queue, SpillObservation observed, long remainingBudgetBytes) {
        // Only a spill can drop kanban, so payloads start one early for a receiver that asks for that.
        return (observed.load(queue).isHalfFull(settings.limits().queueBytes())
                        || (observed.dropsOldest(queue) && payloads.mayWaitIn(queue)))
                && isStalled(queue, observed)
                && (remainingBudgetBytes > 0 || observed.dropsOldest(queue))
                // Never spill for a rule (a microservice that runs inside AION). Connected rules keep their order by
                // counting what they send to each other's queues.
                && observed.receiver(queue).filter(Microservice::isRule).isEmpty();
    }

    /**
     * Returns whether a receiver is stalled. A lack of progress is enough if the queue has no consumer or is for
     * another device. For a connected local instance, the service status-kanban must also report it as stuck, because
     * only that service knows how long the handler may take.
     */
    private boolean isStalled(String queue, SpillObservation observed) {
        return hasNoProgress(queue, observed)
                && (observed.load(queue).consumers() == 0
                        || stuckQueues.contains(queue)
                        || !Names.deviceOf(queue).isEmpty());
    }

    private boolean hasNoProgress(String queue, SpillObservation observed) {
        return observed.load(queue).isStalledSince(steadyClock.now().minus(settings.drainQuietPeriod()))
                && Ownership.hasReader(queue);
    }

    /** Reports the full queues, and for each spill its size and the hours until the disk budget is used up. */
    private void updateReport(SpillObservation observed, long remainingBudgetBytes) {
        List<SpillReport.FullQueue> fullQueues = new ArrayList<>();
        boolean areSendersBlocked = observed.isBlocked();
        for (String queue : observed.loads().keySet()) {
            if (observed.load(queue).kanbanCount() > 0
                    && Ownership.hasReader(queue)
                    && (shortQueues.contains(observed.plan().entryQueue(queue))
                            || observed.load(observed.plan().entryQueue(queue))
                                    .isFull(settings.limits().queueBytes()))) {
                boolean staysFull =
                        isStalled(queue, observed) && remainingBudgetBytes == 0 && !observed.dropsOldest(queue);
                fullQueues.add(new SpillReport.FullQueue(queue, staysFull));
                areSendersBlocked |= hasNoProgress(queue, observed);
            }
        }
        double bytesPerHour = observed.plan().spills().stream()
                .filter(spill -> isStalled(spill.target(), observed))
                .mapToDouble(spill -> pumps.get(spill.queue()) instanceof SpillPump pump ? pump.bytesPerHour() : 0)
                .sum();
        List<SpillFile.Spill> spills = new ArrayList<>();
        for (Spill spill : observed.plan().spills()) {
            spills.add(report.toEntry(
                    spill,
                    Optional.ofNullable(pumps.get(spill.queue())).map(SpillPump::stats),
                    observed.load(spill.intakeQueue()).kanbanCount(),
                    bytesPerHour > 0 && isStalled(spill.target(), observed)
                            ? remainingBudgetBytes / bytesPerHour
                            : null));
        }
        report.update(spills, fullQueues, areSendersBlocked, observed.diskSpace());
    }

    /** Executes the actions, and returns whether there were any and all of them took effect. */
    private boolean execute(List<TopologyAction> actions) throws IOException, InterruptedException {
        if (actions.isEmpty()) {
            return false;
        }
        TopologyExecutor.TopologyResult result = executor.execute(actions, mayAct);
        warnings.warn(result.faults());
        return result.changeCount() == actions.size();
    }
}
