package io.aion.log;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.BadKanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import java.lang.ref.WeakReference;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One message of the stream, or one kanban of a {@link LogBatch} as if it had been logged by itself. Its body stays bytes until a
 * follower asks for its content. The followers of a {@link SharedLog} get the same entry, and so share the parsing of batches and receipts.
 */
public final class LogEntry {

    private final long offset;
    private final long tag;

    /** Null for a kanban of a batch, which has only its trail. */
    private final AMQP.@Nullable BasicProperties properties;

    private final String exchange;
    private final String routingKey;
    /** Of the whole message. */
    private final byte[] bytes;

    private final int from;
    private final int to;
    private volatile @Nullable Trail trail;

    // What the first follower has parsed, for the others. Weak, because backlogs are limited by the bytes of their
    // bodies.
    private @Nullable WeakReference<List<Trail>> receipt;
    private @Nullable WeakReference<List<LogEntry>> batch;

    public LogEntry(
            long offset, long tag, AMQP.BasicProperties properties, String exchange, String routingKey, byte[] body) {
        this.offset = offset;
        this.tag = tag;
        this.properties = properties;
        this.exchange = exchange;
        this.routingKey = routingKey;
        bytes = body;
        from = 0;
        to = body.length;
    }

    private LogEntry(LogEntry batch, LogBatch.Located copy) {
        offset = batch.offset;
        tag = batch.tag;
        properties = null;
        exchange = batch.exchange;
        routingKey = copy.routingKey();
        bytes = batch.bytes;
        from = copy.from();
        to = copy.to();
        trail = copy.trail();
    }

    /** Its place in the stream; the kanban of a batch share one. */
    public long offset() {
        return offset;
    }

    /** What acknowledges it and all before it on its channel. */
    public long tag() {
        return tag;
    }

    /** For a kanban of a batch, each call builds them. Prefer {@link #trail}. */
    public AMQP.BasicProperties properties() {
        return properties == null ? TrailHeaders.write(trail(), KanbanCodec.JSON) : properties;
    }

    /** Its trail, with the {@link #id}. */
    public Trail trail() {
        Trail known = trail;
        if (known == null) {
            AMQP.BasicProperties own = properties();
            Map<String, Object> headers = own.getHeaders() == null ? Map.of() : own.getHeaders();
            // The clock is not used: the id is given, and a flow without one is that id.
            known = TrailHeaders.read(id(), own.getCorrelationId(), own.getAppId(), headers, Clock.systemUTC());
            trail = known;
        }
        return known;
    }

    /** Whether its sender gave it an id. */
    public boolean named() {
        return properties == null || properties.getMessageId() != null;
    }

    /** A header that is no part of the trail; empty if it has none of this name. */
    String header(String name) {
        return properties == null ? "" : TrailHeaders.text(properties, name);
    }

    /** Where it was published: {@code after.<service>}, or that behind bridges ({@link io.aion.topology.Traced}). */
    public String exchange() {
        return exchange;
    }

    /** With which key: {@code <connectionKey>.<number>}. */
    public String routingKey() {
        return routingKey;
    }

    /** Not a copy, except for a kanban of a batch. */
    public byte[] body() {
        return properties == null ? Arrays.copyOfRange(bytes, from, to) : bytes;
    }

    /** Bytes of its body. */
    public int size() {
        return to - from;
    }

    /** As {@link Trail#sent}. The trail of a batch or a receipt costs more, because its {@link #id} comes from all its bytes. */
    public long sent() {
        return properties == null ? trail().sent() : TrailHeaders.sent(properties);
    }

    /**
     * The body as a kanban, within {@link KanbanLimits#GRPC}.
     *
     * @throws BadKanban if it can't be read
     */
    public KanbanCodec.Decoded content() {
        return KanbanCodec.decode(contentType(), body(), KanbanLimits.GRPC);
    }

    /** Null if its sender named none. */
    public @Nullable String contentType() {
        return properties == null ? KanbanCodec.JSON : properties.getContentType();
    }

    /**
     * The body as a {@link Receipt}.
     *
     * @throws BadKanban if it is none
     */
    public synchronized List<Trail> receipt() {
        List<Trail> trails = known(receipt);
        if (trails == null) {
            trails = List.copyOf(Receipt.read(properties(), body()));
            receipt = new WeakReference<>(trails);
        }
        return trails;
    }

    private static <T> @Nullable T known(@Nullable WeakReference<T> parsed) {
        return parsed == null ? null : parsed.get();
    }

    /**
     * Its message id; of a sender that gave none, one that is the same whenever this entry is read: derived from the
     * place and the content.
     */
    public String id() {
        Trail known = trail;
        String id = known == null ? properties().getMessageId() : known.id();
        if (id != null && !id.isEmpty()) {
            return id;
        }
        return KanbanId.derived(Names.LOG + "@" + offset, exchange, Arrays.hashCode(body()), 0);
    }

    /** The kanban of a batch, in order. Any other message stays as it is, and so does a batch that can't be read. */
    public synchronized List<LogEntry> unpacked() {
        if (properties == null || !Names.isBatch(routingKey)) {
            return List.of(this);
        }
        try {
            List<LogEntry> kanban = known(batch);
            if (kanban == null) {
                kanban = LogBatch.locate(properties(), bytes).stream()
                        .map(copy -> new LogEntry(this, copy))
                        .toList();
                batch = new WeakReference<>(kanban);
            }
            return kanban;
        } catch (BadKanban e) {
            // The replicator keeps it as a foreign body, so that a person can see what the sender wrote.
            return List.of(this);
        }
    }
}
