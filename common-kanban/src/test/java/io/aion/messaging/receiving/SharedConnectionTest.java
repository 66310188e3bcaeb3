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

/**
 * Tests that closing one reader does not disturb another on the same RabbitMQ connection: the remaining reader never
 * has to subscribe again. {@code scene.before} declares an input queue, and {@code scene.fill(queue, 0, 1)} publishes
 * message number 0.
 */
class SharedConnectionTest extends SharedScene {

    /** Consumers run on the thread that reads RabbitMQ's replies, so a blocked consumer simulates a slow RabbitMQ. */
    @Test
    void readerClosedWhileItsChannelOpensKeepsTheSharedConnectionOpen() throws Exception {
        String queue = scene.before("stays", 1);
        List<Delivery> received = BrokerScene.shared();
        Semaphore permits = new Semaphore(0);
        try (BrokerConnection shared = BrokerConnection.openDirect(scene.address, "test")) {
            KanbanReader staying = reader(shared, queue, delivery -> {
                received.add(delivery);
                permits.acquireUninterruptibly();
            });
            scene.fill(queue, 0, 1);
            soon().until(() -> received.size() == 1);
            KanbanReader leaving = reader(shared, scene.before("leaves", 1), _ -> {});
            scene.fill(queue, 1, 2);

            leaving.closeAsync();
            permits.release();

            soon().during(Duration.ofSeconds(3)).until(() -> received.size() == 2);
            permits.release(2);
            scene.fill(queue, 2, 3);
            soon().until(() -> received.size() == 3);
            assertThat(staying.stats().subscriptions()).isOne();
        }
    }

    @Test
    void closingReaderWaitsForASlowRabbitMqAndKeepsTheConnectionOpen() throws Exception {
        String queue = scene.before("slow", 1);
        Semaphore permits = new Semaphore(0);
        try (BrokerConnection shared = BrokerConnection.openDirect(scene.address, "test")) {
            KanbanReader staying = reader(shared, queue, _ -> permits.acquireUninterruptibly());
            KanbanReader leaving = reader(shared, scene.before("waits", 1), _ -> {});
            soon().until(() -> leaving.isReading() && staying.isReading());
            scene.fill(queue, 0, 1);
            soon().until(permits::hasQueuedThreads);

            Thread closing = Thread.ofVirtual().start(leaving::closeAndAwaitRequeue);
            assertThat(closing.join(Duration.ofSeconds(3))).isFalse();
            permits.release(2);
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
