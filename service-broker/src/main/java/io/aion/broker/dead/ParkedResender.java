package io.aion.broker.dead;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.rabbit.ConfirmedPublisher;
import io.aion.broker.rabbit.KanbanMover;
import io.aion.messaging.message.DeadHeaders;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * Republishes a parked kanban, which is a message that failed or had no route. A failed one returns to the queue that
 * it came from. An unrouted one is published with its original exchange and routing key.
 *
 * @param confirmTimeout the maximum wait for a publisher confirm
 * @param ownVirtualHost AION's virtual host
 */
record ParkedResender(ParkedConnections connections, Duration confirmTimeout, String ownVirtualHost) {

    /** Publishes the message, waits for the confirm and returns the destination. */
    String publish(ParkedQueue queue, GetResponse message) throws IOException, ResendException {
        AMQP.BasicProperties properties = message.getProps();
        Map<String, Object> headers = properties.getHeaders() == null ? Map.of() : properties.getHeaders();
        String exchange = "";
        String routingKey = DeadHeaders.read(headers).queue();
        if (queue.isUnrouted()) {
            exchange = message.getEnvelope().getExchange();
            routingKey = message.getEnvelope().getRoutingKey();
        } else if (routingKey.isEmpty()) {
            throw new ResendException(
                    "the kanban does not record its original queue; drop it, or send its content to a service"
                            + " with aionctl send");
        }
        String destination = exchange.isEmpty() ? routingKey : exchange + " " + routingKey;
        Map<String, Object> newHeaders = new HashMap<>(DeadHeaders.removeFrom(headers));
        // Mark the message with the time at which it was parked. A connector that writes to a machine uses this header
        // to tell an operator's resend from a duplicate: each resend has a new value, and a duplicate repeats the
        // value.
        newHeaders.put("aion-resent", headers.getOrDefault(DeadHeaders.TIME, 0L));
        newHeaders.remove(KanbanMover.DELIVERED_IN_HEADER);
        AMQP.BasicProperties newProperties = properties
                .builder()
                .headers(newHeaders)
                .userId(null) // RabbitMQ rejects another user's ID
                // Mode 2 is persistent.
                .deliveryMode(2)
                .build();
        Channel channel = connections.openChannel(queue.virtualHost());
        try {
            ConfirmedPublisher publisher = new ConfirmedPublisher(channel);
            publisher.publish(exchange, routingKey, newProperties, message.getBody());
            return switch (publisher.awaitConfirms(confirmTimeout)) {
                case CONFIRMED -> destination;
                case NACKED -> throw new ResendException(destination + " is full; try again when it has free space");
                case RETURNED ->
                    throw new ResendException(destination + " no longer exists"
                            + (queue.virtualHost().equals(ownVirtualHost)
                                    ? ": services.yml no longer has that service, instance or device"
                                    : ""));
            };
        } catch (TimeoutException e) {
            throw new ResendException(destination + " did not confirm within " + confirmTimeout.toSeconds()
                    + " s; the kanban stays in the dead-letter queue, but may also have been delivered. A second"
                    + " copy has the same id, so receivers can detect it");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for RabbitMQ to confirm the resent kanban", e);
        } catch (ShutdownSignalException e) {
            throw new ResendException(destination + " no longer exists: " + e.getMessage());
        } finally {
            channel.abort();
        }
    }
}
