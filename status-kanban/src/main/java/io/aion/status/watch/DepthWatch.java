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
import io.aion.spring.SpillFile;
import io.aion.status.board.Depths;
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
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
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
    private static final Set<String> PARKED = Set.of(Names.DEAD, Names.UNROUTED);

    private final LogReader log;
    private final LiveBoard board;
    private final ManagementQueues management;
    private final SpillFile spillFile;
    private final NamedQueueFile namedFile;
    private final Duration interval;
    private final Duration countInterval;
    private final int maxQueues;
    private final ScheduledExecutorService scheduler;
    private final QueueDepths depthReader = new QueueDepths();
    private Map<String, QueueStats> counts = Map.of();
    private List<SpillFile.Spill> spills = List.of();
    /** The depths of the queues that services.yml names in {@code env}. */
    private NamedDepths named = NamedDepths.NONE;

    /** Whether the last poll of the management API succeeded. */
    private boolean counted;

    private boolean warned;
    private long countedAt;
    private int cursor;
    private @Nullable Channel channel;

    /**
     * Creates the watcher.
     *
     * @param log the log watcher, whose connection is shared
     * @param interval the polling interval while someone is viewing the board
     * @param countInterval the polling interval of the management API
     * @param maxQueues the maximum number of queues to query individually per poll, in rotation
     */
    public DepthWatch(
            LogWatch log,
            LiveBoard board,
            URI management,
            BrokerAddress address,
            AionHome home,
            Duration interval,
            Duration countInterval,
            int maxQueues) {
        this.log = log.reader;
        this.board = board;
        this.management = new ManagementQueues(management, address);
        this.spillFile = new SpillFile(home);
        this.namedFile = new NamedQueueFile(home);
        this.interval = interval;
        this.countInterval = countInterval;
        this.maxQueues = maxQueues;
        countedAt = System.nanoTime() - countInterval.toNanos();
        scheduler = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("board-depths").factory());
    }

    /** Starts polling. */
    public void start() {
        scheduler.scheduleWithFixedDelay(this::tick, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }

    private void tick() {
        try {
            boolean due = System.nanoTime() - countedAt >= countInterval.toNanos();
            if (due) {
                pollCounts();
            }
            if (!counted) {
                board.updateDepths(Optional.empty());
            } else if (due || board.isViewed()) {
                board.updateDepths(Optional.of(depths(board.isViewed() ? readyCounts() : Map.of())));
            }
        } catch (RuntimeException e) {
            LOG.error("looking at the queues failed; the next look tries again", e);
        }
    }

    private void pollCounts() {
        countedAt = System.nanoTime();
        try {
            Map<String, QueueStats> newest = management.read();
            // After a restart, RabbitMQ is slow to report a queue's count. Keep the previous count until then, or all
            // parked kanban would later look newly dead-lettered.
            newest.replaceAll((name, queue) ->
                    queue.hasCounts() || !PARKED.contains(name) ? queue : counts.getOrDefault(name, queue));
            SpillFile.State spillState = spillFile.read();
            spills = spillState.activeSpills();
            // A spill is a stalled receiver's disk buffer. Its count already includes its intake queue.
            spills.forEach(spill -> newest.remove(Names.intakeQueue(spill.queue())));
            // Suspend the detection of lost kanban while a sender is still retrying or a temporary queue exists. Such
            // kanban are in the log but not yet in their receiver's queue, so they would look lost.
            if (spillState.sendersWait() || newest.keySet().stream().anyMatch(DepthWatch::isDetour)) {
                board.suspendLossDetection();
            }
            named = NamedDepths.read(namedFile.read(), management);
            counts = newest;
            counts.values().removeIf(queue -> !queue.hasCounts());
            counted = true;
            warned = false;
        } catch (IOException e) {
            counted = false;
            if (!warned) {
                warned = true;
                LOG.warn(
                        "RabbitMQ's management does not answer ({}); the board can't say what waits, nor what is lost."
                                + " Is aion.rabbitmq.management-url right and the management plugin enabled?",
                        e.toString());
            }
        }
    }

    /**
     * Returns the depths of all instance queues, including those of instances that are no longer in
     * {@code services.yml}.
     */
    private Depths depths(Map<Instance, Long> ready) {
        // The first map prefers the exact ready counts. The second uses only the last poll of the management API.
        Map<Instance, Long> waiting = new HashMap<>();
        Map<Instance, Depths.Count> counted = new HashMap<>();
        counts.forEach((name, queue) -> {
            Instance instance = Names.instanceOf(name);
            // The number is 0 for a queue that is not an instance's input queue.
            if (instance.number() > 0) {
                long unacked = queue.unacknowledged();
                long spilled = spills.stream()
                        .filter(spill -> spill.target().equals(name))
                        .mapToLong(SpillFile.Spill::totalKanban)
                        .sum();
                waiting.put(instance, ready.getOrDefault(instance, queue.ready()) + unacked + spilled);
                counted.put(instance, new Depths.Count(queue.ready() + unacked + spilled, unacked, queue.consumed()));
            }
        });
        return named.addTo(waiting, counted, depthOf(Names.DEAD), depthOf(Names.UNROUTED));
    }

    /** Returns whether this is a temporary queue in which kanban wait while a route or a queue is changed. */
    private static boolean isDetour(String queue) {
        return queue.equals(Names.HOLD_QUEUE)
                || queue.endsWith(Names.UNPACKED_SUFFIX)
                || (queue.startsWith(Names.BEFORE_PREFIX) && queue.endsWith(Names.SECOND_SUFFIX));
    }

    private long depthOf(String queue) {
        QueueStats count = counts.get(queue);
        return count == null ? 0 : count.ready() + count.unacknowledged();
    }

    /**
     * Returns the current ready counts. Only queues that are known to exist are queried, because a missing queue closes
     * the channel.
     */
    private Map<Instance, Long> readyCounts() {
        List<Instance> instances = new ArrayList<>(board.queuedInstances());
        instances.removeIf(one -> !counts.containsKey(Names.beforeQueue(one.service(), one.number())));
        Map<Instance, Long> ready = new HashMap<>();
        int batch = Math.min(maxQueues, instances.size());
        // The shared connection delays its reads to batch log entries, which would slow down every query.
        log.disableDelay();
        try {
            for (int i = 0; i < batch; i++) {
                Instance instance = instances.get((cursor + i) % instances.size());
                Optional<Channel> open = channel();
                if (open.isEmpty()) {
                    return ready;
                }
                depthReader
                        .read(open.get(), Names.beforeQueue(instance.service(), instance.number()))
                        .ifPresent(depth -> ready.put(instance, (long) depth.ready()));
            }
            cursor = (cursor + batch) % Math.max(1, instances.size());
        } catch (IOException | ShutdownSignalException e) {
            LOG.debug("asking for the depth of a queue failed: {}", e.toString());
            channel = null;
        } finally {
            log.enableDelay();
        }
        return ready;
    }

    private Optional<Channel> channel() throws IOException {
        Channel open = channel;
        if (open == null || !open.isOpen()) {
            open = log.connection().isPresent() ? log.connection().get().createChannel() : null;
            channel = open;
        }
        return Optional.ofNullable(open);
    }
}
