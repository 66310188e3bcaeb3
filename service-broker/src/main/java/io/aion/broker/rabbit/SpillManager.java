package io.aion.broker.rabbit;

import com.rabbitmq.client.Channel;
import io.aion.broker.rabbit.SpillPump.PumpStats;
import io.aion.broker.topology.Ownership;
import io.aion.broker.topology.QueueLoad;
import io.aion.broker.topology.RouteSwitch;
import io.aion.broker.topology.SpillBudget;
import io.aion.broker.topology.SpillControl;
import io.aion.broker.topology.SpillObservation;
import io.aion.broker.topology.SpillPlan;
import io.aion.broker.topology.SpillPlan.Spill;
import io.aion.broker.topology.TopologyEffects.Change;
import io.aion.messaging.BrokerAddress;
import io.aion.services.ServicesFile;
import io.aion.spring.SpillFile;
import io.aion.time.SteadyClock;
import io.aion.topology.Names;
import io.aion.topology.StuckQueue;
import java.io.File;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Runs the pump of each {@linkplain SpillPlan spill} (a disk buffer), measures the disk, and reports both.
 * {@link SpillControl} decides when a spill starts and ends.
 *
 * <p>The receiver's kanban are diverted to an intake queue. A pump thread compresses them into packs. A pack is one
 * message with many kanban. The packs wait in a RabbitMQ queue of their own. When the receiver recovers, the pump
 * forwards the kanban to the receiver's queue, the spill's target.
 *
 * <p>Only the topology thread uses this class, except where noted.
 */
public final class SpillManager implements SpillControl.Pumps {
    /**
     * The arguments of a queue that rejects every kanban. It is declared exclusive, so it disappears if the service
     * broker is killed.
     */
    private static final Map<String, Object> REJECTING_QUEUE_ARGUMENTS =
            Map.of("x-queue-type", "classic", "x-max-length", 0, "x-overflow", "reject-publish", "x-expires", 10_000);
    /**
     * How long {@link #cutOverOnceCaughtUp} rejects kanban before it waits for the pump, so that active senders get a
     * rejection. Clients then back off for 50 ms, 500 ms and 5 s.
     */
    private static final Duration REJECTION_PERIOD = Duration.ofMillis(150);

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);
    /** The pause after a route switch, which lets kanban on the old route finish routing. */
    private static final Duration ROUTING_DELAY = Duration.ofMillis(50);

    private final KanbanMover mover;
    /**
     * A separate connection for the pumps, because RabbitMQ blocks a connection that publishes while the disk is full.
     */
    private final CachingConnectionFactory pumpConnection;

    private final TopologySettings settings;
    private final SteadyClock steadyClock;
    private final Clock clock;
    private final SpillReport report;
    private final Map<String, SpillPump> pumps = new ConcurrentHashMap<>();
    private volatile Set<String> stuckQueues = Set.of();
    private volatile long spilledBytes;
    private volatile long namedQueueBytes;
    private final PayloadBacklog payloads;
    /** RabbitMQ's nodes at the start of this pass, from its management API. */
    private JsonNode nodes = MissingNode.getInstance();

    private SpillBudget diskSpace = SpillBudget.NOT_VISIBLE;

    SpillManager(
            KanbanMover mover, BrokerAddress address, TopologySettings settings, SteadyClock steadyClock, Clock clock) {
        this.mover = mover;
        this.pumpConnection =
                RabbitConnections.createFactory(address.connections(), "spills", settings.requestTimeout());
        this.settings = settings;
        this.steadyClock = steadyClock;
        this.clock = clock;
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

    void setNodes(JsonNode nodes) {
        this.nodes = nodes;
    }

    @Override
    public SpillObservation measure(SpillPlan plan, ServicesFile file, Map<String, QueueLoad> loads) {
        diskSpace = measureDiskSpace(nodes, settings.home().root().toFile());
        payloads.measureIfDue(file, diskSpace.freeBytes());
        spilledBytes = payloads.bytes()
                + plan.spills().stream()
                        .mapToLong(spill -> loads.getOrDefault(spill.packQueue(), QueueLoad.NONE)
                                .bytes())
                        .sum();
        long remaining = diskSpace.remainingBytes(spilledBytes + namedQueueBytes, settings.maxSpillBytes());
        Instant since = steadyClock.now().minus(settings.drainQuietPeriod());
        long queueBytes = settings.limits().queueBytes();
        return new SpillObservation(plan, file, loads, remaining, queueBytes, since, stuckQueues, payloads::mayWaitIn);
    }

    @Override
    public void run(SpillObservation observed, List<String> shortQueues) {
        List<Spill> spills = observed.plan().spills();
        List<String> spilled = spills.stream().map(Spill::queue).toList();
        pumps.keySet().stream().filter(queue -> !spilled.contains(queue)).forEach(this::stop);
        spills.stream().filter(observed.plan()::isReady).forEach(spill -> controlPump(spill, observed));
        updateReport(observed, shortQueues);
    }

    @Override
    public Optional<SpillControl.Pump> pumpOf(Spill spill) {
        return Optional.ofNullable(pumps.get(spill.queue()));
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

    @Override
    public void stop(String queue) {
        if (pumps.remove(queue) instanceof SpillPump pump) {
            pump.stop();
        }
    }

    /** Starts the spill's pump if necessary, and updates its instructions. */
    private void controlPump(Spill spill, SpillObservation observed) {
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
        pump.setInstructions(observed.instructions(spill));
    }

    /**
     * For a short time, routes each kanban also to a queue that rejects it. Senders then back off and retry as they do
     * for a full queue. Meanwhile the pump forwards all confirmed kanban.
     */
    @Override
    public boolean cutOverOnceCaughtUp(SpillControl.Pump pump, Change cutOver)
            throws IOException, InterruptedException {
        Channel channel = mover.openChannel();
        try {
            // Declare an exclusive, non-durable queue with a generated name.
            String rejectingQueue = channel.queueDeclare("", false, true, false, REJECTING_QUEUE_ARGUMENTS)
                    .getQueue();
            try {
                channel.queueBind(rejectingQueue, RouteSwitch.OLD, "");
                Thread.sleep(REJECTION_PERIOD);
                boolean isSwitched = pump.awaitCaughtUp(CATCH_UP_TIMEOUT) && cutOver.apply();
                Thread.sleep(isSwitched ? ROUTING_DELAY : Duration.ZERO);
                return isSwitched;
            } finally {
                channel.queueDelete(rejectingQueue);
            }
        } finally {
            channel.abort();
        }
    }

    /** Reports the full queues, and for each spill its size and the hours until the disk budget is used up. */
    private void updateReport(SpillObservation observed, List<String> shortQueues) {
        List<SpillReport.FullQueue> fullQueues = new ArrayList<>();
        boolean areSendersBlocked = !ServerAlarm.describe(nodes).isEmpty();
        for (String queue : observed.loads().keySet()) {
            if (observed.load(queue).kanbanCount() > 0
                    && Ownership.hasReader(queue)
                    && (shortQueues.contains(observed.plan().entryQueue(queue))
                            || observed.load(observed.plan().entryQueue(queue))
                                    .isFull(settings.limits().queueBytes()))) {
                boolean staysFull =
                        observed.isStalled(queue) && observed.remainingBytes() == 0 && !observed.dropsOldest(queue);
                fullQueues.add(new SpillReport.FullQueue(queue, staysFull));
                areSendersBlocked |= observed.hasNoProgress(queue);
            }
        }
        double bytesPerHour = observed.plan().spills().stream()
                .filter(spill -> observed.isStalled(spill.target()))
                .mapToDouble(spill -> pumps.get(spill.queue()) instanceof SpillPump pump ? pump.bytesPerHour() : 0)
                .sum();
        List<SpillFile.Spill> spills = new ArrayList<>();
        for (Spill spill : observed.plan().spills()) {
            spills.add(report.toEntry(
                    spill,
                    Optional.ofNullable(pumps.get(spill.queue())).map(SpillPump::stats),
                    observed.load(spill.intakeQueue()).kanbanCount(),
                    bytesPerHour > 0 && observed.isStalled(spill.target())
                            ? observed.remainingBytes() / bytesPerHour
                            : null));
        }
        report.update(spills, fullQueues, areSendersBlocked, diskSpace);
    }

    /**
     * Determines the disk space. RabbitMQ reports the free space of its disk, but not the size. If AION's home has the
     * same free space within 10%, both are assumed to be on the same disk, and the size of the home's disk is used.
     * Otherwise the size is 0, which means unknown. In a cluster, the node with the least free space counts.
     */
    private static SpillBudget measureDiskSpace(JsonNode nodes, File home) {
        if (nodes.isEmpty() || nodes.path(0).has(ServerAlarm.UNSPECIFIED_ALARM)) {
            return SpillBudget.NOT_VISIBLE;
        }
        JsonNode node = nodes.valueStream()
                .min(Comparator.comparingLong(
                        candidate -> candidate.path("disk_free").asLong(Long.MAX_VALUE)))
                .orElseThrow();
        long homeFree = home.getUsableSpace();
        long reportedFree = node.path("disk_free").asLong(0);
        long free = reportedFree > 0 ? reportedFree : homeFree;
        boolean isSameDisk = Math.abs(free - homeFree) < free / 10;
        return new SpillBudget(free, node.path("disk_free_limit").asLong(0), isSameDisk ? home.getTotalSpace() : 0);
    }
}
