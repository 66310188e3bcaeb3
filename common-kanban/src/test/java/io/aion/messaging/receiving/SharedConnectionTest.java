package io.aion.messaging.receiving;

import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.BrokerScene;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.SharedScene;
import io.aion.messaging.connection.BrokerConnection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SharedConnectionTest extends SharedScene {

    /** Consumers run on the thread that reads RabbitMQ's answers, so one that waits makes RabbitMQ seem slow. */
    @Test
    void aReaderThatEndsWhileItsChannelOpensLeavesTheConnectionToTheOthers() throws Exception {
        String queue = scene.before("stays", 1);
        List<Delivery> got = BrokerScene.shared();
        Semaphore turns = new Semaphore(0);
        try (BrokerConnection shared = BrokerConnection.openDirect(scene.address, "test")) {
            KanbanReader staying = reader(shared, queue, delivery -> {
                got.add(delivery);
                turns.acquireUninterruptibly();
            });
            scene.fill(queue, 0, 1);
            soon().until(() -> got.size() == 1);
            KanbanReader leaving = reader(shared, scene.before("leaves", 1), _ -> {});
            scene.fill(queue, 1, 2);

            leaving.closeAsync();
            turns.release();

            soon().during(Duration.ofSeconds(3)).until(() -> got.size() == 2);
            turns.release(2);
            scene.fill(queue, 2, 3);
            soon().until(() -> got.size() == 3);
            assertThat(staying.stats().subscriptions()).isOne();
        }
    }

    @Test
    void aReaderThatLeavesWaitsForASlowRabbitMqAndKeepsTheConnection() throws Exception {
        String queue = scene.before("slow", 1);
        Semaphore turns = new Semaphore(0);
        try (BrokerConnection shared = BrokerConnection.openDirect(scene.address, "test")) {
            KanbanReader staying = reader(shared, queue, _ -> turns.acquireUninterruptibly());
            KanbanReader leaving = reader(shared, scene.before("waits", 1), _ -> {});
            soon().until(() -> leaving.isReading() && staying.isReading());
            scene.fill(queue, 0, 1);
            soon().until(turns::hasQueuedThreads);

            Thread closing = Thread.ofVirtual().start(leaving::closeAndAwaitRequeue);
            assertThat(closing.join(Duration.ofSeconds(3))).isFalse();
            turns.release(2);
            closing.join();

            scene.fill(queue, 1, 2);
            soon().until(() -> staying.stats().delivered() == 2);
            assertThat(staying.stats().subscriptions()).isOne();
        }
    }

    private static KanbanReader reader(BrokerConnection connection, String queue, Consumer<Delivery> consumer) {
        ReaderSettings settings = ReaderSettings.DEFAULT.withMaxPrefetch(4);
        return KanbanReader.open(connection, null, queue, settings, consumer, BrokerScene.CLOCK);
    }
}
