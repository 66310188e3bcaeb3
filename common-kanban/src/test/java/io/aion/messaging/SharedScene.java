package io.aion.messaging;

import io.aion.testing.OnRabbitMq;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** Shares one {@link BrokerScene} among the tests of a class. Each test uses its own queues and exchanges. */
@OnRabbitMq
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SharedScene {

    protected BrokerScene scene;

    @BeforeAll
    void openScene() throws Exception {
        scene = new BrokerScene();
    }

    @AfterAll
    void closeScene() throws Exception {
        scene.close();
    }
}
