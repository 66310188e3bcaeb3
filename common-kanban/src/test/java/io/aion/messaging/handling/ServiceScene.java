package io.aion.messaging.handling;

import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payloads;
import io.aion.messaging.BrokerScene;
import io.aion.testing.OnRabbitMq;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test its own {@link BrokerScene} with a single instance of the service {@code b}. */
@OnRabbitMq
abstract class ServiceScene {

    /** A payload store for tests whose kanban have no payloads. */
    static final Payloads NO_PAYLOADS = new Payloads(
            "b_1", Path.of("/nowhere"), Cache.at(CacheSettings.NONE), CacheSettings.NONE, Clock.systemUTC());

    BrokerScene scene;

    /** The input queue of the instance. */
    String queue;

    /** The queue that collects all outputs of the instance. */
    String finished;

    @BeforeEach
    void openScene() throws Exception {
        scene = new BrokerScene();
        queue = scene.before("b", 1);
        finished = scene.after("b");
    }

    @AfterEach
    void closeScene() throws Exception {
        scene.close();
    }
}
