package io.aion.benchmarks;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.log.LogReader;
import io.aion.log.LogReaderSettings;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.Replicator;
import io.aion.replicator.ReplicatorMetrics;
import io.aion.replicator.store.KanbanStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;

/** Measures how fast kanban-replicator copies the kanban log from a prefilled RabbitMQ stream into a database. */
final class ReplicationBenchmark {

    private static final String STREAM = "own.log";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final ConnectionFactory factory;
    private final BrokerAddress broker;
    private final String databaseUrl;

    ReplicationBenchmark(ConnectionFactory factory, BrokerAddress broker, String databaseUrl) {
        this.factory = factory;
        this.broker = broker;
        this.databaseUrl = databaseUrl;
    }

    /**
     * Runs the benchmark and prints one table row.
     *
     * @param label the database's name in the row
     * @param kanbanCount the number of kanban to copy
     * @param kanbanBytes the size of each kanban
     */
    void run(String label, int kanbanCount, int kanbanBytes) throws Exception {
        System.err.println("replicator: " + kanbanCount + " kanban of " + kanbanBytes + " B into " + label + " ...");
        // The same settings as the replicator's defaults.
        LogReaderSettings settings = new LogReaderSettings(
                STREAM,
                // The prefetch count, and the read delay.
                64,
                Duration.ofMillis(5),
                // The limits of a batch: entries, bytes and waiting time.
                500,
                4 << 20,
                Duration.ofMillis(50),
                // The timeout for the first entry, and the first and the longest retry delay.
                Duration.ofSeconds(2),
                Duration.ofMillis(100),
                Duration.ofSeconds(10));
        ReplicatorMetrics progress = new ReplicatorMetrics(new SimpleMeterRegistry());
        try (Connection connection = factory.newConnection("replication");
                Channel channel = connection.createChannel()) {
            channel.queueDelete(STREAM);
            channel.queueDeclare(STREAM, true, false, false, Map.of("x-queue-type", "stream"));
            publish(channel, kanbanCount, kanbanBytes);
            long start = System.nanoTime();
            try (KanbanStore store = TraceBenchmark.openStore(databaseUrl + "-" + kanbanBytes);
                    Replicator replicator = new Replicator(
                            STREAM,
                            new LogReader(broker, "replicator", settings),
                            store,
                            progress,
                            _ -> {},
                            Clock.systemUTC())) {
                replicator.start();
                BoundedWait.until(
                        () -> progress.readCount() >= kanbanCount, TIMEOUT, kanbanCount + " kanban are in " + label);
                store.flush();
                double seconds = (System.nanoTime() - start) / 1e9;
                System.out.printf(
                        "| %s | %,d | %d B | %.0f /s |%n", label, kanbanCount, kanbanBytes, kanbanCount / seconds);
            } finally {
                channel.queueDelete(STREAM);
            }
        }
    }

    private static void publish(Channel channel, int count, int kanbanBytes) throws Exception {
        Clock clock = Clock.systemUTC();
        channel.confirmSelect();
        // The rest of the kanban takes about 190 bytes.
        String padding = "x".repeat(Math.max(0, kanbanBytes - 190));
        for (int i = 1; i <= count; i++) {
            Trail trail = Trail.first(KanbanId.newFlowId(clock), "sensor", 1, Micros.now(clock));
            channel.basicPublish(
                    "",
                    STREAM,
                    TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                    KanbanCodec.toJson(Kanban.of(Map.of("number", i, "fill", padding))));
            if (i % 500 == 0 || i == count) {
                channel.waitForConfirmsOrDie(30_000);
            }
        }
    }
}
