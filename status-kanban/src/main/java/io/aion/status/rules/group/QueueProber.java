package io.aion.status.rules.group;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.connection.ChannelRecovery;
import io.aion.messaging.connection.QueueDepths;
import io.aion.threads.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks RabbitMQ directly whether a queue is empty, because the counts in the live status are several seconds old. */
public final class QueueProber implements ChannelRecovery.ChannelUser, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(QueueProber.class);

    /**
     * How long senders need to catch up after an outage. AION's clients wait up to 5 s to reconnect, then send their
     * buffered kanban.
     */
    private static final long RECONNECT_WAIT_MILLIS = 10_000;

    /** If a query takes longer than this, RabbitMQ is assumed to have stalled the senders as well. */
    private static final long STALL_THRESHOLD_MILLIS = 1_000;

    /** The result of {@link #probe}. */
    public enum QueueState {
        MISSING,
        /** The queue has neither ready kanban nor a consumer. */
        EMPTY,
        /** No kanban is ready, but a consumer may hold unacknowledged ones. */
        CONSUMED,
        /** Kanban are ready for delivery. */
        WAITING,
        /** RabbitMQ did not report the state. */
        UNKNOWN
    }

    private final CountDownLatch firstConnection = new CountDownLatch(1);
    private final QueueDepths depths = new QueueDepths();
    private final ChannelRecovery recovery;
    private volatile @Nullable Channel channel;
    private volatile long sendersCaughtUpAt = Long.MIN_VALUE;

    QueueProber(BrokerConnection connection) {
        // Retry after 100 ms, and double the delay up to 1 s.
        Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1), 2);
        recovery = ChannelRecovery.start("rule-queues", connection, backoff, this);
    }

    /** Returns whether a queue has no ready kanban, or {@code false} if RabbitMQ does not respond. */
    synchronized boolean isEmpty(String queue) {
        Channel currentChannel = channel;
        long start = Uptime.millis();
        try {
            return currentChannel != null
                    && depths.read(currentChannel, queue)
                            .filter(depth -> depth.ready() == 0)
                            .isPresent();
        } catch (IOException | ShutdownSignalException e) {
            LOG.debug("the depth of {} is unknown: {}", queue, BrokerConnection.describe(e));
            BrokerConnection.abortChannel(currentChannel);
            return false;
        } finally {
            recordLatency(start);
        }
    }

    /**
     * Returns whether RabbitMQ was unreachable or stalled so recently that senders may still be buffering kanban. An
     * empty queue proves nothing in that case.
     */
    boolean hasJustRecovered() {
        return Uptime.millis() < sendersCaughtUpAt;
    }

    /** After a slow query, gives the senders as long to catch up as the query took, up to {@link #RECONNECT_WAIT_MILLIS}. */
    private void recordLatency(long start) {
        long now = Uptime.millis();
        if (now - start > STALL_THRESHOLD_MILLIS) {
            sendersCaughtUpAt = Math.max(sendersCaughtUpAt, now + Math.min(now - start, RECONNECT_WAIT_MILLIS));
        }
    }

    /**
     * Returns the state of a queue that may not exist. It uses a separate channel, because RabbitMQ closes the channel
     * if the queue is missing.
     */
    public synchronized QueueState probe(String queue) {
        long start = Uptime.millis();
        Channel probeChannel = null;
        try {
            if (!(channel instanceof Channel sharedChannel)) {
                return QueueState.UNKNOWN;
            }
            probeChannel = sharedChannel.getConnection().createChannel();
            return depths.read(probeChannel, queue)
                    .map(depth -> depth.ready() > 0
                            ? QueueState.WAITING
                            : depth.consumers() > 0 ? QueueState.CONSUMED : QueueState.EMPTY)
                    .orElse(QueueState.UNKNOWN);
        } catch (IOException e) {
            return BrokerConnection.isNotFound(e) ? QueueState.MISSING : QueueState.UNKNOWN;
        } catch (ShutdownSignalException e) {
            return QueueState.UNKNOWN;
        } finally {
            if (probeChannel != null) {
                BrokerConnection.abortChannel(probeChannel);
            }
            recordLatency(start);
        }
    }

    /** Waits up to the given time for the first connection to RabbitMQ. */
    public void awaitChannel(Duration timeout) {
        Threads.runUntilInterrupted(() -> firstConnection.await(timeout.toMillis(), TimeUnit.MILLISECONDS));
    }

    @Override
    public boolean useChannel(Channel newChannel, long epoch) throws InterruptedException {
        CountDownLatch channelClosed = new CountDownLatch(1);
        newChannel.addShutdownListener(_ -> channelClosed.countDown());
        if (channel instanceof Channel oldChannel && !oldChannel.getConnection().isOpen()) {
            sendersCaughtUpAt = Uptime.millis() + RECONNECT_WAIT_MILLIS;
        }
        channel = newChannel;
        firstConnection.countDown();
        channelClosed.await();
        return true;
    }

    @Override
    public void onChannelFailure(String reason) {
        LOG.debug("could not open a channel to read the queue depths: {}", reason);
    }

    /** Stops reconnecting. The channel is closed together with its connection. */
    @Override
    public void close() {
        recovery.stop();
    }
}
