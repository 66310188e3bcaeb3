package io.aion.replicator.store;

import io.aion.kanban.Trail;
import io.aion.log.GzippedBody;
import io.aion.log.LogEntry;
import io.aion.messaging.message.BatchSummary;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonString;

/**
 * A batch or a receipt that is stored as it came, with what a {@link Bucket} must say of it. Only a search or an erasure decodes its
 * kanban.
 *
 * @param stored its compressed body, and what else its kanban are made from
 * @param hashes of the ids of its kanban
 * @param flows the {@link Bucket#flowKey}s of its kanban
 * @param from the {@link Fields#AT} of its oldest kanban
 * @param latest that of its newest
 * @param size bytes of its body before compression
 */
@SuppressWarnings("ArrayRecordComponent") // not copied and not compared
public record WholeBatch(BsonDocument stored, int[] hashes, Set<Object> flows, long from, long latest, int size) {

    /** Fewer kanban compress badly by themselves. */
    private static final int FEWEST = 16;

    private static final String ROUTING_KEY = "routingKey";
    private static final String READ = "read";
    private static final String GZIP = "gzip";

    /**
     * Empty for any other message, and for one that is small, very large, or has a kanban with several parents.
     *
     * @param now microseconds since the epoch
     */
    public static Optional<WholeBatch> of(LogEntry message, long now) {
        if (!GzippedBody.suits(message.body())
                || !(message.properties().getAppId() instanceof String service)
                || !message.exchange().equals(Names.after(service))) {
            return Optional.empty();
        }
        return message.summary()
                .map(summary -> bySummary(message, summary, now))
                .or(() -> byTrails(message, now));
    }

    private static WholeBatch bySummary(LogEntry message, BatchSummary summary, long now) {
        int[] hashes = new int[summary.size()];
        Set<Object> flows = new HashSet<>();
        LongSummaryStatistics times = new LongSummaryStatistics();
        for (int row = 0; row < hashes.length; row++) {
            hashes[row] = (int) summary.id(row);
            flows.add(Bucket.flowKey(summary.flowMillis(row)));
            times.accept(KanbanDocument.timeOf(summary.sent(row), now));
        }
        return new WholeBatch(
                document(message, message.trail(), now), hashes, flows, times.getMin(), times.getMax(), message.size());
    }

    private static Optional<WholeBatch> byTrails(LogEntry message, long now) {
        List<Trail> trails = message.trails();
        if (trails.size() < FEWEST) {
            return Optional.empty();
        }
        int[] hashes = new int[trails.size()];
        Set<Object> flows = new HashSet<>();
        LongSummaryStatistics times = new LongSummaryStatistics();
        for (int i = 0; i < hashes.length; i++) {
            Trail trail = trails.get(i);
            if (trail.parents().size() > 1) {
                return Optional.empty();
            }
            hashes[i] = StorableText.storable(trail.id()).hashCode();
            flows.add(Bucket.flowKey(StorableText.storable(trail.flow())));
            times.accept(KanbanDocument.timeOf(trail.sent(), now));
        }
        BsonDocument stored = document(message, trails.getFirst(), now);
        return Optional.of(new WholeBatch(stored, hashes, flows, times.getMin(), times.getMax(), message.size()));
    }

    private static BsonDocument document(LogEntry message, Trail sender, long now) {
        return new BsonDocument(Fields.SERVICE, new BsonString(sender.service()))
                .append(Fields.NUMBER, new BsonInt32(sender.number()))
                .append(Fields.SENT, new BsonInt64(sender.sent()))
                .append(ROUTING_KEY, new BsonString(message.routingKey()))
                .append(READ, new BsonInt64(now))
                .append(GZIP, new BsonBinary(GzippedBody.pack(message.body())));
    }

    /** How many kanban it has. */
    public int count() {
        return hashes.length;
    }

    String service() {
        return stored.getString(Fields.SERVICE).getValue();
    }

    int compressedSize() {
        return stored.getBinary(GZIP).getData().length;
    }

    /**
     * The documents that its kanban would have got when it was read.
     *
     * @throws UncheckedIOException if it is damaged
     */
    static List<RawKanban> open(BsonDocument stored) {
        String service = stored.getString(Fields.SERVICE).getValue();
        var properties = TrailHeaders.write(
                service,
                stored.getInt32(Fields.NUMBER).getValue(),
                stored.getInt64(Fields.SENT).getValue(),
                "");
        String routingKey = stored.getString(ROUTING_KEY).getValue();
        long read = stored.getInt64(READ).getValue();
        try (InputStream body = new GZIPInputStream(
                new ByteArrayInputStream(stored.getBinary(GZIP).getData()))) {
            LogEntry message = new LogEntry(0, 0, properties, Names.after(service), routingKey, body.readAllBytes());
            return message.unpacked().stream()
                    .flatMap(entry -> KanbanDocument.of(entry, read).stream())
                    .map(KanbanDocument::raw)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
