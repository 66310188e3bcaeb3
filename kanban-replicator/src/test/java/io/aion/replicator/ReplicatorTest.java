package io.aion.replicator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import io.aion.log.LogEntry;
import io.aion.log.LogPosition;
import io.aion.log.LogState;
import io.aion.replicator.store.LogSelection;
import io.aion.replicator.store.StoredKanban;
import io.aion.spring.AionMeter;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replicates kanban (messages) from a real RabbitMQ stream to a real store, through restarts, outages and invalid
 * messages. {@code stream.publish(from, to)} publishes the kanban {@code k<from>} to {@code k<to - 1>}, in flows
 * (traces) of three.
 *
 * <p>The meters count kanban that were new ({@code WRITTEN}), already stored ({@code KNOWN}), stored without their
 * invalid body ({@code BAD}), or dropped by the stream before they were read ({@code MISSED}).
 */
@OnRabbitMq
class ReplicatorTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private TestVirtualHost host;
    private EmbeddedStore embedded;
    private LogStream stream;
    private String url;

    @BeforeEach
    void open() throws IOException {
        host = TestBroker.get().newVirtualHost();
        embedded = EmbeddedStore.open(StoreOptions.inFolder(folder).withPort(FreePorts.next()));
        stream = new LogStream(host);
        url = Stores.newDatabase(embedded.url());
    }

    @AfterEach
    void close() throws IOException {
        stream.close();
        embedded.close();
        host.close();
    }

    private Running start() {
        return Running.start(host.amqp(), url);
    }

    private static void awaitStored(Running running, int count) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(running.store().size().kanbanCount()).isEqualTo(count));
    }

    private static void assertAllStored(Running running, int count) {
        assertThat(running.store().find(LogSelection.ALL, 5_000).kanban())
                .extracting(StoredKanban::id)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, count).mapToObj(i -> "k" + i).toList());
    }

    @Test
    void everyKanbanIsStoredOnceAcrossARestart() throws Exception {
        stream.make(Map.of());
        stream.publish(0, 1_200);
        try (Running running = start()) {
            awaitStored(running, 1_200);
            assertThat(running.store().findByFlows(List.of("k300"), 10).kanban())
                    .extracting(StoredKanban::id)
                    .containsExactlyInAnyOrder("k300", "k301", "k302");
        }
        stream.publish(1_200, 1_500);
        try (Running running = start()) {
            awaitStored(running, 1_500);
            assertAllStored(running, 1_500);
            // close() flushes, which updates the meters. They count only this run.
            running.replicator().close();
            assertThat(running.count(AionMeter.WRITTEN)).isEqualTo(300);
            assertThat(running.count(AionMeter.KNOWN)).isZero();
            assertThat(running.count(AionMeter.MISSED)).isZero();
        }
    }

    /** A batch is one message with many kanban. Older clients also summarize its kanban in the headers. */
    @Test
    void batchesAreStoredFromTheirBodiesAndTheirSummariesAreIgnored() throws Exception {
        stream.make(Map.of());
        // Two batches of 74 kanban. Every 37th kanban has an invalid body, so each batch has 2.
        for (int from = 0; from < 148; from += 74) {
            stream.publish(withWrongSummary(Entries.batch("sensor", from, from + 74)));
            try (Running running = start()) {
                await().atMost(TIMEOUT).until(() -> running.progress().readCount() >= 74);
                running.replicator().close();

                assertThat(running.count(AionMeter.WRITTEN)).isEqualTo(74);
                assertThat(running.count(AionMeter.KNOWN)).isZero();
                assertThat(running.count(AionMeter.BAD)).isEqualTo(2);
                assertAllStored(running, from + 74);
                // Each kanban has its own flow from the body, and not the summary's.
                assertThat(running.store().findByFlows(List.of("k" + from), 10).kanban())
                        .hasSize(1);
            }
        }
    }

    /** Adds the properties and headers that older clients send, with wrong values. */
    private static LogEntry withWrongSummary(LogEntry batch) {
        Map<String, Object> headers = new HashMap<>(batch.properties().getHeaders());
        headers.putAll(Map.of("aion-summary", new byte[74 * 48], "aion-key", "other.1", "aion-parent", "other"));
        var properties = batch.properties()
                .builder()
                .messageId("other")
                .correlationId("other")
                .headers(headers)
                .build();
        return new LogEntry(0, 0, properties, batch.exchange(), batch.routingKey(), batch.body());
    }

    @Test
    void crashBetweenStoringABatchAndItsPositionCreatesNoDuplicates() throws Exception {
        stream.make(Map.of());
        stream.publish(0, 100);
        LogPosition positionAfter100;
        try (Running running = start()) {
            awaitStored(running, 100);
            // close() waits for the position, which is written after the kanban.
            running.replicator().close();
            positionAfter100 = Objects.requireNonNull(running.store().position(Names.LOG_STREAM));
        }
        stream.publish(100, 400);
        try (Running running = start()) {
            awaitStored(running, 400);
        }
        // Recreates the state after the crash: the kanban are stored, but the position is from before them.
        try (Running other = start()) {
            other.replicator().close();
            other.store().setPosition(Names.LOG_STREAM, positionAfter100);
            other.store().flush();
        }
        try (Running running = start()) {
            await().atMost(TIMEOUT).until(() -> running.progress().readCount() == 300);
            running.replicator().close();
            assertThat(running.count(AionMeter.KNOWN)).isEqualTo(300);
            assertThat(running.count(AionMeter.WRITTEN)).isZero();
            assertAllStored(running, 400);
        }
    }

    @Test
    void invalidMessagesAreRecordedAndDoNotStopReplication() throws Exception {
        stream.make(Map.of());
        stream.publish(0, 1);
        AMQP.BasicProperties json = new AMQP.BasicProperties.Builder()
                .contentType("application/json")
                .messageId("bad")
                .correlationId("k0")
                .build();
        // Three invalid bodies: truncated JSON, too deep nesting, and 9 MiB of zeros.
        stream.publish(json, "{\"metadata\": {\"a\"".getBytes(StandardCharsets.UTF_8));
        stream.publish(
                json.builder().messageId("deep").build(),
                ("{\"metadata\": {\"a\": " + "[".repeat(10_000) + "]".repeat(10_000) + "}}")
                        .getBytes(StandardCharsets.UTF_8));
        stream.publish(json.builder().messageId("large").build(), new byte[9 << 20]);
        // A large kanban that is valid.
        stream.publish(
                json.builder().messageId("through gRPC").build(),
                ("{\"metadata\": {\"text\": \"" + "x".repeat(3_000_000) + "\"}}").getBytes(StandardCharsets.UTF_8));
        stream.publish(
                new AMQP.BasicProperties.Builder()
                        .headers(Map.of("aion-sent", "soon"))
                        .build(),
                "no kanban at all".getBytes(StandardCharsets.UTF_8));
        stream.publish(1, 2);
        try (Running running = start()) {
            // k0, k1 and the five messages between them. The one that is not in kanban format is stored as foreign.
            awaitStored(running, 7);
            await().atMost(TIMEOUT).until(() -> running.count(AionMeter.BAD) == 3);
            List<StoredKanban> all = running.store().find(LogSelection.ALL, 10).kanban();
            assertThat(all)
                    .filteredOn(kanban -> !kanban.bodyError().isEmpty())
                    .extracting(StoredKanban::id)
                    .containsExactlyInAnyOrder("bad", "deep", "large");
            assertThat(all).filteredOn(StoredKanban::foreign).hasSize(1);
            assertThat(all).extracting(StoredKanban::id).contains("k0", "k1");
        }
    }

    @Test
    void replicatorWaitsForAMissingStream() throws Exception {
        try (Running running = start()) {
            await().atMost(TIMEOUT)
                    .until(() -> running.replicator().state() instanceof LogState.Waiting waiting
                            && waiting.reason().contains("does not exist yet"));
            stream.make(Map.of());
            stream.publish(0, 10);
            awaitStored(running, 10);
            assertThat(running.replicator().state()).isInstanceOf(LogState.Reading.class);
        }
    }

    @Test
    void replicatorReconnectsToRabbitMq() throws Exception {
        stream.make(Map.of());
        stream.publish(0, 100);
        try (Running running = start()) {
            awaitStored(running, 100);
            host.closeConnections();
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> {
                stream = new LogStream(host);
                return true;
            });
            stream.publish(100, 200);
            awaitStored(running, 200);
            assertAllStored(running, 200);
        }
    }

    @Test
    void replicatorWaitsForAnUnreachableStore() throws Exception {
        stream.make(Map.of());
        stream.publish(0, 100);
        try (Running running = start()) {
            awaitStored(running, 100);
            int port = embedded.port();
            embedded.close();
            // These are more kanban than the replicator buffers in memory.
            stream.publish(100, 2_100);
            await().atMost(TIMEOUT).until(() -> running.replicator().state() instanceof LogState.Waiting);
            embedded = EmbeddedStore.open(StoreOptions.inFolder(folder).withPort(port));
            await().atMost(TIMEOUT).until(() -> running.replicator().state() instanceof LogState.Reading);
            awaitStored(running, 2_100);
            assertAllStored(running, 2_100);
        }
    }

    @Test
    void kanbanDroppedByTheStreamAreCountedAndReadingContinues() throws Exception {
        stream.make(Map.of("x-max-length-bytes", 200_000, "x-stream-max-segment-size-bytes", 50_000));
        stream.publish(0, 10);
        try (Running running = start()) {
            awaitStored(running, 10);
        }
        // Each is padded with 1,000 bytes, so together they exceed the stream's limit.
        stream.publish(10, 1_010, 1_000);
        // Waits until RabbitMQ has dropped k10, by replicating into a new database each time.
        await().atMost(TIMEOUT).until(() -> {
            try (Running running = Running.start(host.amqp(), Stores.newDatabase(embedded.url()))) {
                await().atMost(TIMEOUT).until(() -> running.progress().readCount() > 0);
                return running.store()
                        .findByIds(List.of("k10"), LogSelection.ALL)
                        .kanban()
                        .isEmpty();
            }
        });
        try (Running running = start()) {
            await().atMost(TIMEOUT)
                    .until(() -> !running.store()
                            .findByIds(List.of("k1009"), LogSelection.ALL)
                            .kanban()
                            .isEmpty());
            long stored = running.store().size().kanbanCount();
            assertThat(stored).isLessThan(1_010);
            // RabbitMQ uses a few offsets for itself.
            assertThat(running.count(AionMeter.MISSED)).isBetween(1_010 - stored, 1_010 - stored + 50);
        }
    }

    @Test
    void recreatedStreamIsReadFromItsBeginning() throws Exception {
        stream.make(Map.of());
        stream.publish(0, 300);
        // After 2 s without an entry, the replicator notices a stream that is shorter than its position.
        try (Running running = Running.start(host.amqp(), url, Duration.ofSeconds(2))) {
            awaitStored(running, 300);
            stream.delete();
            // The new stream is shorter than the stored position.
            stream.make(Map.of());
            stream.publish(300, 310);
            awaitStored(running, 310);
            stream.delete();
            running.replicator().close();
        }
        // The new stream is longer than the stored position.
        stream.make(Map.of());
        stream.publish(310, 700);
        try (Running running = start()) {
            awaitStored(running, 700);
            assertAllStored(running, 700);
            assertThat(running.count(AionMeter.MISSED)).isZero();
        }
    }

    @Test
    void aKillWhileKanbanAreOnlyInMemoryLosesNone() throws Exception {
        stream.make(Map.of());
        stream.publish(0, 100);
        try (Running killed = start()) {
            awaitStored(killed, 100);
            // Closes the store first, so that the replicator cannot write anything during shutdown.
            killed.store().close();
        }
        try (Running running = start()) {
            awaitStored(running, 100);
            assertAllStored(running, 100);
        }
    }
}
