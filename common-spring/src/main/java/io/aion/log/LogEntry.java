package io.aion.log;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.BadKanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import java.util.Arrays;
import java.util.List;

/**
 * One message of the stream, or one kanban of a {@link LogBatch} as if it had been logged by itself.
 *
 * @param offset its place in the stream; the kanban of a batch share one
 * @param tag what acknowledges it and all before it on its channel
 * @param exchange where it was published: {@code after.<service>}, or that behind bridges ({@link
 *     io.aion.topology.Traced})
 * @param routingKey with which key: {@code <connectionKey>.<number>}
 */
public record LogEntry(
        long offset, long tag, AMQP.BasicProperties properties, String exchange, String routingKey, byte[] body) {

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
