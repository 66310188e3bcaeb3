package io.aion.replicator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.mongodb.ConnectionString;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.aion.replicator.store.KanbanStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.bson.BsonDocument;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two buckets of whole batches that release 33a86859 wrote, and that release's responses to queries about them. No
 * later release can regenerate this file.
 *
 * <p>The buckets hold 80 flows through sensor, control and valve: 40 starting at {@link Entries#START}, and 40 ten
 * seconds later. Reading N has {@code "names": "operator N"}. The valve sent receipts. The second batch of control had
 * no summary, and has one invalid body.
 */
public final class StoredBatches {

    private StoredBatches() {}

    /** Returns the collections as Extended JSON, and the recorded responses {@code kanban} and {@code traces}. */
    public static JsonNode read() throws IOException {
        try (InputStream in = new GZIPInputStream(
                requireNonNull(StoredBatches.class.getResourceAsStream("/33a86859-whole-batches.json.gz")))) {
            return JsonMapper.shared().readTree(new String(in.readAllBytes(), UTF_8));
        }
    }

    /** Creates a store with these buckets on the given server. */
    public static KanbanStore open(String server) throws IOException {
        String url = Stores.newDatabase(server);
        JsonNode file = read();
        try (MongoClient client = MongoClients.create(url)) {
            MongoDatabase database = client.getDatabase(requireNonNull(new ConnectionString(url).getDatabase()));
            for (String name : List.of("bucketHeaders", "buckets")) {
                for (JsonNode document : file.path(name)) {
                    database.getCollection(name, BsonDocument.class).insertOne(BsonDocument.parse(document.toString()));
                }
            }
        }
        KanbanStore store = Stores.open(url);
        store.prepare();
        return store;
    }
}
