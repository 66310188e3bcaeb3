package io.aion.sweeper.watch;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.log.LogReader;
import io.aion.messaging.connection.QueueDepths;
import io.aion.spring.ManagementQueues;
import io.aion.spring.ManagementQueues.QueueStats;
import io.aion.sweeper.waiting.QueueCount;
import io.aion.sweeper.waiting.QueueTracker;
import java.io.IOException;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls RabbitMQ's queue statistics to detect when kanban have left their queues, so that the files that they refer to
 * may be deleted. Not thread-safe.
 */
final class QueueDrainWatch {

    private static final Logger log = LoggerFactory.getLogger(QueueDrainWatch.class);

    private final ManagementQueues management;
    private final LogReader reader;
    private final QueuedKanbanState state;
    private final QueueDepths depths = new QueueDepths();
    private @Nullable Channel channel;
    private volatile String error = "";

    /**
     * Creates a watcher.
     *
     * @param reader provides the AMQP connection
     */
    QueueDrainWatch(ManagementQueues management, LogReader reader, QueuedKanbanState state) {
        this.management = management;
        this.reader = reader;
        this.state = state;
    }

    /** Returns why the last poll failed, or an empty string. */
    String error() {
        return error;
    }

    /** Polls the statistics once. */
    void poll() {
        // The numbers (IDs) of the queues in which tracked kanban may still wait.
        BitSet trackedIds = state.queueIds();
        if (trackedIds.isEmpty()) {
            return; // No kanban is tracked, so there is no need to ask RabbitMQ.
        }
        Map<String, QueueCount> counts = new HashMap<>();
        Map<String, QueueStats> statistics;
        try {
            statistics = management.read();
            error = "";
        } catch (IOException e) {
            error = String.valueOf(e.getMessage());
            return;
        }
        statistics.forEach((name, queue) -> counts.put(name, toQueueCount(queue)));
        // Count a queue as not empty while some of its kanban may be in a disk buffer (a spill).
        QueueTracker.adjustForSpills(counts);
        // If a kanban's queue is unknown, all queues matter. The lowest numbers are reserved for "queue unknown", so it
        // suffices to test the first set bit.
        boolean tracksAllQueues = QueueTracker.isUnknown(trackedIds.nextSetBit(0));
        Predicate<String> isTracked = name -> tracksAllQueues || trackedIds.get(state.numberOf(name));
        // Always check the parking queues (`dead` and `unrouted`), because a kanban that was moved there still needs
        // its files.
        List<String> maybeEmpty = counts.entrySet().stream()
                .filter(queue -> queue.getValue().depth() == 0)
                .map(Map.Entry::getKey)
                .filter(name -> QueueTracker.isParkingQueue(name) || isTracked.test(name))
                .toList();
        Set<String> confirmedEmpty = confirmEmpty(
                maybeEmpty, name -> statistics.get(name) instanceof QueueStats queue && queue.isExclusive());
        state.onCounts(counts, isTracked, confirmedEmpty::contains);
    }

    /** Converts a queue's statistics. A queue without statistics counts as not empty. */
    private static QueueCount toQueueCount(QueueStats queue) {
        return new QueueCount(
                queue.hasCounts() ? queue.ready() + queue.unacknowledged() : 1,
                queue.consumed(),
                queue.hasCounts() && queue.hasSingleActiveConsumer());
    }

    /**
     * Returns the queues that have no ready messages according to AMQP. The statistics alone do not prove this, because
     * they are a few seconds old. For an exclusive queue they must suffice, because only its owner may ask for its depth.
     */
    private Set<String> confirmEmpty(Collection<String> names, Predicate<String> isExclusive) {
        Set<String> empty = new HashSet<>();
        // The shared connection normally delays its reads, which would slow down each of these requests.
        reader.disableDelay();
        try {
            for (String name : names) {
                Channel currentChannel = ensureChannel(reader.connection());
                if (currentChannel == null) {
                    return Set.of();
                }
                if (isExclusive.test(name)
                        || depths.read(currentChannel, name)
                                .filter(depth -> depth.ready() == 0)
                                .isPresent()) {
                    empty.add(name);
                }
            }
        } catch (IOException | ShutdownSignalException e) {
            // A queue that was deleted meanwhile closes the channel.
            log.debug("could not read the depth of a queue: {}", e.toString());
            channel = null;
        } finally {
            reader.enableDelay();
        }
        return empty;
    }

    private @Nullable Channel ensureChannel(Optional<Connection> connection) throws IOException {
        Channel currentChannel = channel;
        if (currentChannel == null || !currentChannel.isOpen()) {
            currentChannel = connection.isPresent() ? connection.get().createChannel() : null;
            channel = currentChannel;
        }
        return currentChannel;
    }
}
