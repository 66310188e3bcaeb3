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
import java.util.Arrays;
import java.util.List;

/**
 * One message of the stream, or one kanban of a {@link LogBatch} as if it had been logged by itself. Its body stays bytes until a
 * follower asks for its content. The followers of a {@link SharedLog} get the same entry, and so share that work.
 */
public final class LogEntry {

    private final long offset;
    private final long tag;
    private final AMQP.BasicProperties properties;
    private final String exchange;
    private final String routingKey;
    private final byte[] body;
    private final ParsedOnce<KanbanCodec.Decoded> content = new ParsedOnce<>();
    private final ParsedOnce<List<Trail>> receipt = new ParsedOnce<>();

    public LogEntry(
            long offset, long tag, AMQP.BasicProperties properties, String exchange, String routingKey, byte[] body) {
        this.offset = offset;
        this.tag = tag;
        this.properties = properties;
        this.exchange = exchange;
        this.routingKey = routingKey;
        this.body = body;
    }

    /** Its place in the stream; the kanban of a batch share one. */
    public long offset() {
        return offset;
    }

    /** What acknowledges it and all before it on its channel. */
    public long tag() {
        return tag;
    }

    public AMQP.BasicProperties properties() {
        return properties;
    }

    /** Where it was published: {@code after.<service>}, or that behind bridges ({@link io.aion.topology.Traced}). */
    public String exchange() {
        return exchange;
    }

    /** With which key: {@code <connectionKey>.<number>}. */
    public String routingKey() {
        return routingKey;
    }

    /** Not a copy. */
    public byte[] body() {
        return body;
    }

    /**
     * The body as a kanban, within {@link KanbanLimits#GRPC}.
     *
     * @throws BadKanban if it can't be read
     */
    public KanbanCodec.Decoded content() {
        return content.get(() -> KanbanCodec.decode(properties.getContentType(), body, KanbanLimits.GRPC));
    }

    /**
     * The body as a {@link Receipt}.
     *
     * @throws BadKanban if it is none
     */
    public List<Trail> receipt() {
        return receipt.get(() -> List.copyOf(Receipt.read(properties, body)));
    }

    /**
     * Its message id; of a sender that gave none, one that is the same whenever this entry is read: derived from the
     * place and the content.
     */
    public String id() {
        String id = properties.getMessageId();
        if (id != null && !id.isEmpty()) {
            return id;
        }
        return KanbanId.derived(Names.LOG + "@" + offset, exchange, Arrays.hashCode(body), 0);
    }

    /** The kanban of a batch, in order. Any other message stays as it is, and so does a batch that can't be read. */
    List<LogEntry> unpacked() {
        if (!Names.isBatch(routingKey)) {
            return List.of(this);
        }
        try {
            return LogBatch.read(properties, body).stream()
                    .map(copy -> new LogEntry(
                            offset,
                            tag,
                            TrailHeaders.write(copy.trail(), KanbanCodec.JSON),
                            exchange,
                            copy.routingKey(),
                            copy.body()))
                    .toList();
        } catch (BadKanban e) {
            // The replicator keeps it as a foreign body, so that a person can see what the sender wrote.
            return List.of(this);
        }
    }
}
