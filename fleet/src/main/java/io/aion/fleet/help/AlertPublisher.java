package io.aion.fleet.help;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.log.DirectCopy;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.TrailHeaders;
import io.aion.spring.ManagementQueues;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Publishes an alert notification directly to RabbitMQ, because any other service of AION may be the one that failed.
 * Notifications are rare, so each opens its own connection.
 */
public record AlertPublisher(BrokerAddress address, ManagementQueues management, Clock clock)
        implements AlertNotifications.KanbanSender {

    private static final int TIMEOUT_MS = 10_000;

    @Override
    public void send(String service, Kanban kanban) throws IOException {
        try {
            Connection connection = address.factory().newConnection("call for help");
            try {
                publish(connection.createChannel(), service, KanbanCodec.toJson(kanban));
            } finally {
                connection.abort(TIMEOUT_MS);
            }
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            throw new IOException("RabbitMQ did not accept the alert: " + BrokerConnection.describe(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("AION ends", e);
        }
    }

    private void publish(Channel channel, String service, byte[] body)
            throws IOException, InterruptedException, TimeoutException {
        // Address the input queue of the microservice's first instance.
        PublishTarget target = PublishTarget.forInstance(service, 1);
        // A new exchange briefly has no binding. RabbitMQ would confirm the kanban, but move it to the queue for
        // unrouted kanban.
        if (!mayBeBound(target)) {
            throw new IOException("the microservice's queue is not bound to its exchange yet");
        }
        String id = KanbanId.newFlowId(clock);
        // The kanban starts a new flow, so its ID is also the flow's ID, and it has no parents.
        Function<String, AMQP.BasicProperties> propertiesForSender = sender -> TrailHeaders.toProperties(
                new Trail(id, id, List.of(), sender, 0, Micros.now(clock), 0, 0, ""), KanbanCodec.JSON_CONTENT_TYPE);
        channel.confirmSelect();
        channel.basicPublish(target.exchange(), target.routingKey(), propertiesForSender.apply(""), body);
        channel.waitForConfirmsOrDie(TIMEOUT_MS);
        // Also send a copy to the message history, without waiting for a confirm.
        channel.basicPublish(
                "",
                Names.LOG_STREAM,
                DirectCopy.withTarget(propertiesForSender.apply(ManualAction.SERVICE), target.exchange()),
                body);
    }

    /**
     * Returns whether the target has a binding. Assumes so if RabbitMQ's management API is down, because publishing may
     * still work.
     */
    private boolean mayBeBound(PublishTarget target) {
        try {
            return management.isBound(target);
        } catch (IOException _) {
            return true;
        }
    }
}
