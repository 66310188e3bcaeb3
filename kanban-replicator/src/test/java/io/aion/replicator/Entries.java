package io.aion.replicator;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.store.KanbanDocument;
import io.aion.topology.Names;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/** Creates kanban log entries for tests. */
public final class Entries {

    /** 2026-01-01T00:00:00Z in microseconds. */
    public static final long START = Instant.parse("2026-01-01T00:00:00Z").getEpochSecond() * 1_000_000;

    private Entries() {}

    public static Trail trail(String id, String flow, String service, long sent, String... parents) {
        return new Trail(
                id,
                flow,
                List.of(parents),
                service,
                1,
                START + sent,
                parents.length == 0 ? 0 : START + sent - 300,
                parents.length == 0 ? 0 : START + sent - 100,
                "");
    }

    public static LogEntry entry(Trail trail, Map<String, ? extends @Nullable Object> metadata) {
        Kanban kanban = Kanban.of(metadata);
        return new LogEntry(
                0,
                0,
                TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                "after." + trail.service(),
                "default.1",
                KanbanCodec.toJson(kanban));
    }

    public static LogEntry entry(AMQP.BasicProperties properties, byte[] body) {
        return new LogEntry(7, 1, properties, "after.camera%2Efront", "found.3", body);
    }

    /**
     * Returns a batch of the kanban {@code k<from>} to {@code k<to - 1>}, 1 ms apart. Every 37th has an invalid body.
     */
    public static LogEntry batch(String service, int from, int to) {
        byte[] body = LogBatch.write(IntStream.range(from, to)
                .mapToObj(i -> new LogBatch.KanbanCopy(
                        "default.1",
                        trail("k" + i, "k" + i, service, i * 1_000L),
                        i % 37 == 36 ? new byte[] {'{'} : KanbanCodec.toJson(Kanban.of(Map.of("value", i % 3)))))
                .toList());
        var properties = TrailHeaders.toProperties(service, 1, START + to * 1_000L, LogBatch.CONTENT_TYPE);
        return new LogEntry(0, 0, properties, Names.afterExchange(service), Names.batchKey(1), body);
    }

    public static Document document(Trail trail, Map<String, ? extends @Nullable Object> metadata) {
        return KanbanDocument.of(entry(trail, metadata), trail.sent())
                .getFirst()
                .document();
    }
}
