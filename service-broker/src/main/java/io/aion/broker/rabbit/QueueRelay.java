package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.named.QueueId;
import io.aion.broker.rabbit.ConfirmedPublisher.Outcome;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.ReadingBatch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Moves messages from a queue to any virtual host, in order. It acknowledges a message only after RabbitMQ has confirmed the copy. */
final class QueueRelay implements AutoCloseable {

    /** The source and the target of a relay, and the conversion between them. */
    interface RelayRoute {

        QueueId source();

        String targetHost();

        /** Returns the message to publish, or empty to reject the delivery. */
        Optional<OutgoingMessage> convert(Delivery delivery);

        /** Returns whether messages may move now. */
        default boolean isOpen() {
            return true;
        }

        /** Returns whether the relay pauses while the source queue has another consumer. */
        default boolean yieldsToConsumers() {
            return false;
        }

        /** Called when RabbitMQ has confirmed all converted messages. */
        default void onCommit() {}

        /** Called when the unacknowledged messages will be redelivered. */
        default void onRollback() {}
    }

    record OutgoingMessage(String exchange, String routingKey, AMQP.BasicProperties properties, byte[] body) {}
    /**
     * A prefetch count that allows a few thousand messages per second, yet limits the memory that large messages take.
     */
    private static final int PREFETCH_COUNT = 32;
    /** The maximum body size of RabbitMQ 3.10. */
    private static final int MAX_BODY_BYTES = 128 * 1024 * 1024;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int ABORT_TIMEOUT_MILLIS = 2_000;

    private final BrokerAddress address;

    private final String sourceQueue;
    private final Duration timeout;
    private final RelayRoute route;
    private final ReconcilerThread thread;
    private final DeduplicatingLogger warnings;

    private QueueRelay(BrokerAddress address, RelayRoute route, Duration retryDelay, Duration timeout) {
        this.address = address;
        this.sourceQueue = route.source().name();
        this.timeout = timeout;
        this.route = route;
        this.warnings = new DeduplicatingLogger(
                QueueRelay.class,
                "messages can't be relayed from the virtual host "
                        + route.source().virtualHost());
        this.thread = new ReconcilerThread("relay " + sourceQueue, this::relay, () -> retryDelay);
    }

    static QueueRelay open(BrokerAddress address, RelayRoute route, Duration retryDelay, Duration timeout) {
        QueueRelay relay = new QueueRelay(address, route, retryDelay, timeout);
        relay.thread.start();
        return relay;
    }

    /** Stops the relay and waits for its thread to end. */
    @Override
    public void close() {
        thread.stop(timeout);
    }

    /**
     * Relays messages until the route closes or an error occurs. Always returns false, which tells the thread to wait
     * before it tries again.
     */
    private boolean relay() throws InterruptedException {
        if (!route.isOpen()) {
            return false;
        }
        Connection sourceConnection = null;
        Connection targetConnection = null;
        try {
            sourceConnection = connect(route.source().virtualHost());
            targetConnection = connect(route.targetHost());
            move(BrokerConnection.requireChannel(sourceConnection), BrokerConnection.requireChannel(targetConnection));
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            if (!thread.isStopped()) {
                warnings.warn(List.of(BrokerConnection.describe(e) + "; the messages stay in " + sourceQueue
                        + " in that virtual host, and AION retries"));
            }
        } finally {
            // Closing requeues the unacknowledged messages at the head of the queue, in order.
            abort(sourceConnection);
            abort(targetConnection);
            route.onRollback();
        }
        return false;
    }

    private void move(Channel from, Channel to) throws IOException, InterruptedException, TimeoutException {
        if (!mayMove(from, 0)) {
            return;
        }
        DeliveryBuffer buffer = new DeliveryBuffer();
        ConfirmedPublisher publisher = new ConfirmedPublisher(to);
        from.basicQos(PREFETCH_COUNT);
        // Deleting the queue cancels the consumer. The next attempt subscribes again if the queue exists.
        from.basicConsume(sourceQueue, false, (tag, delivery) -> buffer.add(delivery), tag -> from.abort());
        while (!thread.isStopped() && from.isOpen()) {
            List<Delivery> messages = buffer.nextBatch(POLL_INTERVAL);
            if (!mayMove(from, 1)) {
                return;
            }
            long lastTag = publish(messages, from, publisher);
            if (publisher.acknowledgeIfConfirmed(from, lastTag, timeout) != Outcome.CONFIRMED) {
                throw new IOException(
                        "the target queue in the virtual host " + route.targetHost() + " is full or missing");
            }
            if (lastTag > 0) {
                route.onCommit();
                // Clear the warning, so that the next failure is logged again.
                warnings.warn(List.of());
            }
        }
        if (!thread.isStopped()) {
            throw new IOException("the channel was closed: " + from.getCloseReason());
        }
    }

    /**
     * Returns whether the route is open, and no other consumer takes precedence.
     *
     * @param ownConsumers the number of this relay's own consumers: 0 before it subscribes, and 1 afterwards
     */
    private boolean mayMove(Channel from, int ownConsumers) throws IOException {
        return route.isOpen() && !(route.yieldsToConsumers() && from.consumerCount(sourceQueue) > ownConsumers);
    }

    /**
     * Publishes the messages, and returns the delivery tag of the last published one, or 0 if there is none. One
     * delivery may be a batch of several kanban. A batch has only one tag, so it is published or rejected as a whole.
     */
    private long publish(List<Delivery> messages, Channel from, ConfirmedPublisher publisher) throws IOException {
        long lastTag = 0;
        for (Delivery delivery : messages) {
            List<Delivery> kanban = ReadingBatch.unpack(delivery);
            List<OutgoingMessage> copies = kanban.stream()
                    .map(route::convert)
                    .flatMap(Optional::stream)
                    .toList();
            if (copies.size() == kanban.size()) {
                for (OutgoingMessage copy : copies) {
                    publisher.publish(copy.exchange(), copy.routingKey(), copy.properties(), copy.body());
                }
                lastTag = delivery.getEnvelope().getDeliveryTag();
            } else {
                // Reject without requeueing.
                from.basicReject(delivery.getEnvelope().getDeliveryTag(), false);
            }
        }
        return lastTag;
    }

    private Connection connect(String virtualHost) throws IOException, TimeoutException {
        ConnectionFactory factory = address.connections();
        factory.setVirtualHost(virtualHost);
        factory.setConnectionTimeout((int) timeout.toMillis());
        factory.setHandshakeTimeout((int) timeout.toMillis());
        factory.setChannelRpcTimeout((int) timeout.toMillis());
        factory.setMaxInboundMessageBodySize(MAX_BODY_BYTES);
        return factory.newConnection("aion service-broker relay");
    }

    private static void abort(@Nullable Connection connection) {
        if (connection != null) {
            connection.abort(ABORT_TIMEOUT_MILLIS);
        }
    }
}
