package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.MessageProperties;
import io.aion.broker.named.QueueId;
import io.aion.broker.rabbit.QueueRelay.OutgoingMessage;
import io.aion.kanban.BadKanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.TrailHeaders;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Relays an instance's kanban to the input queue that its microservice names in {@code env}. Only the metadata is sent,
 * because a program that reads such a queue expects plain JSON.
 *
 * @param source the queue to which AION routes the instance's kanban
 * @param targetHost the virtual host of the named queue
 * @param targetQueue the named queue
 * @param mayRelay tests whether kanban may be relayed now
 */
record MetadataRoute(QueueId source, String targetHost, String targetQueue, BooleanSupplier mayRelay)
        implements QueueRelay.RelayRoute {

    private static final Logger log = LoggerFactory.getLogger(MetadataRoute.class);

    @Override
    public Optional<OutgoingMessage> convert(Delivery delivery) {
        AMQP.BasicProperties original = delivery.getProperties();
        String traceparent = TrailHeaders.stringValue(original, TrailHeaders.TRACEPARENT);
        AMQP.BasicProperties properties = MessageProperties.MINIMAL_PERSISTENT_BASIC
                .builder()
                .contentType(KanbanCodec.JSON_CONTENT_TYPE)
                .messageId(original.getMessageId())
                .correlationId(original.getCorrelationId())
                .headers(traceparent.isEmpty() ? Map.of() : Map.of(TrailHeaders.TRACEPARENT, traceparent))
                .build();
        try {
            // Decode with exact numbers, so that decimals pass unchanged.
            var kanban = KanbanCodec.decode(original.getContentType(), delivery.getBody(), KanbanLimits.GRPC, true)
                    .kanban();
            return Optional.of(new OutgoingMessage(
                    "", targetQueue, properties, JsonMapper.shared().writeValueAsBytes(kanban.metadata())));
        } catch (BadKanban | JacksonException e) {
            KanbanLogLine.withIds(log.atWarn(), original)
                    .log(
                            "kanban {} of {} is moved to the dead-letter queue: {}",
                            original.getMessageId(),
                            source.name(),
                            e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public boolean isOpen() {
        return mayRelay.getAsBoolean();
    }

    @Override
    public boolean yieldsToConsumers() {
        return true;
    }
}
