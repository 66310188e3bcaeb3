package io.aion.status.rules.group;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.connection.ChannelRecovery;
import io.aion.messaging.connection.QueueDepths;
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
    private static final long RECONNECT_WAIT = 10_000;

    /** If a query takes longer than this, RabbitMQ is assumed to have stalled the senders as well. */
    private static final long STALLED = 1_000;

    /** The result of {@link #probe}. */
    public enum Probe {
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

    private final CountDownLatch connected = new CountDownLatch(1);
    private final QueueDepths depths = new QueueDepths();
    private final ChannelRecovery recovery;
    private volatile @Nullable Channel channel;
    private volatile long sendersBackAt = Long.MIN_VALUE;

    QueueProber(BrokerConnection connection) {
        Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1), 2);
        recovery = ChannelRecovery.start("rule-queues", connection, backoff, this);
    }

    /** Returns whether a queue has no ready kanban, or {@code false} if RabbitMQ does not respond. */
    synchronized boolean isEmpty(String queue) {
        Channel current = channel;
        long start = Uptime.millis();
        try {
            return current != null
                    && depths.read(current, queue)
                            .filter(depth -> depth.ready() == 0)
                            .isPresent();
        } catch (IOException | ShutdownSignalException e) {
            LOG.debug("the depth of {} is unknown: {}", queue, BrokerConnection.describe(e));
            BrokerConnection.abortChannel(current);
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
        return Uptime.millis() < sendersBackAt;
    }

    /** After a slow query, gives the senders as long to catch up as the query took, up to {@link #RECONNECT_WAIT}. */
    private void recordLatency(long start) {
        long now = Uptime.millis();
        if (now - start > STALLED) {
            sendersBackAt = Math.max(sendersBackAt, now + Math.min(now - start, RECONNECT_WAIT));
        }
    }

    /**
     * Returns the state of a queue that may not exist. It uses a separate channel, because RabbitMQ closes the channel
     * if the queue is missing.
     */
    public synchronized Probe probe(String queue) {
        long start = Uptime.millis();
        Channel temporary = null;
        try {
            if (!(channel instanceof Channel shared)) {
                return Probe.UNKNOWN;
            }
            temporary = shared.getConnection().createChannel();
            return depths.read(temporary, queue)
                    .map(depth ->
                            depth.ready() > 0 ? Probe.WAITING : depth.consumers() > 0 ? Probe.CONSUMED : Probe.EMPTY)
                    .orElse(Probe.UNKNOWN);
        } catch (IOException e) {
            return BrokerConnection.isNotFound(e) ? Probe.MISSING : Probe.UNKNOWN;
        } catch (ShutdownSignalException e) {
            return Probe.UNKNOWN;
        } finally {
            if (temporary != null) {
                BrokerConnection.abortChannel(temporary);
            }
            recordLatency(start);
        }
    }

    /** Waits up to the given time for the first connection to RabbitMQ. */
    public void awaitChannel(Duration limit) {
        try {
            boolean _ = connected.await(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean useChannel(Channel newChannel, long epoch) throws InterruptedException {
        CountDownLatch lost = new CountDownLatch(1);
        newChannel.addShutdownListener(_ -> lost.countDown());
        if (channel instanceof Channel old && !old.getConnection().isOpen()) {
            sendersBackAt = Uptime.millis() + RECONNECT_WAIT;
        }
        channel = newChannel;
        connected.countDown();
        lost.await();
        return true;
    }

    @Override
    public void onChannelFailure(String reason) {
        LOG.debug("no channel to ask for the depths of queues: {}", reason);
    }

    /** Stops reconnecting. The channel is closed together with its connection. */
    @Override
    public void close() {
        recovery.stop();
    }
}
