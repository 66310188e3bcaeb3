package io.aion.messaging.connection;

import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.threads.Threads;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a sender or reader supplied with a channel. Whenever the channel is lost, opens a new one after a backoff. */
public final class ChannelRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(ChannelRecovery.class);

    /** The sender or reader that uses the channels. */
    public interface ChannelUser {
        /**
         * Uses a new channel, and returns when it is lost. Runs on the recovery thread.
         *
         * @param epoch increases with each channel, so that late responses from earlier channels can be ignored
         * @return whether the channel worked, which resets the backoff
         */
        boolean useChannel(Channel channel, long epoch) throws IOException, InterruptedException;

        /** Called with the reason when a channel cannot be opened or used. */
        void onChannelFailure(String reason);
    }

    private final BrokerConnection connection;
    private final ChannelUser user;
    private final Backoff backoff;
    private final CountDownLatch stopSignal = new CountDownLatch(1);

    private ChannelRecovery(BrokerConnection connection, ChannelUser user, Backoff backoff) {
        this.connection = connection;
        this.user = user;
        this.backoff = backoff;
    }

    /** Starts the recovery on a new thread, and returns immediately. */
    public static ChannelRecovery start(
            String threadName, BrokerConnection connection, Backoff backoff, ChannelUser user) {
        ChannelRecovery recovery = new ChannelRecovery(connection, user, backoff);
        Threads.start(threadName, recovery::reopenUntilStopped);
        return recovery;
    }

    /** Stops opening channels. The {@link ChannelUser} must close the current channel. */
    public void stop() {
        stopSignal.countDown();
    }

    private void reopenUntilStopped() {
        long epoch = 0;
        try {
            for (Connection current = connection.awaitConnection();
                    current != null && !isStopped();
                    current = connection.awaitConnection()) {
                try {
                    String failure = openAndUseChannel(current, ++epoch);
                    if (!failure.isEmpty()) {
                        user.onChannelFailure(failure);
                    }
                } catch (Error ignored) {
                    // The heap is too full even to log. This thread must survive, or no channel would be reopened.
                }
                if (stopSignal.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Opens a channel, and lets the {@link ChannelUser} use it until it is lost. Returns the failure to report, or an
     * empty string.
     */
    private String openAndUseChannel(Connection current, long epoch) throws InterruptedException {
        Channel channel = null;
        try {
            channel = current.createChannel();
            if (channel == null) {
                return "RabbitMQ allows no more channels on this connection; raise its channel_max";
            }
            if (user.useChannel(channel, epoch)) {
                backoff.reset();
            }
            return "";
        } catch (AlreadyClosedException e) {
            // The connection was just lost, and BrokerConnection has logged that.
            LOG.debug("no channel: {}", BrokerConnection.describe(e));
            return "";
        } catch (IOException | RuntimeException | Error e) {
            BrokerConnection.abortChannel(channel);
            return BrokerConnection.describe(e);
        }
    }

    private boolean isStopped() {
        return stopSignal.getCount() == 0;
    }
}
