package io.aion.messaging.message;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Delivery;
import io.aion.kanban.BadKanban;
import io.aion.kanban.KanbanCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/**
 * Unpacks a message that carries up to 64 kanban with readings from machines. The body is a gzipped {@link LogBatch}.
 *
 * <p>The IDs in a batch differ only in the leading timestamp and in the last two hexadecimal digits, which number the
 * kanban from 0. A receiver that remembers IDs to detect duplicates therefore needs only one entry per batch.
 */
public final class ReadingBatch {
    /** The consumer tag that tells the service broker that a consumer can unpack batches. */
    public static final String CONSUMER_TAG = "aion-batches";

    private static final String CONTENT_TYPE = LogBatch.CONTENT_TYPE + "+gzip";
    private static final int MAX_UNPACKED_BYTES = 1 << 20;

    private ReadingBatch() {}

    /** Returns whether a message from a queue is a batch. */
    public static boolean isBatch(AMQP.BasicProperties properties) {
        return CONTENT_TYPE.equals(properties.getContentType());
    }

    /**
     * Returns the kanban of a batch as single messages. Each has the batch's envelope, and inherits the batch's headers
     * that it does not set itself. Returns any other message, or a damaged batch, unchanged.
     */
    public static List<Delivery> unpack(Delivery message) {
        if (!isBatch(message.getProperties())) {
            return List.of(message);
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(message.getBody()))) {
            byte[] lines = in.readNBytes(MAX_UNPACKED_BYTES);
            // If bytes remain, the batch exceeds the size limit and counts as damaged.
            return in.read() >= 0
                    ? List.of(message)
                    : LogBatch.index(message.getProperties(), lines).stream()
                            .map(entry -> toSingleMessage(message, entry, lines))
                            .toList();
        } catch (IOException | BadKanban e) {
            return List.of(message);
        }
    }

    /** Returns the number of kanban in these messages. */
    public static int countKanban(List<Delivery> messages) {
        return messages.stream().mapToInt(message -> unpack(message).size()).sum();
    }

    private static Delivery toSingleMessage(Delivery batch, LogBatch.IndexEntry entry, byte[] lines) {
        AMQP.BasicProperties properties = TrailHeaders.toProperties(entry.trail(), KanbanCodec.JSON_CONTENT_TYPE);
        Map<String, Object> headers = new HashMap<>(properties.getHeaders());
        if (batch.getProperties().getHeaders() != null) {
            batch.getProperties().getHeaders().forEach(headers::putIfAbsent);
        }
        return new Delivery(
                batch.getEnvelope(),
                properties.builder().headers(headers).build(),
                Arrays.copyOfRange(lines, entry.bodyStart(), entry.bodyEnd()));
    }
}
