package io.aion.send.protocol;

import com.rabbitmq.client.AMQP;
import io.aion.messaging.message.RoutingHeaders;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts AMQP message properties to and from the map in a {@link Frame.KanbanMessage}. */
public final class MessagePropertiesCodec {

    private static final String CONTENT_TYPE = "contentType";
    private static final String CONTENT_ENCODING = "contentEncoding";
    private static final String PRIORITY = "priority";
    private static final String CORRELATION_ID = "correlationId";
    private static final String REPLY_TO = "replyTo";
    private static final String MESSAGE_ID = "messageId";
    private static final String TIMESTAMP = "timestamp";
    private static final String TYPE = "type";
    private static final String APP_ID = "appId";
    private static final String HEADERS = "headers";

    /** The entry with the number of receivers that services.yml gives the kanban. Release 0.2.0 does not send it. */
    public static final String RECEIVERS = "receivers";

    private static final String COPY = "copy";
    private static final int PERSISTENT_DELIVERY_MODE = 2;
    /** The prefixes of the headers in which the local RabbitMQ records delivery history. */
    private static final List<String> HISTORY_HEADER_PREFIXES =
            List.of("x-death", "x-first-death-", "x-last-death-", "x-delivery-count", "x-acquired-count");

    private MessagePropertiesCodec() {}

    /**
     * Packs the properties that are meaningful on another device. Omits the user ID, the expiration, and the headers
     * for delivery history and routing.
     */
    public static Map<String, @Nullable Object> pack(AMQP.BasicProperties properties) {
        Map<String, @Nullable Object> packed = new LinkedHashMap<>();
        packed.put(CONTENT_TYPE, properties.getContentType());
        packed.put(CONTENT_ENCODING, properties.getContentEncoding());
        packed.put(PRIORITY, properties.getPriority());
        packed.put(CORRELATION_ID, properties.getCorrelationId());
        packed.put(REPLY_TO, properties.getReplyTo());
        packed.put(MESSAGE_ID, properties.getMessageId());
        packed.put(TIMESTAMP, properties.getTimestamp());
        packed.put(TYPE, properties.getType());
        packed.put(APP_ID, properties.getAppId());
        packed.values().removeIf(Objects::isNull);
        if (properties.getHeaders() != null) {
            Map<String, @Nullable Object> headers = new LinkedHashMap<>(properties.getHeaders());
            RoutingHeaders.removeFrom(headers);
            headers.keySet().removeIf(name -> HISTORY_HEADER_PREFIXES.stream().anyMatch(name::startsWith));
            packed.put(HEADERS, headers);
        }
        return packed;
    }

    /** Marks a message as one of several copies that go to the same microservice on different devices. */
    public static void markAsCopy(Map<String, @Nullable Object> packed) {
        packed.put(COPY, true);
    }

    /** Returns whether {@link #markAsCopy} was applied. */
    public static boolean isCopy(Map<String, @Nullable Object> packed) {
        return Boolean.TRUE.equals(packed.get(COPY));
    }

    /** Builds the properties of a persistent message. Skips values that are missing or have the wrong type. */
    public static AMQP.BasicProperties unpack(Map<String, @Nullable Object> packed) {
        Map<String, Object> headers = new LinkedHashMap<>();
        if (packed.get(HEADERS) instanceof Map<?, ?> packedHeaders) {
            packedHeaders.forEach((name, value) -> headers.put(String.valueOf(name), value));
        }
        // Another device must not choose the queues that its kanban reach here.
        RoutingHeaders.removeFrom(headers);
        return new AMQP.BasicProperties.Builder()
                .contentType(stringOrNull(packed, CONTENT_TYPE))
                .contentEncoding(stringOrNull(packed, CONTENT_ENCODING))
                .priority(packed.get(PRIORITY) instanceof Integer priority ? priority : null)
                .correlationId(stringOrNull(packed, CORRELATION_ID))
                .replyTo(stringOrNull(packed, REPLY_TO))
                .messageId(stringOrNull(packed, MESSAGE_ID))
                .timestamp(packed.get(TIMESTAMP) instanceof Date date ? date : null)
                .type(stringOrNull(packed, TYPE))
                .appId(stringOrNull(packed, APP_ID))
                .headers(headers)
                .deliveryMode(PERSISTENT_DELIVERY_MODE)
                .build();
    }

    private static @Nullable String stringOrNull(Map<String, @Nullable Object> packed, String name) {
        return packed.get(name) instanceof String text ? text : null;
    }
}
