package io.aion.replicator.store;

import io.aion.testing.OnMongoDb;
import io.aion.testing.OnServers;
import io.aion.testing.TestMongo;
import org.junit.jupiter.api.Tag;

/** Runs the contract on the server that {@link TestMongo} finds. Fails if that server does not start. */
@OnMongoDb
@OnServers
@Tag("more")
class ServerStoreContractTest extends StoreContract {

    @Override
    String server() {
        return TestMongo.get().url();
    }
}
