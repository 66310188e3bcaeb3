package io.aion.replicator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.replicator.store.LogSelection;
import io.aion.replicator.store.StoredKanban;
import io.aion.testing.FreePorts;
import io.aion.testing.OnMongoDb;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.Seeds;
import io.aion.testing.TestBroker;
import io.aion.testing.TestMongo;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the database with {@code kill -9} while the replicator copies kanban (messages) into it from a RabbitMQ stream.
 * Afterwards no kanban is missing, and the count is correct. {@code stream.publish(from, to)} publishes the kanban
 * {@code k<from>} to {@code k<to - 1>}.
 */
@OnRabbitMq
@OnMongoDb
@Tag("more")
class StoreKillTest {

    private static final int KILLS = Integer.getInteger("aion.kills", 3);
    private static final int BATCH_SIZE = 20;

    @TempDir
    Path folder;

    @Test
    void noKanbanIsMissingAfterTheStoreWasKilled() {
        Seeds.once(this::noKanbanIsMissing);
    }

    private void noKanbanIsMissing(Random random) throws Exception {
        int port = FreePorts.next();
        Process store = startStore(port);
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                LogStream stream = new LogStream(host)) {
            stream.make(Map.of());
            int sent = 0;
            try (Running running = Running.start(host.amqp(), "mongodb://127.0.0.1:" + port + "/log")) {
                // On a busy machine the kills could otherwise all come before the first write.
                stream.publish(sent, sent += BATCH_SIZE);
                await().atMost(Duration.ofSeconds(120))
                        .ignoreExceptions()
                        .until(() -> running.store()
                                        .find(LogSelection.ALL, 1)
                                        .kanban()
                                        .size()
                                == 1);
                for (int kill = 1; kill <= KILLS; kill++) {
                    long end = System.nanoTime()
                            + Duration.ofMillis(500 + random.nextInt(1_000)).toNanos();
                    while (System.nanoTime() < end) {
                        stream.publish(sent, sent += BATCH_SIZE);
                    }
                    store.destroyForcibly().waitFor();
                    stream.publish(sent, sent += BATCH_SIZE);
                    store = startStore(port);
                }
                int total = sent;
                await().atMost(Duration.ofSeconds(120)).ignoreExceptions().until(() -> {
                    Set<String> ids = new HashSet<>();
                    // Queries in pages, because the size of a response is limited.
                    for (int from = 0; from < total; from += 1_000) {
                        List<String> wanted = new ArrayList<>();
                        for (int i = from; i < Math.min(total, from + 1_000); i++) {
                            wanted.add("k" + i);
                        }
                        running.store().findByIds(wanted, LogSelection.ALL).kanban().stream()
                                .map(StoredKanban::id)
                                .forEach(ids::add);
                    }
                    return ids.size() == total;
                });
                assertThat(running.store().size().kanbanCount()).isEqualTo(total);
                assertThat(running.store().find(LogSelection.ALL, 10).kanban()).hasSize(10);
            }
        } finally {
            store.destroyForcibly().waitFor();
        }
    }

    /**
     * Starts an external MongoDB if one is configured for the tests, and otherwise the embedded store, as a process.
     */
    private Process startStore(int port) throws IOException {
        Path data = Files.createDirectories(folder.resolve("data"));
        List<String> embedded = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx96m",
                "-cp",
                System.getProperty("java.class.path"),
                "io.aion.store.EmbeddedStoreMain",
                "--port",
                String.valueOf(port),
                "--data",
                data.toString());
        Process process = new ProcessBuilder(TestMongo.command(port, data).orElse(embedded))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
        await().atMost(Duration.ofSeconds(120)).until(() -> listens(port) || !process.isAlive());
        assertThat(process.isAlive())
                .as("output: %s", Files.readString(folder.resolve("output")))
                .isTrue();
        return process;
    }

    private static boolean listens(int port) {
        try (Socket _ = new Socket("127.0.0.1", port)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
