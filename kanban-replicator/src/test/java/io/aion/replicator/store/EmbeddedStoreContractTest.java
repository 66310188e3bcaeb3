package io.aion.replicator.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Runs the inherited database tests on AION's embedded, MongoDB-compatible store, and adds two that need this store. A
 * kanban is a logged message, and the position is the stream offset up to which kanban are stored.
 */
class EmbeddedStoreContractTest extends StoreContract {

    private static EmbeddedStore embedded;

    @BeforeAll
    static void start() {
        embedded = EmbeddedStore.open(StoreOptions.inMemory());
    }

    @AfterAll
    static void stop() {
        embedded.close();
    }

    @Override
    String server() {
        return embedded.url();
    }

    /** Otherwise, a new primary could roll the kanban back while the position says that they are stored. */
    @Test
    void kanbanAreWrittenToAMajorityOfReplicasBeforeThePositionIsStored() throws Exception {
        try (RecordingProxy proxy = new RecordingProxy(URI.create(embedded.url()));
                KanbanStore store = Stores.open(Stores.newDatabase("mongodb://127.0.0.1:" + proxy.port()))) {
            assertThat(store.position("log")).isNull();
            proxy.clearRecording();
            Documents.write(store, List.of(new Document("_id", "k1")));
            store.flush();
            // The command, its collection and its write concern. "_class" is the type hint that Spring Data would add.
            assertThat(proxy.recordedText())
                    .contains("update", "buckets", "majority")
                    .doesNotContain("_class");
        }
    }

    /** The embedded store refuses responses larger than 16 MiB. */
    @Test
    void queriesForLargeKanbanReturnPartialResultsAndRetentionStillWorks() {
        String text = "x".repeat(900_000);
        List<String> ids = new ArrayList<>();
        try (KanbanStore store = Stores.open(Stores.newDatabase(embedded.url()))) {
            store.prepare();
            // 19 kanban of 900 kB exceed one response. All are in the flow (trace) "f", and have the parents "a" and
            // "b".
            for (int i = 0; i < 19; i++) {
                ids.add("k" + i);
                Documents.write(
                        store,
                        List.of(Entries.document(Entries.trail("k" + i, "f", "s", i, "a", "b"), Map.of("text", text))));
                store.flush();
            }
            assertThat(List.of(
                            store.findByFlows(List.of("f"), 100),
                            store.findByIds(ids, LogSelection.ALL),
                            store.findLinkedTo(List.of("b"), 100),
                            store.findChildren(List.of("a"), List.of("f"), 100)))
                    .allSatisfy(found -> {
                        assertThat(found.isComplete()).isFalse();
                        assertThat(found.kanban()).isNotEmpty();
                    });
            assertThat(store.removeOldest(LogSelection.ALL, 18)).isEqualTo(18);
            assertThat(store.find(LogSelection.ALL, 100).kanban())
                    .extracting(StoredKanban::id)
                    .containsExactly("k18");
        }
    }

    /** A TCP proxy that records what a client sends to the store. */
    private static final class RecordingProxy implements AutoCloseable {
        private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
        private final URI store;

        RecordingProxy(URI store) throws IOException {
            this.store = store;
            Thread.ofVirtual().start(this::accept);
        }

        int port() {
            return server.getLocalPort();
        }

        void clearRecording() {
            sent.reset();
        }

        String recordedText() {
            return sent.toString(StandardCharsets.ISO_8859_1);
        }

        private void accept() {
            try {
                while (true) {
                    Socket client = server.accept();
                    Socket target = new Socket(store.getHost(), store.getPort());
                    Thread.ofVirtual().start(() -> copy(client, target, true));
                    Thread.ofVirtual().start(() -> copy(target, client, false));
                }
            } catch (IOException e) {
                // The proxy was closed.
            }
        }

        private void copy(Socket from, Socket to, boolean shouldRecord) {
            byte[] buffer = new byte[8192];
            try (from;
                    to) {
                for (int read = from.getInputStream().read(buffer);
                        read >= 0;
                        read = from.getInputStream().read(buffer)) {
                    if (shouldRecord) {
                        sent.write(buffer, 0, read);
                    }
                    to.getOutputStream().write(buffer, 0, read);
                }
            } catch (IOException e) {
                // One side has disconnected.
            }
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }
}
