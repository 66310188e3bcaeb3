package io.aion.broker.dead;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records in the kanban log (the message history) that an operator has resent or dropped a dead letter, also called a
 * parked kanban. Not thread-safe.
 */
final class ManualActionLog {

    private static final Logger log = LoggerFactory.getLogger(ManualActionLog.class);

    private final ParkedConnections connections;
    private final String virtualHost;
    private final Clock clock;
    private @Nullable Channel channel;
    private volatile boolean isBlocked;

    /** The connections must be its own, because RabbitMQ in an alarm blocks each connection that publishes. */
    ManualActionLog(ParkedConnections connections, String virtualHost, Clock clock) {
        this.connections = connections;
        this.virtualHost = virtualHost;
        this.clock = clock;
    }

    /**
     * Records an action on a best-effort basis, without waiting for a confirm, because the action has already happened.
     * Records nothing while RabbitMQ blocks senders, because dropping dead letters may be what ends that state.
     *
     * @param properties the properties of the kanban; nothing is recorded if it has no ID
     * @param time the time of the action. Take it before resending, so that the history shows the action before the
     *     kanban's next delivery
     */
    void write(String action, AMQP.BasicProperties properties, Instant time) {
        try {
            if (channel == null || !channel.isOpen()) {
                isBlocked = false;
                channel = connections.openChannel(virtualHost);
                channel.getConnection().addBlockedListener(_ -> isBlocked = true, () -> isBlocked = false);
            }
            if (!isBlocked) {
                publish(channel, action, properties, time, clock);
            }
        } catch (IOException | ShutdownSignalException e) {
            KanbanLogLine.withIds(log.atWarn(), properties)
                    .log(
                            "could not record a manual action in the trace of kanban {} (action '{}'): {}",
                            properties.getMessageId(),
                            action,
                            e.toString());
        }
    }

    void close() {
        connections.retain(List.of());
    }

    /** Records an action using the given channel. */
    static void publish(Channel channel, String action, AMQP.BasicProperties properties, Instant time, Clock clock)
            throws IOException {
        if (properties.getMessageId() == null) {
            return;
        }
        Trail parkedTrail = TrailHeaders.read(properties, clock);
        DeadHeaders.FailureInfo failure =
                DeadHeaders.read(properties.getHeaders() == null ? Map.of() : properties.getHeaders());
        Names.Instance instance = failure.service().isEmpty()
                ? Names.instanceOf(failure.queue())
                : new Names.Instance(failure.service(), failure.number());
        // The entry is a child of the parked kanban. It has no instance number, handler times or trace context.
        Trail trail = new Trail(
                KanbanId.newFlowId(clock),
                parkedTrail.flow(),
                List.of(parkedTrail.id()),
                ManualAction.SERVICE,
                0,
                Micros.of(time),
                0,
                0,
                "");
        channel.basicPublish(
                "",
                Names.LOG_STREAM,
                TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                KanbanCodec.toJson(new ManualAction(action, instance).toKanban()));
    }
}
