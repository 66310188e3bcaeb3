package io.aion.messaging.message;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.LongString;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the headers of a {@link LogBatch} or a {@link Receipt} say of its kanban, so that AION need not open it: a row of numbers for each.
 * Such a message names no files, and has the id, flow and parent of its last kanban. Rows count from 0, and times
 * are microseconds since the epoch.
 */
public final class BatchSummary {

    private static final String ROWS = "aion-summary";
    private static final String KEY = "aion-key";

    /** Fewer kanban cost little to read. */
    private static final int FEWEST = 32;

    /** All headers must fit into one frame of AMQP. */
    private static final int MOST = 256;

    private static final int COLUMNS = 6;
    private static final int ROW_BYTES = COLUMNS * Long.BYTES;

    private final long[] cells;
    private final String routingKey;
    private final long messageSent;

    private BatchSummary(byte[] rows, AMQP.BasicProperties properties) {
        cells = new long[rows.length / Long.BYTES];
        ByteBuffer.wrap(rows).asLongBuffer().get(cells);
        routingKey = TrailHeaders.text(properties, KEY);
        messageSent = TrailHeaders.sent(properties);
    }

    /**
     * Adds the summary to the properties of a plain message. Empty unless there are 32 to 256 kanban whose flows are UUIDv7, and either none
     * has a parent or each has its own.
     *
     * @param routingKey of all of them; empty for a receipt
     */
    static Optional<AMQP.BasicProperties> add(AMQP.BasicProperties plain, String routingKey, List<Trail> trails) {
        if (trails.size() < FEWEST || trails.size() > MOST) {
            return Optional.empty();
        }
        Trail last = trails.getLast();
        int parents = Math.min(1, last.parents().size());
        ByteBuffer rows = ByteBuffer.allocate(trails.size() * ROW_BYTES);
        List<String> before = List.of();
        for (Trail trail : trails) {
            OptionalLong began = KanbanId.time(trail.flow());
            if (began.isEmpty()
                    || trail.parents().size() != parents
                    || (parents > 0 && trail.parents().equals(before))) {
                return Optional.empty();
            }
            before = trail.parents();
            rows.putLong(hash(trail.id()))
                    .putLong(parents == 0 ? 0 : hash(trail.parents().getFirst()));
            rows.putLong(began.getAsLong())
                    .putLong(trail.sent())
                    .putLong(trail.entered())
                    .putLong(trail.left());
        }
        Map<String, Object> headers = new HashMap<>(plain.getHeaders());
        headers.put(ROWS, rows.array());
        headers.put(KEY, routingKey);
        last.parents().forEach(parent -> headers.put(TrailHeaders.PARENT, parent));
        return Optional.of(plain.builder()
                .messageId(last.id())
                .correlationId(last.flow())
                .headers(headers)
                .build());
    }

    /** Empty if the message has no summary, or one that is not made of whole rows. */
    public static Optional<BatchSummary> read(AMQP.BasicProperties properties) {
        Map<String, Object> headers = properties.getHeaders();
        // A stream may hand bytes back as a string.
        byte[] rows = switch (headers == null ? null : headers.get(ROWS)) {
            case byte[] bytes -> bytes;
            case LongString text -> text.getBytes();
            case null, default -> TrailHeaders.NOTHING;
        };
        return rows.length == 0 || rows.length % ROW_BYTES != 0 || properties.getMessageId() == null
                ? Optional.empty()
                : Optional.of(new BatchSummary(rows, properties));
    }

    /** What stands for an id. The upper half is FNV-1a. The lower one is {@link String#hashCode}, which the log store keeps. */
    public static long hash(String id) {
        int upper = 0x811c9dc5;
        for (int i = 0; i < id.length(); i++) {
            upper = (upper ^ id.charAt(i)) * 0x01000193;
        }
        return (long) upper << Integer.SIZE | Integer.toUnsignedLong(id.hashCode());
    }

    /** The routing key of each kanban; empty for a receipt. */
    public String routingKey() {
        return routingKey;
    }

    /** How many kanban it has, at least one. */
    public int size() {
        return cells.length / COLUMNS;
    }

    /** The {@link #hash} of the kanban's id. */
    public long id(int row) {
        return cells[row * COLUMNS];
    }

    /** The {@link #hash} of its parent's id; 0 if it has none. */
    public long parent(int row) {
        return cells[row * COLUMNS + 1];
    }

    /** When its flow began, in milliseconds since the epoch. */
    public long flowMillis(int row) {
        return cells[row * COLUMNS + 2];
    }

    /** As {@link Trail#sent}. In a receipt, when that was sent. */
    public long sent(int row) {
        return routingKey.isEmpty() ? messageSent : cells[row * COLUMNS + 3];
    }

    /** As {@link Trail#entered}. */
    public long entered(int row) {
        return cells[row * COLUMNS + 4];
    }

    /** As {@link Trail#left}. */
    public long left(int row) {
        return cells[row * COLUMNS + 5];
    }
}
