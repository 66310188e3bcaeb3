package io.aion.log;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A log entry that records that an operator has purged a microservice's queues. Without it, the live status would count
 * the purged kanban as lost. The notice has the routing key of a progress report, so that readers other than the live
 * status skip it.
 */
public final class PurgeNotice {

    private static final String TYPE = "aion-emptied";

    private PurgeNotice() {}

    /**
     * Publishes the notice directly to the log. The header {@code CC} names the log stream, so RabbitMQ delivers the
     * notice there, whatever the routing key.
     */
    public static void publish(Channel channel, String service, Clock clock) throws IOException {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .type(TYPE)
                .appId(service)
                // Mode 2 is persistent.
                .deliveryMode(2)
                .headers(Map.of("CC", List.of(Names.LOG_STREAM), TrailHeaders.SENT, Micros.now(clock)))
                .build();
        channel.basicPublish("", Names.progressKey(0), properties, new byte[0]);
    }

    /** Returns the name of the purged microservice, or empty if the entry is not such a notice. */
    public static Optional<String> read(LogEntry entry) {
        return Names.isProgressKey(entry.routingKey())
                        && TYPE.equals(entry.properties().getType())
                ? Optional.ofNullable(entry.properties().getAppId())
                : Optional.empty();
    }
}
