package io.aion.messaging.message;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts a kanban's {@link Trail} (its ID, origin and timing) to and from AMQP properties and headers. */
public final class TrailHeaders {

    /** Holds the comma-separated IDs of the input kanban from which this kanban was derived. */
    public static final String PARENT = "aion-parent";
    /** Holds the sender's instance number. */
    public static final String INSTANCE_NUMBER = "aion-number";

    /** Holds the time at which the kanban was first published, in epoch microseconds. */
    public static final String SENT = "aion-sent";
    /** Holds the time at which the sender's handler started, in epoch microseconds. */
    public static final String ENTERED = "aion-entered";
    /** Holds the time at which the sender's handler returned, in epoch microseconds. */
    public static final String LEFT = "aion-left";

    /** Holds the name of the other device that sent the kanban. The receiving device sets it. */
    public static final String FROM_DEVICE = "aion-from-device";

    public static final String TRACEPARENT = "traceparent";
    /** Holds the unknown protobuf fields of a gRPC message, so that the next gRPC receiver gets them. */
    public static final String UNKNOWN_FIELDS = "aion-unknown";

    /** Holds the name of the timer in a timer call. */
    public static final String TIMER = "aion-timer";
    /** Marks a message that only advances the simulated time of a dry run. */
    public static final String TICK = "aion-tick";

    /** The value of {@link #UNKNOWN_FIELDS} for a message without unknown fields. */
    public static final byte[] NO_UNKNOWN_FIELDS = {};

    private static final int TRANSIENT_MODE = 1;
    private static final int PERSISTENT_MODE = 2;
    /** The maximum length of an ID or name. A longer one from a third-party sender is ignored. */
    private static final int MAX_ID_LENGTH = 255;

    private TrailHeaders() {}

    /** Throws {@link KanbanRefused} if an id or name is too long for AMQP's properties. */
    public static void checkLengths(Trail trail) {
        checkLength("ID", trail.id());
        checkLength("flow ID", trail.flow());
        checkLength("service name", trail.service());
    }

    private static void checkLength(String subject, String text) {
        // A char takes at most three bytes in UTF-8, so a short text need not be encoded.
        if (text.length() > MAX_ID_LENGTH / 3 && text.getBytes(StandardCharsets.UTF_8).length > MAX_ID_LENGTH) {
            throw new KanbanRefused(
                    "the kanban's " + subject + " is longer than AMQP's limit of " + MAX_ID_LENGTH + " bytes");
        }
    }

    /** Returns the properties of a persistent message with this trail. */
    public static AMQP.BasicProperties toProperties(Trail trail, String contentType) {
        return toProperties(trail, contentType, NO_UNKNOWN_FIELDS);
    }

    /** Returns the properties of a persistent message, including {@link #UNKNOWN_FIELDS} unless that value is empty. */
    public static AMQP.BasicProperties toProperties(Trail trail, String contentType, byte[] unknownFields) {
        return toProperties(trail, contentType, unknownFields, PERSISTENT_MODE);
    }

    private static AMQP.BasicProperties toProperties(
            Trail trail, String contentType, byte[] unknownFields, int deliveryMode) {
        Map<String, Object> headers = new HashMap<>(8);
        if (!trail.parents().isEmpty()) {
            headers.put(PARENT, String.join(",", trail.parents()));
        }
        if (trail.number() != 0) {
            headers.put(INSTANCE_NUMBER, trail.number());
        }
        headers.put(SENT, trail.sent());
        if (trail.entered() != 0) {
            headers.put(ENTERED, trail.entered());
            headers.put(LEFT, trail.left());
        }
        if (!trail.traceparent().isEmpty()) {
            headers.put(TRACEPARENT, trail.traceparent());
        }
        if (unknownFields.length > 0) {
            headers.put(UNKNOWN_FIELDS, unknownFields);
        }
        return new AMQP.BasicProperties.Builder()
                .contentType(contentType)
                .deliveryMode(deliveryMode)
                .messageId(trail.id())
                .correlationId(trail.flow())
                .appId(trail.service().isEmpty() ? null : trail.service())
                .headers(headers)
                .build();
    }

    /** Returns the properties of a receipt or progress report. The send time is in epoch microseconds. */
    public static AMQP.BasicProperties toProperties(
            String service, int instanceNumber, long sentMicros, String contentType) {
        return new AMQP.BasicProperties.Builder()
                .contentType(contentType)
                .deliveryMode(PERSISTENT_MODE)
                .appId(service)
                .headers(Map.of(INSTANCE_NUMBER, instanceNumber, SENT, sentMicros))
                .build();
    }

    /** Returns the properties of a transient message with this trail. */
    public static AMQP.BasicProperties toTransientProperties(Trail trail, String contentType) {
        return toProperties(trail, contentType, NO_UNKNOWN_FIELDS, TRANSIENT_MODE);
    }

    /** Returns a header as a string, or an empty string if it is absent. */
    public static String stringValue(AMQP.BasicProperties properties, String header) {
        Map<String, Object> headers = properties.getHeaders();
        return headers == null ? "" : Objects.toString(headers.get(header), "");
    }

    /** Reads a message's trail. A message without an ID gets a new one, so equal bodies count as different kanban. */
    public static Trail read(AMQP.BasicProperties properties, Clock clock) {
        Map<String, Object> headers = properties.getHeaders();
        return read(
                properties.getMessageId(),
                properties.getCorrelationId(),
                properties.getAppId(),
                headers == null ? Map.of() : headers,
                clock);
    }

    /**
     * Reads a trail from separate properties, as the management API or Spring AMQP provides them.
     *
     * @param headers the values from AMQP or JSON. A numeric header that holds no number is read as 0
     */
    public static Trail read(
            @Nullable String messageId,
            @Nullable String correlationId,
            @Nullable String appId,
            Map<String, ? extends @Nullable Object> headers,
            Clock clock) {
        String id = validOrEmpty(messageId);
        if (id.isEmpty()) {
            id = KanbanId.newFlowId(clock);
        }
        String flow = validOrEmpty(correlationId);
        return new Trail(
                id,
                flow.isEmpty() ? id : flow,
                parseParents(headers.get(PARENT)),
                validOrEmpty(appId),
                (int) toLong(headers.get(INSTANCE_NUMBER)),
                toLong(headers.get(SENT)),
                toLong(headers.get(ENTERED)),
                toLong(headers.get(LEFT)),
                validOrEmpty(stringValue(headers.get(TRACEPARENT))));
    }

    /** Returns the message ID, or null if it is missing or too long. */
    public static @Nullable String messageId(AMQP.BasicProperties properties) {
        String id = validOrEmpty(properties.getMessageId());
        return id.isEmpty() ? null : id;
    }

    /** Returns the send time in epoch microseconds, or 0 if it is absent. */
    public static long sentMicros(AMQP.BasicProperties properties) {
        return properties.getHeaders() == null
                ? 0
                : toLong(properties.getHeaders().get(SENT));
    }

    /** Returns the value of {@link #UNKNOWN_FIELDS}, or an empty array if it is absent or not binary. */
    public static byte[] unknownFields(AMQP.BasicProperties properties) {
        Map<String, Object> headers = properties.getHeaders();
        return headers != null && headers.get(UNKNOWN_FIELDS) instanceof byte[] bytes ? bytes : NO_UNKNOWN_FIELDS;
    }

    /** Reads a header as a number or a numeric string. Returns 0 for anything else. */
    static long toLong(@Nullable Object value) {
        if (value instanceof Number number) {
            return number.longValue();
        }
        if (value == null) {
            return 0;
        }
        try {
            return Long.parseLong(value.toString());
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Splits a comma-separated list of IDs, and keeps at most {@link Trail#MAX_PARENTS}. */
    static List<String> parseParents(@Nullable Object value) {
        String text = stringValue(value);
        if (text.isEmpty()) {
            return List.of();
        }
        if (text.indexOf(',') < 0) {
            return List.of(text);
        }
        List<String> parents = new ArrayList<>();
        for (String parent : text.split(",", Trail.MAX_PARENTS + 1)) {
            if (parents.size() < Trail.MAX_PARENTS && !parent.isBlank()) {
                parents.add(parent.strip());
            }
        }
        return parents;
    }

    private static String stringValue(@Nullable Object value) {
        return value == null ? "" : value.toString();
    }

    /** Returns the text, or an empty string if the text is null or too long. */
    static String validOrEmpty(@Nullable String text) {
        return text == null || text.length() > MAX_ID_LENGTH ? "" : text;
    }
}
