package io.aion.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Indexes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.bson.Document;
import org.h2.mvstore.DataUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the embedded MongoDB-compatible store recovers from a damaged data file. */
class DamagedFileTest {

    private static final int DOCUMENTS = 500;

    @TempDir
    Path folder;

    @Test
    void fileThatCannotBeOpenedIsMovedAsideAndTheStoreStartsEmpty() throws IOException {
        // The three damaged files are all zeros, plain text, and a truncated store.
        byte[] cutOff = Arrays.copyOf(fill(), 5_000);
        for (byte[] damaged :
                List.of(new byte[20_000], "no data at all".repeat(1_000).getBytes(UTF_8), cutOff)) {
            Files.write(file(), damaged);
            assertStartsEmpty(EmbeddedStore.open(StoreOptions.inFolder(folder)));
            assertThat(damagedCopy()).hasBinaryContent(damaged);
        }
    }

    @Test
    @Timeout(60)
    void storeRecoversFromDamageThatAQueryFinds() throws Exception {
        byte[] bytes = fill();
        // The middle of the file holds documents, which are not read when the store opens.
        Arrays.fill(bytes, bytes.length / 2, bytes.length / 2 + 100_000, (byte) 0);
        Files.write(file(), bytes);
        Throwable failure;
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inFolder(folder));
                MongoClient client = MongoClients.create(store.url())) {
            assertThatThrownBy(() -> testCollection(client).find().into(new ArrayList<>()))
                    .isInstanceOf(MongoException.class);
            failure = store.awaitFailure();
        }
        assertStartsEmpty(EmbeddedStore.reopen(StoreOptions.inFolder(folder), failure));
        assertThat(damagedCopy()).exists();
    }

    @Test
    void intactFileIsKeptEvenIfAFailureReportedCorruption() throws Exception {
        fill();
        Throwable once = DataUtils.newMVStoreException(DataUtils.ERROR_FILE_CORRUPT, "once");
        assertHasAll(EmbeddedStore.reopen(StoreOptions.inFolder(folder), once));
        assertThat(damagedCopy()).doesNotExist();
    }

    @Test
    void aCopyOfTheStoppedStoreReplacesADamagedFile() throws IOException {
        byte[] backup = fill();
        Files.write(file(), new byte[20_000]);
        assertStartsEmpty(EmbeddedStore.open(StoreOptions.inFolder(folder)));
        Files.write(file(), backup);
        assertHasAll(EmbeddedStore.open(StoreOptions.inFolder(folder)));
    }

    /** Stores the documents with an index on "flow", stops the store, and returns the content of its file. */
    private byte[] fill() throws IOException {
        Random random = new Random(1);
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inFolder(folder));
                MongoClient client = MongoClients.create(store.url())) {
            testCollection(client).createIndex(Indexes.ascending("flow"));
            testCollection(client)
                    .insertMany(IntStream.range(0, DOCUMENTS)
                            .mapToObj(id -> {
                                byte[] body = new byte[4_000];
                                random.nextBytes(body);
                                return new Document("_id", id)
                                        .append("flow", id % 10)
                                        .append("body", body);
                            })
                            .toList());
        }
        return Files.readAllBytes(file());
    }

    private static void assertHasAll(EmbeddedStore opened) {
        try (EmbeddedStore store = opened;
                MongoClient client = MongoClients.create(store.url())) {
            assertThat(testCollection(client).find().into(new ArrayList<>())).hasSize(DOCUMENTS);
            // The indexes on _id and flow.
            assertThat(testCollection(client).listIndexes().into(new ArrayList<>()))
                    .hasSize(2);
            assertThat(testCollection(client).countDocuments(new Document("flow", 3)))
                    .isEqualTo(DOCUMENTS / 10);
        }
    }

    private static void assertStartsEmpty(EmbeddedStore opened) {
        try (EmbeddedStore store = opened;
                MongoClient client = MongoClients.create(store.url())) {
            testCollection(client).insertOne(new Document("_id", -1));
            assertThat(testCollection(client).countDocuments()).isEqualTo(1);
        }
    }

    private static MongoCollection<Document> testCollection(MongoClient client) {
        return client.getDatabase("log").getCollection("kanban");
    }

    private Path file() {
        return folder.resolve("store.mv");
    }

    private Path damagedCopy() {
        return folder.resolve("store.mv.damaged");
    }
}
