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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks RabbitMQ whether a queue is empty now. The board's counts are seconds old. */
final class EmptyQueues implements ChannelRecovery.User, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EmptyQueues.class);

    private final QueueDepths depths = new QueueDepths();
    private final ChannelRecovery recovery;
    private volatile @Nullable Channel channel;

    EmptyQueues(BrokerConnection connection) {
        Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1), 2);
        recovery = ChannelRecovery.start("rule-queues", connection, backoff, this);
    }

    /** False also if RabbitMQ does not say. */
    synchronized boolean isEmpty(String queue) {
        Channel current = channel;
        try {
            return current != null
                    && depths.read(current, queue)
                            .filter(depth -> depth.ready() == 0)
                            .isPresent();
        } catch (IOException | ShutdownSignalException e) {
            LOG.debug("the depth of {} is unknown: {}", queue, BrokerConnection.describe(e));
            BrokerConnection.abort(current);
            return false;
        }
    }

    @Override
    public boolean use(Channel fresh, long epoch) throws InterruptedException {
        CountDownLatch lost = new CountDownLatch(1);
        fresh.addShutdownListener(_ -> lost.countDown());
        channel = fresh;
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
