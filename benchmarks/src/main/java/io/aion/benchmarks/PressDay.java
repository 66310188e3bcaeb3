package io.aion.benchmarks;

import com.rabbitmq.client.AMQP.BasicProperties;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanStore;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Fills a log store with the data that {@code examples/press} would produce at ten readings per second. Running the
 * real pipeline would take a whole day.
 *
 * <p>Each reading adds five entries: the raw reading, its conversion to the pressure unit bar by the service
 * {@code to-bar}, and a receipt from each of the three rules that follow. A receipt records that a kanban was handled
 * without output.
 */
final class PressDay {

    private static final int BATCH_SIZE = 2_000;
    private static final List<String> RULES = List.of("per-10s", "too-high", "silent");

    private PressDay() {}

    /** Writes the given number of readings. */
    static void write(String url, int startEpochSecond, int readingCount) {
        try (KanbanStore store = TraceBenchmark.openStore(url)) {
            List<KanbanDocument> batch = new ArrayList<>();
            for (int n = 0; n < readingCount; n++) {
                addReading(Instant.ofEpochSecond(startEpochSecond).plusMillis(100L * n), n, batch);
                if (batch.size() >= BATCH_SIZE || n == readingCount - 1) {
                    store.write(batch);
                    store.flush();
                    batch.clear();
                }
            }
        }
    }

    /** Adds the documents of one reading. The pressure exceeds its limit for part of each hour. */
    private static void addReading(Instant time, int index, List<KanbanDocument> batch) {
        // The sine has a period of 36,000 readings, or one hour. 80 raw units are one bar.
        long raw = 80 * Math.round(175 + 70 * Math.sin(index / 5_730.0));
        long sentMicros = time.toEpochMilli() * 1_000;
        Trail reading = Trail.first(KanbanId.newFlowId(Clock.fixed(time, ZoneOffset.UTC)), "press", 1, sentMicros);
        Trail converted = childTrail(reading, "to-bar");
        batch.add(output(reading, Map.of("raw", raw, "strokes", index / 20)));
        batch.add(output(converted, Map.of("raw", raw, "strokes", index / 20, "bar", raw / 80 - 62.5)));
        RULES.forEach(rule -> batch.add(receipt(converted, rule)));
    }

    /** Returns the receipt with which a microservice reports that it handled the parent kanban without output. */
    static KanbanDocument receipt(Trail parent, String service) {
        Trail receiptTrail = childTrail(parent, service);
        BasicProperties properties = TrailHeaders.toProperties(receiptTrail, Receipt.CONTENT_TYPE);
        return document(receiptTrail, properties, Names.receiptKey(1), Receipt.write(List.of(receiptTrail)));
    }

    /**
     * Returns the tracing data of a service's output. The handler runs from 2 ms to 2.1 ms after the parent was sent,
     * and the output is sent after 3 ms.
     */
    private static Trail childTrail(Trail parent, String service) {
        String id = KanbanId.derive(parent.id(), service, 1, 0);
        long parentSentMicros = parent.sent();
        return new Trail(
                id,
                parent.flow(),
                List.of(parent.id()),
                service,
                1,
                parentSentMicros + 3_000,
                parentSentMicros + 2_000,
                parentSentMicros + 2_100,
                "");
    }

    static KanbanDocument output(Trail trail, Map<String, Object> metadata) {
        return document(
                trail,
                TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                Names.afterKey(Kanban.DEFAULT_KEY, 1),
                KanbanCodec.toJson(Kanban.of(metadata)));
    }

    private static KanbanDocument document(Trail trail, BasicProperties properties, String routingKey, byte[] body) {
        LogEntry entry = new LogEntry(0, 0, properties, Names.afterExchange(trail.service()), routingKey, body);
        return KanbanDocument.of(entry, trail.sent()).getFirst();
    }
}
