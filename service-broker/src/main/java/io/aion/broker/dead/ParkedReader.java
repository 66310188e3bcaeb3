package io.aion.broker.dead;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.GetResponse;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.TrailHeaders;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import io.aion.topology.OutputRoutingKey;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts a message that failed (the queue {@code dead}) or had no route ({@code unrouted}) to a {@link ParkedKanban}, the
 * form that the API shows. If the body can't be decoded, its beginning is shown as text.
 */
record ParkedReader(UnaryOperator<String> masker, Supplier<ServicesFile> services, Clock clock) {

    private static final int MAX_TEXT_BYTES = 4_000;

    ParkedKanban decode(HeldQueue.Letter letter) {
        GetResponse message = letter.read();
        ParkedQueue queue = letter.queue().source;
        AMQP.BasicProperties properties = message.getProps();
        Map<String, Object> headers = properties.getHeaders() == null ? Map.of() : properties.getHeaders();
        DeadHeaders.FailureInfo failure = DeadHeaders.read(headers);
        Envelope envelope = message.getEnvelope();
        boolean isUnrouted = queue.isUnrouted();
        byte[] body = message.getBody();
        @Nullable Kanban kanban = null;
        String decodeError = "";
        try {
            kanban = KanbanCodec.decode(properties.getContentType(), body, KanbanLimits.GRPC)
                    .kanban();
        } catch (BadKanban e) {
            decodeError = String.valueOf(e.getMessage());
        }
        String reason = isUnrouted ? unroutedReason(envelope, services.get()) : failure.reason();
        return new ParkedKanban(
                letter.id(),
                queue.virtualHost(),
                queue.name(),
                masker.apply(reason.isEmpty() ? decodeError : reason),
                TrailHeaders.stringValue(properties, DeadHeaders.CAUSE),
                isUnrouted ? envelope.getExchange() + " " + envelope.getRoutingKey() : failure.queue(),
                failure.service(),
                failure.number(),
                // The epoch stands for a missing time header.
                failure.at().equals(Instant.EPOCH) ? null : failure.at(),
                body.length,
                TrailHeaders.read(properties, clock),
                kanban,
                kanban == null
                        ? new String(body, 0, Math.min(MAX_TEXT_BYTES, body.length), StandardCharsets.UTF_8)
                        : "");
    }

    /**
     * Explains why a message had no route. An "after" exchange takes a microservice's output, and a "before" exchange
     * its input. The instance number 0 stands for a routing key that can't be parsed.
     */
    private static String unroutedReason(Envelope envelope, ServicesFile services) {
        String route = envelope.getRoutingKey() + " of " + envelope.getExchange();
        OutputRoutingKey key = OutputRoutingKey.parse(envelope.getRoutingKey()).orElse(new OutputRoutingKey("", 0, ""));
        if (key.number() == 0 && envelope.getExchange().startsWith(Names.AFTER_PREFIX)) {
            return "the routing key '" + envelope.getRoutingKey() + "' of " + envelope.getExchange()
                    + " must be <connectionKey>.<MS_NUMBER>, such as default.1";
        }
        if (envelope.getRoutingKey().isEmpty() && envelope.getExchange().startsWith(Names.BEFORE_PREFIX)) {
            return "the routing key for " + envelope.getExchange()
                    + " is empty, but must be the number of an instance, such as 1";
        }
        String device = key.device();
        String knownKeys = services.microservices().values().stream()
                .filter(service -> Names.afterExchange(service.name()).equals(envelope.getExchange())
                        && !service.nextService().isEmpty())
                .map(service -> ". The keys under nextService of " + service.name() + " are now: "
                        + String.join(", ", service.nextService().keySet()))
                .findFirst()
                .orElse("");
        return device.isEmpty()
                ? "no next service for " + route + knownKeys
                : "nextDeviceName '" + device + "' is not another device in services.yml: " + route;
    }
}
