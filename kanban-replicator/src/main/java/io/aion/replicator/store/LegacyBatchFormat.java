package io.aion.replicator.store;

import io.aion.log.LogEntry;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * Reads a legacy format of a {@link Bucket}, the unit in which many kanban are stored together. Only an early
 * development version of AION (commit 33a86859) wrote this format.
 *
 * <p>A microservice with a high rate logs many kanban in one RabbitMQ message, here called a batch. A batch holds
 * either copies of outputs, or a list of the kanban that were handled without an output. The legacy format stores each
 * batch whole and gzipped, instead of splitting it into kanban.
 */
final class LegacyBatchFormat {

    private LegacyBatchFormat() {}

    /**
     * Returns the kanban in the given batches, oldest first.
     *
     * @throws IOException if a batch is corrupt
     */
    static List<RawKanban> read(BsonArray batches) throws IOException {
        List<RawKanban> content = new ArrayList<>();
        for (BsonValue batch : batches) {
            long readAtMicros = batch.asDocument().getInt64("read").getValue();
            for (LogEntry entry : toLogEntry(batch.asDocument()).unpack()) {
                KanbanDocument.of(entry, readAtMicros).forEach(kanban -> content.add(kanban.raw()));
            }
        }
        content.sort(Comparator.comparingLong(RawKanban::at));
        return content;
    }

    private static LogEntry toLogEntry(BsonDocument stored) throws IOException {
        String service = stored.getString(KanbanFields.SERVICE).getValue();
        var properties = TrailHeaders.toProperties(
                service,
                stored.getInt32(KanbanFields.NUMBER).getValue(),
                stored.getInt64(KanbanFields.SENT).getValue(),
                "");
        String routingKey = stored.getString("routingKey").getValue();
        try (InputStream body = new GZIPInputStream(
                new ByteArrayInputStream(stored.getBinary("gzip").getData()))) {
            // A stored batch has no stream offset or delivery tag, so both are 0.
            return new LogEntry(0, 0, properties, Names.afterExchange(service), routingKey, body.readAllBytes());
        }
    }
}
