package io.aion.messaging.message;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.impl.Frame;
import java.io.UnsupportedEncodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The headers that record why a kanban is in the dead-letter queue. The kanban can be resent by publishing it without
 * these headers to the queue that {@link #QUEUE} names. Its body is unchanged, unless RabbitMQ rejected the body as too
 * large and it was moved to a file.
 */
public final class DeadHeaders {

    /** The reason for the failure, for display. */
    public static final String REASON = "aion-dead-reason";
    /** A code for the kind of failure, which only some rules and connectors record. */
    public static final String CAUSE = "aion-dead-cause";
    /** The original queue, to which the kanban can be resent. */
    public static final String QUEUE = "aion-dead-queue";
    /** The microservice that failed. */
    public static final String SERVICE = "aion-dead-service";
    /** The number of the instance that failed. */
    public static final String NUMBER = "aion-dead-number";
    /** The time of the failure, in epoch microseconds. */
    public static final String TIME = "aion-dead-time";

    /** The maximum size of all headers. They share one AMQP frame of 128 KiB with the other properties. */
    private static final int MAX_HEADERS_BYTES = 124 * 1024;
    /** The maximum length of the reason, which leaves space for other headers. */
    private static final int MAX_REASON_LENGTH = 4_000;
    /**
     * The maximum size of a header value that counts as small. If all headers together exceed
     * {@link #MAX_HEADERS_BYTES}, only the first {@link #MAX_SMALL_HEADERS} small headers are kept.
     */
    private static final int MAX_SMALL_HEADER_BYTES = 255;

    private static final int MAX_SMALL_HEADERS = 50;

    private static final String ELLIPSIS = " ...";
    private static final String TRIMMED_NOTE = "; its headers were too large, so only the small ones were kept";

    private DeadHeaders() {}

    /**
     * Why, where and when a kanban failed.
     *
     * @param queue the queue from which the kanban came
     * @param number the instance number of the microservice that failed
     * @param at the time of the failure
     */
    public record FailureInfo(String reason, String queue, String service, int number, Instant at) {}

    /**
     * Returns the original properties with the dead-letter headers added, marked as persistent. Drops the user ID,
     * because RabbitMQ closes a channel that publishes under another user's name. Drops the expiration, because a dead
     * letter waits for an operator.
     */
    public static AMQP.BasicProperties toDeadLetterProperties(AMQP.BasicProperties properties, FailureInfo failure) {
        return properties
                .builder()
                .headers(addTo(properties.getHeaders(), failure))
                // Delivery mode 2 means persistent.
                .deliveryMode(2)
                .userId(null)
                .expiration(null)
                .build();
    }

    /** Returns the properties with the header {@link #CAUSE}, unless the cause is empty. */
    public static AMQP.BasicProperties withCause(AMQP.BasicProperties properties, String cause) {
        var headers = new LinkedHashMap<>(Objects.requireNonNullElse(properties.getHeaders(), Map.of()));
        headers.put(CAUSE, cause);
        return cause.isEmpty()
                ? properties
                : properties.builder().headers(headers).build();
    }

    /** Joins a reason and a note. If they are too long, it shortens the reason. */
    public static String joinReason(String reason, String note) {
        int maxLength = MAX_REASON_LENGTH - note.length();
        return (reason.length() <= maxLength ? reason : reason.substring(0, maxLength - ELLIPSIS.length()) + ELLIPSIS)
                + note;
    }

    /**
     * Adds the dead-letter headers. If the result would not fit in an AMQP frame, keeps only the small original
     * headers.
     */
    public static Map<String, Object> addTo(@Nullable Map<String, Object> headers, FailureInfo failure) {
        Map<String, Object> original = headers == null ? Map.of() : headers;
        Map<String, Object> result = merge(original, failure, "");
        return encodedSize(result) <= MAX_HEADERS_BYTES ? result : merge(smallHeaders(original), failure, TRIMMED_NOTE);
    }

    private static Map<String, Object> merge(Map<String, Object> headers, FailureInfo failure, String note) {
        Map<String, Object> result = new LinkedHashMap<>(headers);
        result.put(REASON, joinReason(failure.reason(), note));
        result.put(QUEUE, failure.queue());
        result.put(SERVICE, failure.service());
        result.put(NUMBER, failure.number());
        result.put(TIME, Micros.of(failure.at()));
        return result;
    }

    private static long encodedSize(Map<String, Object> headers) {
        try {
            return Frame.tableSize(headers);
        } catch (UnsupportedEncodingException e) {
            throw new IllegalStateException("every Java runtime has UTF-8", e);
        }
    }

    private static Map<String, Object> smallHeaders(Map<String, Object> headers) {
        Map<String, Object> result = new LinkedHashMap<>();
        headers.entrySet().stream()
                .filter(header -> isSmall(header.getValue()))
                .limit(MAX_SMALL_HEADERS)
                .forEach(header -> result.put(header.getKey(), header.getValue()));
        return result;
    }

    private static boolean isSmall(@Nullable Object value) {
        return value instanceof Number
                || value instanceof Boolean
                || (value != null
                        && !(value instanceof byte[])
                        && value.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_SMALL_HEADER_BYTES);
    }

    /**
     * Reads the dead-letter headers. For a message that RabbitMQ itself dead-lettered, reads the latest {@code x-death}
     * entry instead, which RabbitMQ lists first. An older entry may be misleading, because some queues use
     * dead-lettering only to forward messages.
     *
     * @param headers the headers of a message in the queue {@code dead} or {@code unrouted}, from AMQP or JSON
     */
    public static FailureInfo read(Map<String, ? extends @Nullable Object> headers) {
        String reason = stringValue(headers, REASON);
        String queue = stringValue(headers, QUEUE);
        if (reason.isEmpty() && !stringValue(headers, "x-first-death-reason").isEmpty()) {
            Map<?, ?> death = lastDeath(headers);
            reason = "RabbitMQ dead-lettered it: " + death.get("reason");
            queue = String.valueOf(death.get("queue"));
        }
        int number = (int) TrailHeaders.toLong(headers.get(NUMBER));
        return new FailureInfo(
                reason,
                queue,
                stringValue(headers, SERVICE),
                number,
                Micros.toInstant(TrailHeaders.toLong(headers.get(TIME))));
    }

    /** Returns the headers without the dead-letter headers and without any {@code x-} header. */
    public static Map<String, Object> removeFrom(Map<String, Object> headers) {
        Map<String, Object> result = new LinkedHashMap<>(headers);
        result.keySet().removeIf(name -> name.startsWith("aion-dead-") || name.startsWith("x-"));
        return result;
    }

    /** Returns the latest {@code x-death} entry. Falls back to the {@code x-first-death-*} headers if there is none. */
    private static Map<?, ?> lastDeath(Map<String, ? extends @Nullable Object> headers) {
        return headers.get("x-death") instanceof List<?> deaths
                        && !deaths.isEmpty()
                        && deaths.get(0) instanceof Map<?, ?> last
                ? last
                : Map.of(
                        "reason", stringValue(headers, "x-first-death-reason"),
                        "queue", stringValue(headers, "x-first-death-queue"));
    }

    private static String stringValue(Map<String, ? extends @Nullable Object> headers, String name) {
        Object value = headers.get(name);
        return value == null ? "" : value.toString();
    }
}
