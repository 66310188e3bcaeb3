package io.aion.replicator;

import io.aion.replicator.store.KanbanStore;
import io.aion.spring.mongo.StoreDatabase;
import java.time.Duration;
import java.util.UUID;

/** Opens stores for tests, each in its own database. */
public final class Stores {

    private Stores() {}

    public static String newDatabase(String server) {
        return server + "/test-" + UUID.randomUUID();
    }

    public static KanbanStore open(String url) {
        return new KanbanStore(StoreDatabase.connect(url, Duration.ofSeconds(10)), Duration.ofSeconds(60), 8 << 20);
    }
}
