package io.aion.messaging.sending;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.NotConfirmed;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.SenderStats;
import io.aion.messaging.connection.AckBatch;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.connection.ChannelRecovery;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.sending.UnconfirmedMessages.OutgoingMessage;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes kanban to RabbitMQ as persistent messages with confirms. The unconfirmed kanban form the window, which
 * holds at most {@link SenderSettings#inFlight()} kanban. The sender writes on the caller's thread, and blocks that
 * thread while RabbitMQ is slow, full or unreachable. After a nack, a lost connection or, in a cluster, an overdue confirm, it resends the affected kanban
 * before any new kanban, oldest first and with the same ID.
 *
 * <p>Order is kept per target, except that a resent kanban may have been overtaken. {@link SenderStats#reordered()}
 * counts those cases, and {@link SenderSettings#strictOrder()} prevents them. Thread-safe; it does not order the kanban
 * of different threads.
 */
public final class KanbanSender implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KanbanSender.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(50);
    private static final int ABORT_TIMEOUT_MILLIS = 1_000;

    private final BrokerConnection connection;
    private final boolean ownsConnection;
    private final SenderSettings settings;
    private final Clock clock;
    private final SendWindow window;
    private final BrokerConnection.AlarmListener alarmListener;
    private final ChannelRecovery recovery;
    private volatile @Nullable Channel lastChannel;

    private KanbanSender(BrokerConnection connection, boolean ownsConnection, SenderSettings settings, Clock clock) {
        this.connection = connection;
        this.ownsConnection = ownsConnection;
        this.settings = settings;
        this.clock = clock;
        window = new SendWindow(settings);
        alarmListener = window::setBlocked;
        connection.addAlarmListener(alarmListener);
        Backoff backoff = new Backoff(INITIAL_BACKOFF, settings.longestPause(), 2);
        recovery = ChannelRecovery.start("kanban-sender", connection, backoff, new ConfirmHandler());
    }

    /** Opens a sender with its own connection. Returns immediately, even if RabbitMQ is unreachable. */
    public static KanbanSender open(BrokerAddress address, SenderSettings settings, Clock clock) {
        return open(address, "send", settings, clock);
    }

    /** Opens a sender with its own, named connection. */
    public static KanbanSender open(BrokerAddress address, String name, SenderSettings settings, Clock clock) {
        return new KanbanSender(BrokerConnection.open(address, name), true, settings, clock);
    }

    /** Opens a sender on a shared connection, which {@link #close()} leaves open. */
    public static KanbanSender open(BrokerConnection connection, SenderSettings settings, Clock clock) {
        return new KanbanSender(connection, false, settings, clock);
    }

    /**
     * Sends a kanban. Blocks while the window is full.
     *
     * @param trail the kanban's ID, origin and timing. A send time of 0 is replaced by the current time
     * @return completes when RabbitMQ has confirmed the kanban, on a thread that must not be blocked. Fails with
     *     {@link KanbanRefused} if no queue takes it (unless the setting {@code waitForExchange} is on), and with
     *     {@link NotConfirmed} if the sender is closed first
     * @throws KanbanRefused if it is too large or can't be encoded
     * @throws IllegalStateException if the sender is closed
     */
    public CompletableFuture<Void> send(PublishTarget target, Kanban kanban, Trail trail) throws InterruptedException {
        return send(target, encode(kanban), trail);
    }

    /** Sends a body from {@link #encode(Kanban)}, like {@link #send(PublishTarget, Kanban, Trail)}. */
    public CompletableFuture<Void> send(PublishTarget target, byte[] body, Trail trail) throws InterruptedException {
        TrailHeaders.checkLengths(trail);
        return publish(target, () -> properties(trail, TrailHeaders.NO_UNKNOWN_FIELDS), body);
    }

    /**
     * Sends a kanban, but waits only up to a timeout while the window is full.
     *
     * @param unknownFields the unknown fields of a gRPC message, for {@link TrailHeaders#UNKNOWN_FIELDS}. At most 64
     *     KiB, because AMQP carries all headers in one frame
     * @return empty if the window stayed full, in which case nothing was sent
     */
    public Optional<CompletableFuture<Void>> trySend(
            PublishTarget target, Kanban kanban, byte[] unknownFields, Trail trail, Duration timeout)
            throws InterruptedException {
        byte[] body = encode(kanban);
        TrailHeaders.checkLengths(trail);
        return Optional.ofNullable(publish(target, () -> properties(trail, unknownFields), body, timeout.toNanos()));
    }

    /** Sends a kanban as a transient message. The send time is set after any wait for a free slot in the window. */
    TransientMessage sendTransient(PublishTarget target, byte[] body, Trail trail) throws InterruptedException {
        TrailHeaders.checkLengths(trail);
        // A one-element array, so that the lambda can pass out the trail with its send time.
        Trail[] sentTrail = {trail};
        Supplier<AMQP.BasicProperties> properties = () -> {
            sentTrail[0] = trail.withSent(Micros.now(clock));
            return TrailHeaders.toTransientProperties(sentTrail[0], KanbanCodec.JSON_CONTENT_TYPE);
        };
        CompletableFuture<Void> confirmed = publish(target, properties, body);
        return new TransientMessage(sentTrail[0], confirmed);
    }

    /** A transient message that was written, with its final trail. */
    record TransientMessage(Trail trail, CompletableFuture<Void> confirmed) {}

    /** Sends a message unchanged and without a size check, such as a dead letter or a third-party message. */
    public CompletableFuture<Void> forward(PublishTarget target, AMQP.BasicProperties properties, byte[] body)
            throws InterruptedException {
        return publish(target, () -> properties, body);
    }

    /** Forwards a message without blocking. Returns false, and sends nothing, if the window is full. */
    public boolean tryForward(PublishTarget target, AMQP.BasicProperties properties, byte[] body)
            throws InterruptedException {
        return publish(target, () -> properties, body, 0) != null;
    }

    /** Sends a notice for the log, such as a receipt or a progress report. Blocks while the window is full. */
    public CompletableFuture<Void> sendNotice(
            PublishTarget target, String service, int instanceNumber, String contentType, byte[] body)
            throws InterruptedException {
        return publish(
                target, () -> TrailHeaders.toProperties(service, instanceNumber, Micros.now(clock), contentType), body);
    }

    /** Sends a notice without blocking. Returns false, and sends nothing, if the window is full. */
    public boolean trySendNotice(
            PublishTarget target, String service, int instanceNumber, String contentType, byte[] body)
            throws InterruptedException {
        return publish(
                        target,
                        () -> TrailHeaders.toProperties(service, instanceNumber, Micros.now(clock), contentType),
                        body,
                        0)
                != null;
    }

    /** Encodes a kanban. Throws {@link KanbanRefused} if it exceeds this sender's limits. */
    public byte[] encode(Kanban kanban) {
        return encode(kanban, settings.limits());
    }

    /** Encodes a kanban. Throws {@link KanbanRefused} if it exceeds the given limits. */
    public static byte[] encode(Kanban kanban, KanbanLimits limits) {
        try {
            return KanbanCodec.toJson(kanban, limits);
        } catch (BadKanban e) {
            throw new KanbanRefused(e.reason());
        }
    }

    /** Returns the counters since the sender was opened. */
    public SenderStats stats() {
        return window.stats();
    }

    /**
     * Stops accepting kanban, waits up to {@link SenderSettings#closeWait()} for the outstanding confirms, and closes.
     * Kanban that are still unconfirmed then fail with {@link NotConfirmed}.
     */
    @Override
    public void close() {
        List<OutgoingMessage> unconfirmed = window.close(settings.closeWait().toNanos());
        if (unconfirmed != null) {
            String reason = "RabbitMQ did not confirm the kanban within " + settings.closeWait()
                    + " of closing the sender; the kanban may or may not have arrived";
            unconfirmed.forEach(message -> message.confirmed.completeExceptionally(new NotConfirmed(reason)));
            connection.removeAlarmListener(alarmListener);
            recovery.stop();
            Channel channel = lastChannel;
            if (channel != null) {
                BrokerConnection.closeChannel(channel);
            }
        }
        if (ownsConnection) {
            connection.close();
        }
    }

    private AMQP.BasicProperties properties(Trail trail, byte[] unknownFields) {
        Trail sentTrail = trail.sent() == 0 ? trail.withSent(Micros.now(clock)) : trail;
        return TrailHeaders.toProperties(sentTrail, KanbanCodec.JSON_CONTENT_TYPE, unknownFields);
    }

    private CompletableFuture<Void> publish(
            PublishTarget target, Supplier<AMQP.BasicProperties> properties, byte[] body) throws InterruptedException {
        return Objects.requireNonNull(publish(target, properties, body, SendWindow.NO_TIMEOUT));
    }

    /**
     * Waits for a free slot in the window, and writes the message. Returns null if no slot became free within the
     * timeout.
     *
     * @param properties called after the wait, so that the send time, and thus the measured latency, excludes the wait
     */
    private @Nullable CompletableFuture<Void> publish(
            PublishTarget target, Supplier<AMQP.BasicProperties> properties, byte[] body, long timeoutNanos)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeoutNanos;
        for (long remainingNanos = timeoutNanos;
                ;
                remainingNanos = timeoutNanos == SendWindow.NO_TIMEOUT ? timeoutNanos : deadline - System.nanoTime()) {
            Channel channel = window.acquire(remainingNanos);
            if (channel == null) {
                return null;
            }
            OutgoingMessage message = null;
            try {
                message = new OutgoingMessage(target, properties.get(), body);
                if (window.register(channel, message)) {
                    write(channel, message);
                    return message.confirmed;
                }
            } catch (RuntimeException | Error e) {
                // Nothing was written, but the RabbitMQ client has used up a sequence number. Later confirms would
                // match the wrong messages, so replace the channel.
                if (message != null) {
                    window.withdraw(message);
                    BrokerConnection.abortChannel(channel);
                }
                throw e;
            } finally {
                window.release();
            }
        }
    }

    private static void write(Channel channel, OutgoingMessage message) {
        try {
            // With mandatory = true, RabbitMQ returns a message that no queue takes.
            channel.basicPublish(
                    message.target.exchange(), message.target.routingKey(), true, message.properties, message.body);
        } catch (IOException | ShutdownSignalException e) {
            // The channel's shutdown listener marks the message for resending. If the channel is still open, the
            // write itself failed, and the connection is unusable.
            if (channel.isOpen()) {
                channel.getConnection().abort(ABORT_TIMEOUT_MILLIS);
            }
        }
    }

    /**
     * Passes RabbitMQ's confirms, nacks and returns on each new channel to the window. Also resends the pending
     * messages, on the recovery thread.
     */
    private final class ConfirmHandler implements ChannelRecovery.ChannelUser {

        @Override
        public boolean useChannel(Channel channel, long epoch) throws IOException, InterruptedException {
            channel.confirmSelect();
            channel.addReturnListener(reply -> window.onReturn(
                    epoch,
                    new PublishTarget(reply.getExchange(), reply.getRoutingKey()),
                    reply.getProperties().getMessageId(),
                    "the kanban was not delivered: no queue is bound to exchange '" + reply.getExchange()
                            + "', routing key '" + reply.getRoutingKey() + "' (" + reply.getReplyText()
                            + "). Check that the service name and instance number match services.yml"));
            channel.addConfirmListener(
                    (sequence, multiple) -> completeAll(window.onAck(epoch, sequence, multiple)),
                    (sequence, multiple) -> reportFullQueue(window.onNack(epoch, sequence, multiple)));
            lastChannel = channel;
            if (!window.trySetChannel(channel, epoch)) {
                // The sender has been closed.
                BrokerConnection.abortChannel(channel);
                return false;
            }
            // Add this listener only after the window knows the channel. If the channel is already closed, the RabbitMQ
            // client calls the listener immediately.
            channel.addShutdownListener(
                    cause -> window.onChannelLost(epoch, cause).forEach(OutgoingMessage::complete));
            resendUntilLost(channel);
            return window.wasAnswered();
        }

        @Override
        public void onChannelFailure(String reason) {
            LOG.warn("could not open a channel for sending to {}: {}; retrying", connection.address(), reason);
        }

        private void resendUntilLost(Channel channel) throws InterruptedException {
            boolean isCluster = connection.address().isCluster().getAsBoolean();
            for (var next = window.acquireResend(channel, isCluster);
                    next != null;
                    next = window.acquireResend(channel, isCluster)) {
                try {
                    write(channel, next);
                } catch (RuntimeException | Error e) {
                    // Abort before another thread writes, or its confirm would be attributed to this message.
                    BrokerConnection.abortChannel(channel);
                    throw e;
                } finally {
                    window.release();
                }
            }
            if (isCluster && channel.isOpen()) {
                // If the node is silent, this drops the whole connection.
                BrokerConnection.closeChannel(channel);
            }
        }

        private static void completeAll(List<OutgoingMessage> completed) {
            if (completed.size() == 1) {
                completed.get(0).complete();
            } else {
                AckBatch.run(() -> completed.forEach(OutgoingMessage::complete));
            }
        }

        private static void reportFullQueue(@Nullable OutgoingMessage nackedMessage) {
            if (nackedMessage != null) {
                KanbanLogLine.withIds(LOG.atWarn(), nackedMessage.properties)
                        .log(
                                "a queue bound to exchange '{}' with routing key '{}' is full. Kanban {} of flow {} waits until the queue has space; nothing is dropped",
                                nackedMessage.target.exchange(),
                                nackedMessage.target.routingKey(),
                                nackedMessage.properties.getMessageId(),
                                nackedMessage.properties.getCorrelationId());
            }
        }
    }
}
