package io.aion.benchmarks;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.query.KanbanLog;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.LogSize;
import io.aion.spring.mongo.StoreDatabase;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.HdrHistogram.Histogram;
import org.bson.Document;

/**
 * Measures how long it takes to trace a flow in a large kanban log. A flow is a first kanban and all kanban derived
 * from it, here six in total. "Cold" traces are the first traces after a command has restarted the store and evicted
 * its files from the page cache.
 */
final class TraceBenchmark {

    private static final int HOPS_PER_FLOW = 6;
    private static final int BATCH_SIZE = 600;
    private static final int REPORT_INTERVAL_SECONDS = 15;
    private static final long START_MICROS =
            Instant.parse("2026-01-01T00:00:00Z").getEpochSecond() * 1_000_000;

    private final String databaseUrl;
    private final int flowCount;
    private final Random random = new Random(1);

    TraceBenchmark(String databaseUrl, int kanbanCount) {
        this.databaseUrl = databaseUrl;
        this.flowCount = kanbanCount / HOPS_PER_FLOW;
    }

    /** Opens the store, with timeouts that allow for a database that scans all documents for one trace. */
    static KanbanStore openStore(String databaseUrl) {
        return new KanbanStore(
                StoreDatabase.connect(databaseUrl, Duration.ofMinutes(2)), Duration.ofSeconds(90), 8 << 20);
    }

    /**
     * Runs the benchmark and prints one table row.
     *
     * @param restartCommand the command that puts the store into its cold state
     */
    void run(String label, int traceCount, int restartCount, List<String> restartCommand) throws Exception {
        double writesPerSecond = fillStore();
        Histogram coldLatencies = newHistogram();
        int coldTraces = Math.min(20, traceCount);
        for (int i = 0; i < restartCount; i++) {
            restart(restartCommand);
            try (KanbanStore store = openStore(databaseUrl)) {
                // Connect first, so that connecting is not measured.
                store.size();
                measureTraces(store, coldTraces, coldLatencies);
            }
        }
        Histogram warmLatencies = newHistogram();
        LogSize logSize;
        try (KanbanStore store = openStore(databaseUrl)) {
            logSize = store.size();
            // Warm up, and discard these times.
            measureTraces(store, Math.min(300, traceCount), newHistogram());
            measureTraces(store, traceCount, warmLatencies);
        }
        System.out.printf(
                Locale.ROOT,
                "| %s | %,d | %.0f B | %.0f /s | %s (%d) | %s (%d) | %s |%n",
                label,
                flowCount * HOPS_PER_FLOW,
                (double) logSize.bytes() / logSize.kanbanCount(),
                writesPerSecond,
                formatMillis(coldLatencies),
                coldLatencies.getTotalCount(),
                formatMillis(warmLatencies),
                warmLatencies.getTotalCount(),
                describeQueryPlan());
    }

    private static Histogram newHistogram() {
        return new Histogram(Duration.ofMinutes(5).toNanos(), 3);
    }

    /** Formats the median, the 99th percentile and the maximum. */
    private static String formatMillis(Histogram times) {
        return String.format(
                Locale.ROOT,
                "%.2f / %.1f / %.0f ms",
                times.getValueAtPercentile(50) / 1e6,
                times.getValueAtPercentile(99) / 1e6,
                times.getMaxValue() / 1e6);
    }

    private void measureTraces(KanbanStore store, int count, Histogram histogram) {
        KanbanLog log = new KanbanLog(store, Clock.systemUTC());
        for (int i = 0; i < count; i++) {
            String flow = kanbanId(random.nextInt(flowCount), 0);
            long start = System.nanoTime();
            int hopCount = log.trace(flow).orElseThrow().hops().size();
            histogram.recordValue(System.nanoTime() - start);
            if (hopCount != HOPS_PER_FLOW) {
                throw new IllegalStateException(
                        "the trace of " + flow + " has " + hopCount + " hops instead of " + HOPS_PER_FLOW);
            }
        }
    }

    private static void restart(List<String> command) throws IOException, InterruptedException {
        int status = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        if (status != 0) {
            throw new IllegalStateException(command + " ended with " + status);
        }
    }

    /**
     * Returns a label for the table that says whether the query behind a trace uses an index or scans all documents.
     * Other labels mean that the server reports neither, or can't explain the query.
     */
    private String describeQueryPlan() {
        try (MongoClient client = MongoClients.create(databaseUrl)) {
            Document find = new Document("find", "bucketHeaders").append("filter", new Document("flows", 0L));
            String plan = client.getDatabase(databaseUrl.substring(databaseUrl.lastIndexOf('/') + 1))
                    .runCommand(new Document("explain", find).append("verbosity", "queryPlanner"))
                    .toJson();
            return plan.contains("IXSCAN") ? "index" : plan.contains("COLLSCAN") ? "all documents" : "says nothing";
        } catch (RuntimeException e) {
            return "not supported";
        }
    }

    /** Writes all flows to the store, and returns the kanban written per second. */
    private double fillStore() {
        long start = System.nanoTime();
        long lastReportNanos = start;
        try (KanbanStore store = openStore(databaseUrl)) {
            store.prepare();
            List<KanbanDocument> batch = new ArrayList<>(BATCH_SIZE);
            for (int flow = 0; flow < flowCount; flow++) {
                for (int hop = 0; hop < HOPS_PER_FLOW; hop++) {
                    batch.add(document(flow, hop));
                }
                if (batch.size() >= BATCH_SIZE || flow == flowCount - 1) {
                    store.write(batch);
                    store.flush();
                    batch.clear();
                }
                if (System.nanoTime() - lastReportNanos
                        > Duration.ofSeconds(REPORT_INTERVAL_SECONDS).toNanos()) {
                    lastReportNanos = System.nanoTime();
                    System.err.printf(
                            "%,d of %,d kanban stored ...%n", (flow + 1) * HOPS_PER_FLOW, flowCount * HOPS_PER_FLOW);
                }
            }
        }
        return flowCount * HOPS_PER_FLOW / ((System.nanoTime() - start) / 1e9);
    }

    private static KanbanDocument document(int flow, int hop) {
        // The kanban are sent 1 ms apart. Each handler runs from 0.3 ms to 0.1 ms before its output is sent.
        long sentMicros = START_MICROS + (long) (flow * HOPS_PER_FLOW + hop) * 1_000;
        Trail trail = new Trail(
                kanbanId(flow, hop),
                kanbanId(flow, 0),
                hop == 0 ? List.of() : List.of(kanbanId(flow, hop - 1)),
                "service-" + hop,
                1,
                sentMicros,
                hop == 0 ? 0 : sentMicros - 300,
                hop == 0 ? 0 : sentMicros - 100,
                "");
        Kanban kanban = Kanban.of(Map.of("reading", flow % 1_000, "unit", "celsius", "label", "camera " + flow % 7));
        LogEntry entry = new LogEntry(
                0,
                0,
                TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                Names.afterExchange(trail.service()),
                "default.1",
                KanbanCodec.toJson(kanban));
        return KanbanDocument.of(entry, sentMicros).getFirst();
    }

    /**
     * Returns a realistic kanban id. A flow's first id is a version 7 UUID, which increases with time. Derived ids are
     * scattered.
     */
    private static String kanbanId(int flow, int hop) {
        long millis = START_MICROS / 1_000 + (long) flow * HOPS_PER_FLOW;
        return hop == 0
                // The prime factor only spreads the last part of the UUID.
                ? String.format("%08x-%04x-7000-8000-%012x", millis >> 16, millis & 0xffff, flow * 7919L)
                : KanbanId.derive("f" + flow, "s", 1, hop);
    }
}
