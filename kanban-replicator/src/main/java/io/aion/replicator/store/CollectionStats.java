package io.aion.replicator.store;

import com.mongodb.MongoCommandException;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.CountOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.event.ConnectionPoolClearedEvent;
import com.mongodb.event.ConnectionPoolListener;
import java.util.concurrent.atomic.AtomicLong;
import org.bson.Document;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The count and size of one collection. MongoDB saves both only at its checkpoints, so after a kill they are wrong by the writes of up
 * to a minute, and stay so. Its manual names {@code validate} as the cure. That locks the collection, so it runs only if the count is
 * wrong, which is checked at the start and after each lost connection.
 */
final class CollectionStats implements ConnectionPoolListener {

    private static final Logger log = LoggerFactory.getLogger(CollectionStats.class);

    private final String collection;
    private final AtomicLong connectionsLost = new AtomicLong();
    private volatile long checkedAfter = -1;

    CollectionStats(String collection) {
        this.collection = collection;
    }

    @Override
    public void connectionPoolCleared(ConnectionPoolClearedEvent event) {
        connectionsLost.incrementAndGet();
    }

    /** The answer to {@code collStats}, with {@code count} and {@code size}. */
    Document read(MongoDatabase database) {
        long lost = connectionsLost.get();
        Document stats = ask(database);
        // The embedded store and FerretDB have another engine, and keep no numbers apart from their data.
        if (lost == checkedAfter || !stats.containsKey("wiredTiger")) {
            return stats;
        }
        long counted = database.getCollection(collection)
                .countDocuments(new Document(), new CountOptions().hint(Indexes.ascending(Fields.ID)));
        // Documents may come meanwhile.
        if (counted < count(stats) || counted > count(ask(database))) {
            correct(database, count(stats), counted);
        }
        checkedAfter = lost;
        return ask(database);
    }

    /** Whether the store is a MongoDB with its usual engine. The collection must exist. */
    boolean isWiredTiger(MongoDatabase database) {
        return ask(database).containsKey("wiredTiger");
    }

    private void correct(MongoDatabase database, long believed, long counted) {
        log.info("MongoDB counts {} documents in {} and has {}: validating it", believed, collection, counted);
        try {
            database.runCommand(new Document("validate", collection));
        } catch (MongoCommandException e) {
            log.warn(
                    "the log's limits go by a wrong count until you run db.{}.validate() in mongosh: {}",
                    collection,
                    e.getErrorMessage());
        }
    }

    private Document ask(MongoDatabase database) {
        return database.runCommand(new Document("collStats", collection));
    }

    private static long count(Document stats) {
        return stats.get("count") instanceof Number number ? number.longValue() : 0;
    }
}
