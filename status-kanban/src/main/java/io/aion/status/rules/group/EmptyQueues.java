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

/** Asks RabbitMQ whether a queue is empty now. The board's counts are seconds old. */
public final class EmptyQueues implements ChannelRecovery.User, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EmptyQueues.class);

    /** In milliseconds. AION's clients pause for up to 5 s before they connect again, and then send what they hold. */
    private static final long SENDERS_RETURN = 10_000;

    /** In milliseconds. If an answer takes longer, RabbitMQ has kept the senders waiting too. */
    private static final long STALLED = 1_000;

    /** What a queue holds. */
    public enum Probe {
        MISSING,
        EMPTY,
        /** No kanban waits, but a consumer may hold some. */
        CONSUMED,
        WAITING,
        UNKNOWN
    }

    private final CountDownLatch connected = new CountDownLatch(1);
    private final QueueDepths depths = new QueueDepths();
    private final ChannelRecovery recovery;
    private volatile @Nullable Channel channel;
    private volatile long sendersBackAt = Long.MIN_VALUE;

    EmptyQueues(BrokerConnection connection) {
        Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1), 2);
        recovery = ChannelRecovery.start("rule-queues", connection, backoff, this);
    }

    /** False also if RabbitMQ does not say. */
    synchronized boolean isEmpty(String queue) {
        Channel current = channel;
        long asked = Uptime.millis();
        try {
            return current != null
                    && depths.read(current, queue)
                            .filter(depth -> depth.ready() == 0)
                            .isPresent();
        } catch (IOException | ShutdownSignalException e) {
            LOG.debug("the depth of {} is unknown: {}", queue, BrokerConnection.describe(e));
            BrokerConnection.abort(current);
            return false;
        } finally {
            answered(asked);
        }
    }

    /** Whether RabbitMQ was away or stalled so lately that senders may still hold kanban. An empty queue then says nothing. */
    boolean hasJustReturned() {
        return Uptime.millis() < sendersBackAt;
    }

    private void answered(long asked) {
        long now = Uptime.millis();
        if (now - asked > STALLED) {
            sendersBackAt = Math.max(sendersBackAt, now + Math.min(now - asked, SENDERS_RETURN));
        }
    }

    /** Asks for a queue that may not exist. RabbitMQ then closes the channel, so this takes one of its own. */
    public synchronized Probe probe(String queue) {
        long asked = Uptime.millis();
        Channel own = null;
        try {
            if (!(channel instanceof Channel shared)) {
                return Probe.UNKNOWN;
            }
            own = shared.getConnection().createChannel();
            return depths.read(own, queue)
                    .map(depth ->
                            depth.ready() > 0 ? Probe.WAITING : depth.consumers() > 0 ? Probe.CONSUMED : Probe.EMPTY)
                    .orElse(Probe.UNKNOWN);
        } catch (IOException e) {
            return BrokerConnection.isNotFound(e) ? Probe.MISSING : Probe.UNKNOWN;
        } catch (ShutdownSignalException e) {
            return Probe.UNKNOWN;
        } finally {
            if (own != null) {
                BrokerConnection.abort(own);
            }
            answered(asked);
        }
    }

    /** Waits until it has reached RabbitMQ for the first time, at most so long. */
    public void awaitChannel(Duration limit) {
        try {
            boolean _ = connected.await(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean use(Channel fresh, long epoch) throws InterruptedException {
        CountDownLatch lost = new CountDownLatch(1);
        fresh.addShutdownListener(_ -> lost.countDown());
        if (channel instanceof Channel old && !old.getConnection().isOpen()) {
            sendersBackAt = Uptime.millis() + SENDERS_RETURN;
        }
        channel = fresh;
        connected.countDown();
        lost.await();
        return true;
    }

    @Override
    public void unusable(String reason) {
        LOG.debug("no channel to ask for the depths of queues: {}", reason);
    }

    /** The channel closes with its connection. */
    @Override
    public void close() {
        recovery.stop();
    }
}
