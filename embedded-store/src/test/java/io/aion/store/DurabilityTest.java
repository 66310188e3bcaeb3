package io.aion.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.ReplaceOptions;
import io.aion.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the embedded MongoDB-compatible store keeps across kills and restarts, and how large its file grows. */
class DurabilityTest {

    /** The long form of this test uses 20 kills. */
    private static final int KILLS = Integer.getInteger("aion.kills", 4);

    private static final int BATCH = 40;

    @TempDir
    Path folder;

    /**
     * Writes batches and an offset after each, as the replicator does, and kills the store at a random time. After the
     * restart, every document before the stored offset must exist, and all indexes must agree.
     */
    @Test
    @Tag("more")
    void killLosesNoAcknowledgedWriteAndNoOffsetIsAheadOfItsBatch() {
        Seeds.once(this::killRepeatedlyAndCheck);
    }

    private void killRepeatedlyAndCheck(Random random) throws Exception {
        int written = 0;
        for (int kill = 0; kill < KILLS; kill++) {
            Path ready = folder.resolve("ready" + kill);
            Process process = start(ready);
            try (MongoClient client = MongoClients.create("mongodb://127.0.0.1:" + port(process, ready))) {
                MongoDatabase database = client.getDatabase("log");
                int offset = check(database, written);
                written = writeUntilKilled(database, offset, process, random);
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
        Process process = start(folder.resolve("last"));
        try (MongoClient client = MongoClients.create("mongodb://127.0.0.1:" + port(process, folder.resolve("last")))) {
            check(client.getDatabase("log"), written);
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(written)
                .as("documents written, more than one batch per kill")
                .isGreaterThan(KILLS * BATCH);
    }

    /**
     * Checks that the stored offset covers all acknowledged writes, and that each index finds every document before it.
     * The documents of a batch share one "flow" value. Returns the offset.
     */
    private static int check(MongoDatabase database, int acknowledged) {
        Document position = database.getCollection("offset").find().first();
        int offset = position == null ? 0 : position.getInteger("next");
        MongoCollection<Document> kanban = database.getCollection("kanban");
        assertThat(offset).isGreaterThanOrEqualTo(acknowledged);
        List<Integer> byId = ids(kanban, new Document("_id", new Document("$lt", offset)), "_id");
        List<Integer> byTime = ids(kanban, new Document("at", new Document("$lt", offset)), "at");
        assertThat(byId).hasSize(offset);
        assertThat(byTime).isEqualTo(byId);
        for (int flow = 0; flow * BATCH < offset; flow++) {
            assertThat(kanban.countDocuments(new Document("flow", "f" + flow)))
                    .as("flow %d", flow)
                    .isEqualTo(BATCH);
        }
        return offset;
    }

    private static List<Integer> ids(MongoCollection<Document> kanban, Document query, String order) {
        return kanban.find(query)
                .sort(new Document(order, 1))
                .map(document -> document.getInteger("_id"))
                .into(new ArrayList<>());
    }

    /**
     * Returns the last acknowledged offset. The kill comes a random time after some batches, so that even a slow
     * machine has written something.
     */
    private static int writeUntilKilled(MongoDatabase database, int from, Process process, Random random) {
        MongoCollection<Document> kanban = database.getCollection("kanban");
        kanban.createIndex(Indexes.ascending("flow"));
        kanban.createIndex(Indexes.descending("at"));
        // Removes the documents that were written after the last stored offset.
        kanban.deleteMany(new Document("_id", new Document("$gte", from)));
        MongoCollection<Document> offset = database.getCollection("offset").withWriteConcern(WriteConcern.JOURNALED);
        int batches = 2 + random.nextInt(100);
        long killDelayNanos = random.nextLong(Duration.ofMillis(50).toNanos());
        int acknowledged = from;
        try {
            while (true) {
                List<Document> batch = new ArrayList<>();
                for (int i = 0; i < BATCH; i++) {
                    int id = acknowledged + i;
                    batch.add(new Document("_id", id)
                            .append("flow", "f" + id / BATCH)
                            .append("at", id)
                            .append("text", "some text that is as long as a small kanban"));
                }
                kanban.insertMany(batch);
                offset.replaceOne(
                        new Document("_id", "log"),
                        new Document("next", acknowledged + BATCH),
                        new ReplaceOptions().upsert(true));
                acknowledged += BATCH;
                if (acknowledged == from + batches * BATCH) {
                    CompletableFuture.delayedExecutor(killDelayNanos, TimeUnit.NANOSECONDS)
                            .execute(process::destroyForcibly);
                }
            }
        } catch (MongoException killed) {
            // If the exception had another cause than the kill, the process would still be alive.
            await().atMost(Duration.ofSeconds(30)).until(() -> !process.isAlive());
        }
        return acknowledged;
    }

    /** Starts the store in its own JVM, which writes its port to the file {@code ready}. */
    private Process start(Path ready) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx96m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        EmbeddedStoreMain.class.getName(),
                        "--port",
                        "0",
                        "--data",
                        folder.resolve("data").toString(),
                        "--ready-file",
                        ready.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
    }

    private int port(Process process, Path ready) throws IOException {
        await().atMost(Duration.ofSeconds(60)).until(() -> Files.exists(ready) || !process.isAlive());
        assertThat(ready)
                .as("output: %s", Files.readString(folder.resolve("output")))
                .exists();
        return Integer.parseInt(Files.readString(ready).strip());
    }

    @Test
    void unjournaledWriteBecomesDurableShortlyAfterwards() throws Exception {
        Path ready = folder.resolve("ready");
        Process process = start(ready);
        Path file = folder.resolve("data").resolve("store.mv");
        try (MongoClient client = MongoClients.create("mongodb://127.0.0.1:" + port(process, ready))) {
            MongoCollection<Document> collection = client.getDatabase("d").getCollection("c");
            collection.insertOne(new Document("_id", 1));
            // The modification time changes when a commit starts, so only the content shows that it is complete.
            await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> documentsInCopyOf(file) == 1);
        } finally {
            process.destroyForcibly().waitFor();
        }
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inFolder(folder.resolve("data")));
                MongoClient client = MongoClients.create(store.url())) {
            assertThat(client.getDatabase("d").getCollection("c").countDocuments())
                    .isEqualTo(1);
        }
    }

    private int documentsInCopyOf(Path file) throws IOException {
        Path data = Files.createTempDirectory(folder, "copy");
        Files.copy(file, data.resolve(StoreFile.FILE_NAME));
        try (StoreFile copy = StoreFile.open(StoreOptions.inFolder(data), _ -> {})) {
            return copy.openDocumentMap(FileBackedDatabase.DOCUMENTS_PREFIX + "d.c")
                    .size();
        }
    }

    @Test
    void largeDocumentsAreWrittenOnceAndCountedCorrectlyAfterARestart() {
        Random random = new Random(1);
        for (int start = 1; start <= 2; start++) {
            try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inFolder(folder));
                    MongoClient client = MongoClients.create(store.url())) {
                MongoCollection<Document> large =
                        client.getDatabase("log").getCollection("large").withWriteConcern(WriteConcern.JOURNALED);
                for (int i = 0; i < 10; i++) {
                    byte[] bytes = new byte[100_000];
                    random.nextBytes(bytes);
                    large.insertOne(new Document("data", bytes));
                }
                assertThat(large.estimatedDocumentCount()).isEqualTo(10L * start);
                assertThat(large.find().into(new ArrayList<>())).hasSize(10 * start);
                // Each start adds 1 MB of documents, and may add 30 % of overhead.
                assertThat(store.fileBytes()).isLessThan(1_300_000L * start);
            }
        }
    }

    @Test
    void aSecondStoreOnTheSameDataIsRefusedWithTheReason() {
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inFolder(folder))) {
            assertThatThrownBy(() -> EmbeddedStore.open(StoreOptions.inFolder(folder)))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining(folder.toString())
                    .hasMessageContaining("another store");
            // The first store is still open.
            assertThat(store.port()).isPositive();
        }
    }

    @Test
    void fileSizeStaysBoundedWhileDocumentsAreInsertedAndDeleted() throws Exception {
        long written = 0;
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inFolder(folder));
                MongoClient client = MongoClients.create(store.url())) {
            MongoCollection<Document> collection =
                    client.getDatabase("d").getCollection("c").withWriteConcern(WriteConcern.JOURNALED);
            Random random = new Random(1);
            long start = System.nanoTime();
            // Runs for longer than replaced chunks are retained, and writes many times the live data (2 MB).
            for (int round = 0;
                    System.nanoTime() - start < Duration.ofSeconds(10).toNanos();
                    round++) {
                byte[] bytes = new byte[100_000];
                random.nextBytes(bytes);
                collection.insertOne(new Document("_id", round).append("bytes", bytes));
                collection.deleteOne(new Document("_id", round - 20));
                written += bytes.length;
            }
            // The file stays below 60 % of the bytes written, or below 20 MB if the machine wrote little.
            assertThat(store.fileBytes()).isLessThan(Math.max(20_000_000, written * 6 / 10));
        }
    }
}
