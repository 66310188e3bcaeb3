package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.Return;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.named.QueueId;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.ReadingBatch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Moves messages from a queue to any virtual host, in order. It acknowledges a message only after RabbitMQ has confirmed the copy. */
final class QueueRelay implements AutoCloseable {

    /** The source and the target of a relay, and the conversion between them. */
    interface Route {

        QueueId source();

        String targetHost();

        /** Returns the message to publish, or empty to reject the delivery. */
        Optional<Outgoing> convert(Delivery delivery);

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

    record Outgoing(String exchange, String key, AMQP.BasicProperties properties, byte[] body) {}
    /** Allows a few thousand messages per second, and limits the memory that large messages take. */
    private static final int PREFETCH = 32;
    /** The maximum body size of RabbitMQ 3.10. */
    private static final int MAX_BODY = 128 * 1024 * 1024;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int ABORT_MILLIS = 2_000;

    private final BrokerAddress address;

    private final String queue;
    private final Duration timeout;
    private final Route route;
    private final ReconcilerThread thread;
    private final DeduplicatingLogger warnings;

    private QueueRelay(BrokerAddress address, Route route, Duration retry, Duration timeout) {
        this.address = address;
        this.queue = route.source().name();
        this.timeout = timeout;
        this.route = route;
        this.warnings = new DeduplicatingLogger(
                QueueRelay.class,
                "messages can't be relayed from the virtual host "
                        + route.source().virtualHost());
        this.thread = new ReconcilerThread("relay " + queue, this::relay, () -> retry);
    }

    static QueueRelay open(BrokerAddress address, Route route, Duration retry, Duration timeout) {
        QueueRelay relay = new QueueRelay(address, route, retry, timeout);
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
        Connection from = null;
        Connection to = null;
        try {
            from = connect(route.source().virtualHost());
            to = connect(route.targetHost());
            move(channel(from), channel(to));
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            if (!thread.stopped()) {
                warnings.warn(
                        List.of(BrokerConnection.describe(e) + "; they wait in " + queue + " there, trying again"));
            }
        } finally {
            // Closing requeues the unacknowledged messages at the head of the queue, in order.
            abort(from);
            abort(to);
            route.onRollback();
        }
        return false;
    }

    private void move(Channel from, Channel to) throws IOException, InterruptedException, TimeoutException {
        if (!mayMove(from, 0)) {
            return;
        }
        DeliveryBuffer buffer = new DeliveryBuffer();
        AtomicReference<@Nullable Return> returned = new AtomicReference<>();
        to.confirmSelect();
        to.addReturnListener(returned::set);
        from.basicQos(PREFETCH);
        // Deleting the queue cancels the consumer. The next attempt subscribes again if the queue exists.
        from.basicConsume(queue, false, (tag, delivery) -> buffer.add(delivery), tag -> from.abort());
        while (!thread.stopped() && from.isOpen()) {
            List<Delivery> messages = buffer.next(POLL_INTERVAL);
            if (!mayMove(from, 1)) {
                return;
            }
            long lastTag = publish(messages, from, to);
            if (!to.waitForConfirms(timeout.toMillis()) || returned.get() != null) {
                throw new IOException("their target in the virtual host " + route.targetHost() + " is full or missing");
            }
            if (lastTag > 0) {
                from.basicAck(lastTag, true);
                route.onCommit();
                // Clear the warning, so that the next failure is logged again.
                warnings.warn(List.of());
            }
        }
        if (!thread.stopped()) {
            throw new IOException("the channel has ended: " + from.getCloseReason());
        }
    }

    /**
     * Returns whether the route is open, and no other consumer takes precedence.
     *
     * @param ownConsumers 1 once this relay has subscribed, and 0 before
     */
    private boolean mayMove(Channel from, int ownConsumers) throws IOException {
        return route.isOpen() && !(route.yieldsToConsumers() && from.consumerCount(queue) > ownConsumers);
    }

    /**
     * Publishes the messages, and returns the delivery tag of the last published one, or 0 if there is none. One
     * delivery may be a batch of several kanban. A batch has only one tag, so it is published or rejected as a whole.
     */
    private long publish(List<Delivery> messages, Channel from, Channel to) throws IOException {
        long lastTag = 0;
        for (Delivery delivery : messages) {
            List<Delivery> kanban = ReadingBatch.unpack(delivery);
            List<Outgoing> copies = kanban.stream()
                    .map(route::convert)
                    .flatMap(Optional::stream)
                    .toList();
            if (copies.size() == kanban.size()) {
                for (Outgoing copy : copies) {
                    // Publish as mandatory, so that RabbitMQ returns a message that reaches no queue.
                    to.basicPublish(copy.exchange(), copy.key(), true, copy.properties(), copy.body());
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
        factory.setMaxInboundMessageBodySize(MAX_BODY);
        return factory.newConnection("aion service-broker relay");
    }

    private static Channel channel(Connection connection) throws IOException {
        Channel channel = connection.createChannel();
        if (channel == null) {
            throw new IOException("RabbitMQ allows no more channels on this connection");
        }
        return channel;
    }

    private static void abort(@Nullable Connection connection) {
        if (connection != null) {
            connection.abort(ABORT_MILLIS);
        }
    }
}
