package io.aion.status.rules.group;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.connection.ChannelRecovery;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that RabbitMQ blocks publishers for lack of disk space or memory. Kanban then wait in their senders, so empty
 * queues prove nothing. RabbitMQ reports a block only to a connection that publishes, so this class publishes a byte to
 * a private queue.
 *
 * <p>Times are {@link Uptime} milliseconds. Thread-safe.
 */
final class PublishProbe implements ChannelRecovery.ChannelUser, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PublishProbe.class);
    /** How long a confirm counts. This is less than the slack of timers, so the confirm is newer than a due timer. */
    private static final long CONFIRM_VALID_MILLIS = 500;
    /** How long the call that publishes waits for the confirm. Later calls do not wait. */
    private static final long CONFIRM_WAIT_MILLIS = 50;

    private final BrokerConnection connection;
    private final ChannelRecovery recovery;
    private volatile @Nullable Target target;
    private volatile CountDownLatch confirm = new CountDownLatch(0);
    private volatile long confirmedAt = -CONFIRM_VALID_MILLIS;
    private volatile long lastBlockedAt = Long.MIN_VALUE / 2;
    private volatile boolean isBlocked;
    private volatile boolean isRefused;

    private record Target(Channel channel, String queue) {}

    /** Takes over a connection, which nothing else may use because the probe gets it blocked. */
    PublishProbe(BrokerConnection connection) {
        this.connection = connection;
        connection.addAlarmListener(blocked -> {
            if (blocked || isBlocked) {
                lastBlockedAt = Uptime.millis();
            }
            isBlocked = blocked;
        });
        Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5), 2);
        recovery = ChannelRecovery.start("rule-probe", connection, backoff, this);
    }

    /** Returns whether RabbitMQ accepts messages now. Also returns {@code true} if it does not permit the probe. */
    synchronized boolean acceptsMessages() {
        if (!isConfirmed() && confirm.getCount() == 0 && target instanceof Target(Channel channel, String queue)) {
            confirm = new CountDownLatch(1);
            try {
                // RabbitMQ blocks between the header and the body, so the body must not be empty.
                channel.basicPublish("", queue, null, new byte[1]);
                boolean _ = confirm.await(CONFIRM_WAIT_MILLIS, TimeUnit.MILLISECONDS);
            } catch (IOException | ShutdownSignalException e) {
                confirm.countDown();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return isConfirmed() || isRefused;
    }

    /** Returns the time since RabbitMQ was last known to block publishers, which is 0 during a block. */
    long millisSinceBlock() {
        return isBlocked ? 0 : Uptime.millis() - lastBlockedAt;
    }

    private boolean isConfirmed() {
        return Uptime.millis() - confirmedAt < CONFIRM_VALID_MILLIS;
    }

    private void onConfirm(long tag, boolean multiple) {
        confirmedAt = Uptime.millis();
        isRefused = false;
        confirm.countDown();
    }

    @Override
    public boolean useChannel(Channel channel, long epoch) throws IOException, InterruptedException {
        CountDownLatch closed = new CountDownLatch(1);
        channel.addShutdownListener(cause -> {
            isRefused = !cause.isHardError();
            closed.countDown();
        });
        channel.confirmSelect();
        channel.addConfirmListener(this::onConfirm, this::onConfirm);
        // With a consumer, RabbitMQ deletes the queue together with the channel.
        String queue = channel.queueDeclare("", false, true, true, Map.of("x-queue-type", "classic"))
                .getQueue();
        channel.basicConsume(queue, true, (_, _) -> {}, _ -> {});
        confirm.countDown();
        target = new Target(channel, queue);
        closed.await();
        target = null;
        return !isRefused;
    }

    @Override
    public void onChannelFailure(String reason) {
        LOG.debug("could not check whether RabbitMQ blocks publishers: {}", reason);
    }

    @Override
    public void close() {
        recovery.stop();
        connection.close();
    }
}
