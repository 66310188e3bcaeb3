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
    public static final String NUMBER = "aion-number";

    /** Holds the time at which the kanban was first published, in epoch microseconds. */
    public static final String SENT = "aion-sent";
    /** Holds the time at which the sender's handler started, in epoch microseconds. */
    public static final String ENTERED = "aion-entered";
    /** Holds the time at which the sender's handler returned, in epoch microseconds. */
    public static final String LEFT = "aion-left";

    public static final String TRACEPARENT = "traceparent";
    /** Holds the unknown protobuf fields of a gRPC message, so that the next gRPC receiver gets them. */
    public static final String UNKNOWN = "aion-unknown";

    /** Holds the name of the timer in a timer call. */
    public static final String TIMER = "aion-timer";
    /** Marks a message that only advances the simulated time of a dry run. */
    public static final String TICK = "aion-tick";

    /** The value of {@link #UNKNOWN} for a message without unknown fields. */
    public static final byte[] NOTHING = {};

    private static final int TRANSIENT = 1;
    private static final int PERSISTENT = 2;
    /** The maximum length of an ID or name. A longer one from a third-party sender is ignored. */
    private static final int MAX_TEXT = 255;

    private TrailHeaders() {}

    /** Throws {@link KanbanRefused} if an id or name is too long for AMQP's properties. */
    public static void check(Trail trail) {
        checkText("id", trail.id());
        checkText("flow", trail.flow());
        checkText("service", trail.service());
    }

    private static void checkText(String what, String text) {
        // A char takes at most three bytes in UTF-8, so a short text need not be encoded.
        if (text.length() > MAX_TEXT / 3 && text.getBytes(StandardCharsets.UTF_8).length > MAX_TEXT) {
            throw new KanbanRefused(
                    "the " + what + " of the kanban has more than " + MAX_TEXT + " bytes, AMQP's limit");
        }
    }

    /** Returns the properties of a persistent message with this trail. */
    public static AMQP.BasicProperties write(Trail trail, String contentType) {
        return write(trail, contentType, NOTHING);
    }

    /** Returns the properties of a persistent message, including {@link #UNKNOWN} unless that value is empty. */
    public static AMQP.BasicProperties write(Trail trail, String contentType, byte[] unknown) {
        return write(trail, contentType, unknown, PERSISTENT);
    }

    private static AMQP.BasicProperties write(Trail trail, String contentType, byte[] unknown, int deliveryMode) {
        Map<String, Object> headers = new HashMap<>(8);
        if (!trail.parents().isEmpty()) {
            headers.put(PARENT, String.join(",", trail.parents()));
        }
        if (trail.number() != 0) {
            headers.put(NUMBER, trail.number());
        }
        headers.put(SENT, trail.sent());
        if (trail.entered() != 0) {
            headers.put(ENTERED, trail.entered());
            headers.put(LEFT, trail.left());
        }
        if (!trail.traceparent().isEmpty()) {
            headers.put(TRACEPARENT, trail.traceparent());
        }
        if (unknown.length > 0) {
            headers.put(UNKNOWN, unknown);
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
    public static AMQP.BasicProperties write(String service, int number, long sent, String contentType) {
        return new AMQP.BasicProperties.Builder()
                .contentType(contentType)
                .deliveryMode(PERSISTENT)
                .appId(service)
                .headers(Map.of(NUMBER, number, SENT, sent))
                .build();
    }

    /** Returns the properties of a transient message with this trail. */
    public static AMQP.BasicProperties writeTransient(Trail trail, String contentType) {
        return write(trail, contentType, NOTHING, TRANSIENT);
    }

    /** Returns a header as a string, or an empty string if it is absent. */
    public static String text(AMQP.BasicProperties properties, String header) {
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
     * @param headers the values from AMQP or JSON; a value of the wrong type counts as absent
     */
    public static Trail read(
            @Nullable String messageId,
            @Nullable String correlationId,
            @Nullable String appId,
            Map<String, ? extends @Nullable Object> headers,
            Clock clock) {
        String id = validOrEmpty(messageId);
        if (id.isEmpty()) {
            id = KanbanId.first(clock);
        }
        String flow = validOrEmpty(correlationId);
        return new Trail(
                id,
                flow.isEmpty() ? id : flow,
                parents(headers.get(PARENT)),
                validOrEmpty(appId),
                (int) number(headers.get(NUMBER)),
                number(headers.get(SENT)),
                number(headers.get(ENTERED)),
                number(headers.get(LEFT)),
                validOrEmpty(text(headers.get(TRACEPARENT))));
    }

    /** Returns the message ID, or null if it is missing or too long. */
    public static @Nullable String id(AMQP.BasicProperties properties) {
        String id = validOrEmpty(properties.getMessageId());
        return id.isEmpty() ? null : id;
    }

    /** Returns the send time in epoch microseconds, or 0 if it is absent. */
    public static long sent(AMQP.BasicProperties properties) {
        return properties.getHeaders() == null
                ? 0
                : number(properties.getHeaders().get(SENT));
    }

    /** Returns the value of {@link #UNKNOWN}, or an empty array if it is absent or not binary. */
    public static byte[] unknown(AMQP.BasicProperties properties) {
        Map<String, Object> headers = properties.getHeaders();
        return headers != null && headers.get(UNKNOWN) instanceof byte[] bytes ? bytes : NOTHING;
    }

    /** Reads a header as a number or a numeric string. Returns 0 for anything else. */
    static long number(@Nullable Object value) {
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
    static List<String> parents(@Nullable Object value) {
        String text = text(value);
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

    private static String text(@Nullable Object value) {
        return value == null ? "" : value.toString();
    }

    /** Returns the text, or an empty string if the text is null or too long. */
    static String validOrEmpty(@Nullable String text) {
        return text == null || text.length() > MAX_TEXT ? "" : text;
    }
}
