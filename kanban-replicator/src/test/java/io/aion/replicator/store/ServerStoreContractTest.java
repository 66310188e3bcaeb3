package io.aion.replicator.store;

import io.aion.testing.OnMongoDb;
import io.aion.testing.OnServers;
import io.aion.testing.TestMongo;
import org.junit.jupiter.api.Tag;

/**
 * Runs the database tests of {@code StoreContract} on a real MongoDB or FerretDB server, which {@code TestMongo} finds.
 * Fails if that server does not start.
 */
@OnMongoDb
@OnServers
@Tag("more")
class ServerStoreContractTest extends StoreContract {

    @Override
    String server() {
        return TestMongo.get().url();
    }
}
