package io.aion.status.watch;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.log.LogReader;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.QueueDepths;
import io.aion.spring.AionHome;
import io.aion.spring.ManagementQueues;
import io.aion.spring.ManagementQueues.QueueStats;
import io.aion.spring.NamedQueueFile;
import io.aion.spring.SerialScheduler;
import io.aion.spring.SpillFile;
import io.aion.status.board.ReportedDepths;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the board (the live status) with queue depths. It polls the management API for all queues every few seconds.
 * While someone is viewing the board, it also reads the exact ready count of each instance's queue every second, using
 * a passive declare.
 */
public final class DepthWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DepthWatch.class);
    /** The dead-letter queue, and the queue for kanban without a route. */
    private static final Set<String> PARKED_QUEUES = Set.of(Names.DEAD, Names.UNROUTED);

    private final LogReader logReader;
    private final LiveBoard board;
    private final ManagementQueues management;
    private final SpillFile spillFile;
    private final NamedQueueFile namedQueueFile;
    private final Duration tickInterval;
    private final Duration managementInterval;
    private final int maxQueuesPerTick;
    private final SerialScheduler scheduler = new SerialScheduler(
            Thread.ofPlatform().daemon().name("board-depths"),
            e -> LOG.error("could not poll the queues; retrying", e));
    private final QueueDepths depthReader = new QueueDepths();
    private Map<String, QueueStats> queueStats = Map.of();
    private List<SpillFile.Spill> spills = List.of();
    /** The depths of the queues that services.yml names in {@code env}. */
    private NamedQueueDepths namedDepths = NamedQueueDepths.NONE;

    /** Whether the last poll of the management API succeeded. */
    private boolean hasStats;

    private boolean hasWarned;
    private long lastPollNanos;
    private int nextQueueIndex;
    private @Nullable Channel channel;

    /**
     * Creates the watcher.
     *
     * @param logWatch the log watcher, whose connection is shared
     * @param tickInterval the polling interval while someone is viewing the board
     * @param managementInterval the polling interval of the management API
     * @param maxQueuesPerTick the maximum number of queues to query individually per poll, in rotation
     */
    public DepthWatch(
            LogWatch logWatch,
            LiveBoard board,
            URI managementUrl,
            BrokerAddress address,
            AionHome home,
            Duration tickInterval,
            Duration managementInterval,
            int maxQueuesPerTick) {
        this.logReader = logWatch.reader;
        this.board = board;
        this.management = new ManagementQueues(managementUrl, address);
        this.spillFile = new SpillFile(home);
        this.namedQueueFile = new NamedQueueFile(home);
        this.tickInterval = tickInterval;
        this.managementInterval = managementInterval;
        this.maxQueuesPerTick = maxQueuesPerTick;
        lastPollNanos = System.nanoTime() - managementInterval.toNanos();
    }

    /** Starts polling. */
    public void start() {
        scheduler.repeat(Duration.ZERO, tickInterval, this::tick);
    }

    @Override
    public void close() {
        scheduler.close();
    }

    private void tick() {
        boolean isPollDue = System.nanoTime() - lastPollNanos >= managementInterval.toNanos();
        if (isPollDue) {
            pollManagementApi();
        }
        if (!hasStats) {
            board.updateDepths(Optional.empty());
        } else if (isPollDue || board.isViewed()) {
            board.updateDepths(Optional.of(collectDepths(board.isViewed() ? queryReadyCounts() : Map.of())));
        }
    }

    private void pollManagementApi() {
        lastPollNanos = System.nanoTime();
        try {
            Map<String, QueueStats> newStats = management.read();
            // After a restart, RabbitMQ is slow to report a queue's count. Keep the previous count until then, or all
            // parked kanban would later look newly dead-lettered.
            newStats.replaceAll((name, queue) ->
                    queue.hasCounts() || !PARKED_QUEUES.contains(name) ? queue : queueStats.getOrDefault(name, queue));
            SpillFile.State spillState = spillFile.read();
            spills = spillState.activeSpills();
            // A spill is a stalled receiver's disk buffer. New kanban enter it through an intake queue. The spill's own
            // count already includes that queue.
            spills.forEach(spill -> newStats.remove(Names.intakeQueue(spill.queue())));
            // Suspend the detection of lost kanban while a sender is still retrying or a temporary queue exists. Such
            // kanban are in the log but not yet in their receiver's queue, so they would look lost.
            if (spillState.sendersWait() || newStats.keySet().stream().anyMatch(DepthWatch::isTemporaryQueue)) {
                board.suspendLossDetection();
            }
            namedDepths = NamedQueueDepths.read(namedQueueFile.read(), management);
            queueStats = newStats;
            queueStats.values().removeIf(queue -> !queue.hasCounts());
            hasStats = true;
            hasWarned = false;
        } catch (IOException e) {
            hasStats = false;
            if (!hasWarned) {
                hasWarned = true;
                LOG.warn(
                        "RabbitMQ's management API did not respond ({}), so the live status can't show waiting or"
                                + " lost kanban. Check aion.rabbitmq.management-url, and that the management plugin is enabled",
                        e.toString());
            }
        }
    }

    /**
     * Returns the depths of all instance queues, including those of instances that are no longer in
     * {@code services.yml}.
     */
    private ReportedDepths collectDepths(Map<Instance, Long> readyCounts) {
        // waitingCounts prefers the exact ready counts. polledCounts uses only the last poll of the management API.
        Map<Instance, Long> waitingCounts = new HashMap<>();
        Map<Instance, ReportedDepths.ApiCounts> polledCounts = new HashMap<>();
        queueStats.forEach((name, queue) -> {
            Instance instance = Names.instanceOf(name);
            // The number is 0 for a queue that is not an instance's input queue.
            if (instance.number() > 0) {
                long unacked = queue.unacknowledged();
                long spilledCount = spills.stream()
                        .filter(spill -> spill.target().equals(name))
                        .mapToLong(SpillFile.Spill::totalKanban)
                        .sum();
                waitingCounts.put(instance, readyCounts.getOrDefault(instance, queue.ready()) + unacked + spilledCount);
                polledCounts.put(
                        instance,
                        new ReportedDepths.ApiCounts(
                                queue.ready() + unacked + spilledCount, unacked, queue.consumed()));
            }
        });
        return namedDepths.addTo(waitingCounts, polledCounts, depthOf(Names.DEAD), depthOf(Names.UNROUTED));
    }

    /** Returns whether this is a temporary queue in which kanban wait while a route or a queue is changed. */
    private static boolean isTemporaryQueue(String queue) {
        return queue.equals(Names.HOLD_QUEUE)
                || queue.endsWith(Names.UNPACKED_SUFFIX)
                || (queue.startsWith(Names.BEFORE_PREFIX) && queue.endsWith(Names.SECOND_SUFFIX));
    }

    private long depthOf(String queue) {
        QueueStats stats = queueStats.get(queue);
        return stats == null ? 0 : stats.ready() + stats.unacknowledged();
    }

    /**
     * Returns the current ready counts. Only queues that are known to exist are queried, because a missing queue closes
     * the channel.
     */
    private Map<Instance, Long> queryReadyCounts() {
        List<Instance> instances = new ArrayList<>(board.queuedInstances());
        instances.removeIf(
                instance -> !queueStats.containsKey(Names.beforeQueue(instance.service(), instance.number())));
        Map<Instance, Long> readyCounts = new HashMap<>();
        int queryCount = Math.min(maxQueuesPerTick, instances.size());
        // The shared connection delays its reads to batch log entries, which would slow down every query.
        logReader.disableDelay();
        try {
            for (int i = 0; i < queryCount; i++) {
                Instance instance = instances.get((nextQueueIndex + i) % instances.size());
                Optional<Channel> openChannel = getOrOpenChannel();
                if (openChannel.isEmpty()) {
                    return readyCounts;
                }
                depthReader
                        .read(openChannel.get(), Names.beforeQueue(instance.service(), instance.number()))
                        .ifPresent(depth -> readyCounts.put(instance, (long) depth.ready()));
            }
            nextQueueIndex = (nextQueueIndex + queryCount) % Math.max(1, instances.size());
        } catch (IOException | ShutdownSignalException e) {
            LOG.debug("could not read the depth of a queue: {}", e.toString());
            channel = null;
        } finally {
            logReader.enableDelay();
        }
        return readyCounts;
    }

    private Optional<Channel> getOrOpenChannel() throws IOException {
        Channel openChannel = channel;
        if (openChannel == null || !openChannel.isOpen()) {
            openChannel = logReader.connection().isPresent()
                    ? logReader.connection().get().createChannel()
                    : null;
            channel = openChannel;
        }
        return Optional.ofNullable(openChannel);
    }
}
