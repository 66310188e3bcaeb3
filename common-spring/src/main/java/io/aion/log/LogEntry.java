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
import io.aion.topology.OutputRoutingKey;
import java.lang.ref.WeakReference;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the kanban log, which is a RabbitMQ stream. It is either a whole message, or one kanban of a
 * {@link LogBatch}. Its {@link Trail} holds the kanban's ID, origin and times.
 *
 * <p>The body is parsed on demand. All followers (readers) of a {@link SharedLog} get the same object, so batches and
 * receipts are parsed only once.
 */
public final class LogEntry {

    private final long offset;
    private final long deliveryTag;

    /** Null for a kanban of a batch, which has only its trail. */
    private final AMQP.@Nullable BasicProperties properties;

    private final String exchange;
    private final String routingKey;
    /** The body of the whole message, of which this entry uses a range. */
    private final byte[] messageBody;

    private final int bodyStart;
    private final int bodyEnd;
    private boolean wasQueuedInBatch;
    private volatile @Nullable Trail trail;

    // Parse results that all followers share. The references are weak, because the limit on a follower's backlog counts
    // only the raw bytes, and not these objects.
    private @Nullable WeakReference<List<Trail>> cachedReceipt;
    private @Nullable WeakReference<List<LogEntry>> cachedBatch;

    public LogEntry(
            long offset,
            long deliveryTag,
            AMQP.BasicProperties properties,
            String exchange,
            String routingKey,
            byte[] body) {
        this.offset = offset;
        this.deliveryTag = deliveryTag;
        this.properties = properties;
        // Batches of machine readings are published to a common exchange, with the routing key <service>.<number>.
        // Convert the exchange and the key to the form that any other batch from that sender has. The key is parsed
        // like an output's <connectionKey>.<number>, so sender.connectionKey() is the service's name.
        OutputRoutingKey sender = exchange.equals(Names.BATCH_EXCHANGE)
                ? OutputRoutingKey.parse(routingKey).orElse(null)
                : null;
        this.exchange = sender == null ? exchange : Names.afterExchange(sender.connectionKey());
        this.routingKey = sender == null ? routingKey : Names.batchKey(sender.number());
        wasQueuedInBatch = sender != null;
        messageBody = body;
        bodyStart = 0;
        bodyEnd = body.length;
    }

    private LogEntry(LogEntry parentBatch, LogBatch.IndexEntry indexEntry) {
        wasQueuedInBatch = parentBatch.wasQueuedInBatch;
        offset = parentBatch.offset;
        deliveryTag = parentBatch.deliveryTag;
        properties = null;
        exchange = parentBatch.exchange;
        routingKey = indexEntry.routingKey();
        messageBody = parentBatch.messageBody;
        bodyStart = indexEntry.bodyStart();
        bodyEnd = indexEntry.bodyEnd();
        trail = indexEntry.trail();
    }

    /** Returns the stream offset, which all kanban of a batch share. */
    public long offset() {
        return offset;
    }

    /**
     * Returns whether this entry's batch was also delivered to its receivers as one message. Other batches exist only
     * in the log.
     */
    public boolean wasQueuedInBatch() {
        return wasQueuedInBatch;
    }

    LogEntry withBody(byte[] body) {
        LogEntry changed = new LogEntry(offset, deliveryTag, properties(), exchange, routingKey, body);
        changed.wasQueuedInBatch = wasQueuedInBatch;
        return changed;
    }

    public long deliveryTag() {
        return deliveryTag;
    }

    /** Returns the AMQP properties. For a kanban of a batch, each call builds them, so prefer {@link #trail}. */
    public AMQP.BasicProperties properties() {
        return properties == null ? TrailHeaders.toProperties(trail(), KanbanCodec.JSON_CONTENT_TYPE) : properties;
    }

    /** Returns the trail. It takes its ID from {@link #id}, so it has an ID even if the sender set none. */
    public Trail trail() {
        Trail cached = trail;
        if (cached == null) {
            AMQP.BasicProperties props = properties();
            Map<String, Object> headers = props.getHeaders() == null ? Map.of() : props.getHeaders();
            // The clock is never used, because an ID is always provided.
            cached = TrailHeaders.read(id(), props.getCorrelationId(), props.getAppId(), headers, Clock.systemUTC());
            trail = cached;
        }
        return cached;
    }

    /** Returns whether the sender set a message ID. */
    public boolean hasId() {
        return properties == null || properties.getMessageId() != null;
    }

    /** Returns a header that is not part of the trail, or an empty string. */
    String header(String name) {
        return properties == null ? "" : TrailHeaders.stringValue(properties, name);
    }

    /**
     * Returns the exchange on which the message was published. This is the sender's output exchange
     * {@code after.<service>}, or {@link io.aion.topology.TracedRoute#EXCHANGE}. A batch of machine readings reports its
     * sender's output exchange too.
     */
    public String exchange() {
        return exchange;
    }

    /**
     * Returns the routing key, usually {@code <connectionKey>.<number>}. A batch of machine readings reports the key
     * that any other batch from its sender has.
     */
    public String routingKey() {
        return routingKey;
    }

    /** Returns the body. It is copied only for a kanban of a batch. */
    public byte[] body() {
        return properties == null ? Arrays.copyOfRange(messageBody, bodyStart, bodyEnd) : messageBody;
    }

    /** Returns the size of the body in bytes. */
    public int size() {
        return bodyEnd - bodyStart;
    }

    /**
     * Returns the time of {@link Trail#sent} without building the trail, whose {@link #id} may require hashing the
     * whole body.
     */
    public long sentMicros() {
        return properties == null ? trail().sent() : TrailHeaders.sentMicros(properties);
    }

    /**
     * Decodes the body as a kanban, within the size limits {@link KanbanLimits#GRPC}.
     *
     * @throws BadKanban if the body is invalid
     */
    public KanbanCodec.DecodedBody decode() {
        return KanbanCodec.decode(contentType(), body(), KanbanLimits.GRPC);
    }

    /** Returns the content type, or null if the sender set none. */
    public @Nullable String contentType() {
        return properties == null ? KanbanCodec.JSON_CONTENT_TYPE : properties.getContentType();
    }

    /**
     * Decodes the body as a {@link Receipt}, which lists kanban that were handled without an output.
     *
     * @throws BadKanban if the body is not a receipt
     */
    public synchronized List<Trail> receipt() {
        List<Trail> trails = dereference(cachedReceipt);
        if (trails == null) {
            trails = List.copyOf(Receipt.read(properties(), body()));
            cachedReceipt = new WeakReference<>(trails);
        }
        return trails;
    }

    private static <T> @Nullable T dereference(@Nullable WeakReference<T> reference) {
        return reference == null ? null : reference.get();
    }

    /** Returns the message ID. If the sender set none, derives a stable ID from the offset and the content. */
    public String id() {
        Trail cached = trail;
        String id = cached == null ? properties().getMessageId() : cached.id();
        if (id != null && !id.isEmpty()) {
            return id;
        }
        return KanbanId.derive(Names.LOG_STREAM + "@" + offset, exchange, Arrays.hashCode(body()), 0);
    }

    /** Returns the ID of a batch's last kanban without unpacking the batch. For any other entry, returns {@link #id}. */
    String lastId() {
        try {
            return properties != null && Names.isBatchKey(routingKey) ? LogBatch.lastId(properties, messageBody) : id();
        } catch (BadKanban e) {
            return id();
        }
    }

    /**
     * Returns all kanban of a batch, in order. For any other message, or a malformed batch, returns just this entry.
     */
    public synchronized List<LogEntry> unpack() {
        if (properties == null || !Names.isBatchKey(routingKey)) {
            return List.of(this);
        }
        try {
            List<LogEntry> entries = dereference(cachedBatch);
            if (entries == null) {
                entries = LogBatch.index(properties(), messageBody).stream()
                        .map(indexEntry -> new LogEntry(this, indexEntry))
                        .toList();
                cachedBatch = new WeakReference<>(entries);
            }
            return entries;
        } catch (BadKanban e) {
            // A malformed batch is passed on whole. kanban-replicator stores its raw body, so that users can inspect
            // it.
            return List.of(this);
        }
    }
}
