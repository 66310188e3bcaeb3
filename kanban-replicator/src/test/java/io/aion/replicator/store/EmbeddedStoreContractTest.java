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

    /** Else a new primary could roll them back, and the position would say that they are stored. */
    @Test
    void aMajorityOfReplicasHasTheKanbanBeforeThePositionIsKept() throws Exception {
        try (Tap tap = new Tap(URI.create(embedded.url()));
                KanbanStore store = Stores.open(Stores.newDatabase("mongodb://127.0.0.1:" + tap.port()))) {
            assertThat(store.position("log")).isNull();
            tap.forget();
            Documents.write(store, List.of(new Document("_id", "k1")));
            store.flush();
            assertThat(tap.seen()).contains("update", "buckets", "majority").doesNotContain("_class");
        }
    }

    /** This store refuses an answer of more than 16 MiB. */
    @Test
    void flowsOfLargeKanbanAreFoundInPartAndTheOldestGoAllTheSame() {
        String text = "x".repeat(900_000);
        List<String> ids = new ArrayList<>();
        try (KanbanStore store = Stores.open(Stores.newDatabase(embedded.url()))) {
            store.prepare();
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

    /** What a client sends to the store, on its way there. */
    private static final class Tap implements AutoCloseable {
        private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
        private final URI store;

        Tap(URI store) throws IOException {
            this.store = store;
            Thread.ofVirtual().start(this::accept);
        }

        int port() {
            return server.getLocalPort();
        }

        void forget() {
            sent.reset();
        }

        String seen() {
            return sent.toString(StandardCharsets.ISO_8859_1);
        }

        private void accept() {
            try {
                while (true) {
                    Socket client = server.accept();
                    Socket target = new Socket(store.getHost(), store.getPort());
                    Thread.ofVirtual().start(() -> pass(client, target, true));
                    Thread.ofVirtual().start(() -> pass(target, client, false));
                }
            } catch (IOException e) {
                // closed
            }
        }

        private void pass(Socket from, Socket to, boolean note) {
            byte[] buffer = new byte[8192];
            try (from;
                    to) {
                for (int read = from.getInputStream().read(buffer);
                        read >= 0;
                        read = from.getInputStream().read(buffer)) {
                    if (note) {
                        sent.write(buffer, 0, read);
                    }
                    to.getOutputStream().write(buffer, 0, read);
                }
            } catch (IOException e) {
                // one of them has gone
            }
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }
}
