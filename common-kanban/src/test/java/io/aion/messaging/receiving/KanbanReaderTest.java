package io.aion.messaging.receiving;

import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.SharedScene;
import io.aion.topology.Names;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests how a reader delivers kanban (messages) from a real RabbitMQ: order, duplicates, acknowledgements and recovery.
 *
 * <p>{@code scene.before} declares the input queue of a service's instance, and {@code scene.publish} takes the queue,
 * content type, id and body. {@code scene.fill(queue, 0, 3)} publishes the kanban numbered 0 to 2, and
 * {@code handedOut} returns the numbers of deliveries.
 */
class KanbanReaderTest extends SharedScene {

    @Test
    void readerSetsTheProcessNumberAndDeviceOfItsOwnInstance() throws Exception {
        String queue = scene.before("numbers", 2);
        scene.publish(
                queue,
                "application/json",
                "a",
                KanbanCodec.toJson(Kanban.empty()
                        .withProcessNumber(7)
                        .withNextDeviceName("elsewhere")
                        .withConnectionKey("k")));
        List<Delivery> received = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT.withDeviceName("here"), received::add)) {
            soon().until(() -> received.size() == 1);
            Delivery delivery = received.getFirst();
            assertThat(delivery.kanban())
                    .isEqualTo(Kanban.empty()
                            .withProcessNumber(2)
                            .withNextDeviceName("here")
                            .withConnectionKey("k"));
            assertThat(delivery.instanceNumber()).isEqualTo(2);
            assertThat(delivery.isRedelivered()).isFalse();
            delivery.acknowledge();
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    /** The first delivery races with the reply to the subscription, so the test runs several rounds. */
    @Test
    void readerReportsThatItIsReadingByTheFirstDelivery() throws Exception {
        String queue = scene.before("reading", 1);
        for (int round = 0; round < 30; round++) {
            scene.fill(queue, round, round + 1);
            CompletableFuture<KanbanReader> opened = new CompletableFuture<>();
            CompletableFuture<Boolean> reading = new CompletableFuture<>();
            try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, delivery -> {
                reading.complete(opened.join().isReading());
                delivery.acknowledge();
            })) {
                opened.complete(reader);
                assertThat(reading.get(1, TimeUnit.MINUTES)).isTrue();
            }
        }
    }

    @Test
    void theOrderSurvivesSeveralRestarts() throws Exception {
        String queue = scene.before("restarts", 1);
        scene.fill(queue, 0, 70);
        // Each reader acknowledges one kanban, so the next reader starts one further on.
        for (int handled = 0; handled < 4; handled++) {
            List<Delivery> received = BrokerScene.shared();
            KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, received::add);
            // The default prefetch is 64, and each acknowledgement admits one more kanban.
            soon().until(() -> received.size() == 64);
            received.getFirst().acknowledge();
            soon().until(() -> received.size() == 65);
            reader.close(Duration.ZERO);
            assertThat(BrokerScene.handedOut(received))
                    .isEqualTo(BrokerScene.upTo(70).subList(handled, handled + 65));
        }
    }

    @Test
    void duplicateIdIsAcknowledgedWithoutDelivery() throws Exception {
        String queue = scene.before("known", 1);
        List<Delivery> received = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT.withRemembered(2), received::add)) {
            for (String id : List.of("a", "a", "b", "c")) {
                scene.publish(queue, "application/json", id, "{}");
            }
            soon().until(() -> settleAll(received, 3));
            soon().until(() -> reader.stats().duplicates() == 1);
            scene.publish(queue, "application/json", "c", "{}");
            soon().until(() -> reader.stats().duplicates() == 2);
            // The reader remembers only two ids, so it has forgotten "a".
            scene.publish(queue, "application/json", "a", "{}");
            soon().until(() -> settleAll(received, 4));
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    @Test
    void duplicateOfAnUnsettledKanbanIsAcknowledgedWithTheOriginal() throws Exception {
        String queue = scene.before("copies", 1);
        List<Delivery> received = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, received::add)) {
            // The reader prefetches several kanban only after it has settled the first.
            scene.publish(queue, "application/json", "first", "{}");
            soon().until(() -> reader.isReading() && settleAll(received, 1));
            scene.publish(queue, "application/json", "a", "{}");
            scene.publish(queue, "application/json", "a", "{}");
            scene.publish(queue, "application/json", "b", "{}");
            // "first", one "a" and "b".
            soon().until(() -> received.size() == 3);
            assertThat(reader.stats().duplicates()).isEqualTo(1);
            received.forEach(Delivery::acknowledge);
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    @Test
    void kanbanSettledOutOfOrderAreAcknowledgedIndividually() throws Exception {
        String queue = scene.before("order", 1);
        scene.fill(queue, 0, 4);
        List<Delivery> received = BrokerScene.shared();
        KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT.withMaxPrefetch(4), received::add);
        soon().until(() -> received.size() == 4);
        received.getFirst().acknowledge();
        // Only kanban 2 stays unacknowledged. Acknowledging kanban 1 twice is harmless.
        received.get(3).acknowledge();
        received.get(1).acknowledge();
        received.get(1).acknowledge();
        reader.close(Duration.ofMillis(100));
        soon().until(() -> scene.host.countMessages(queue) == 1);
        List<Delivery> rest = BrokerScene.shared();
        try (KanbanReader next = scene.reader(queue, ReaderSettings.DEFAULT, rest::add)) {
            soon().until(() -> settleAll(rest, 1));
        }
        assertThat(BrokerScene.handedOut(rest)).containsExactly(2L);
    }

    @Test
    void redeliveriesAfterALostConnectionAreRecognizedAsDuplicates() throws Exception {
        String queue = scene.before("lost", 1);
        scene.fill(queue, 0, 10);
        List<Delivery> received = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT.withMaxPrefetch(4), received::add)) {
            soon().until(() -> reader.isReading() && received.size() == 4);
            received.getFirst().acknowledge();
            soon().until(() -> received.size() == 5);
            scene.host.closeConnections();
            scene.reconnect();
            // Kanban 1 is acknowledged after its channel is lost, and 2 to 4 after RabbitMQ has redelivered them.
            received.get(1).acknowledge();
            soon().until(() -> reader.stats().subscriptions() >= 2);
            soon().until(() -> {
                List.copyOf(received).forEach(Delivery::acknowledge);
                return received.size() == 10;
            });
            List.copyOf(received).forEach(Delivery::acknowledge);
            assertThat(BrokerScene.handedOut(received))
                    .as("the consumer gets each kanban once, in order")
                    .isEqualTo(BrokerScene.upTo(10));
            assertThat(reader.stats().duplicates()).isPositive();
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    @Test
    void kanbanIsRedeliveredAfterAnOutOfMemoryError() throws Exception {
        String queue = scene.before("memory", 1);
        scene.fill(queue, 0, 3);
        List<Delivery> received = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, delivery -> {
            received.add(delivery);
            if (received.size() == 2) {
                throw new OutOfMemoryError("on purpose");
            }
            delivery.acknowledge();
        })) {
            soon().until(() -> reader.stats().handled() == 3);
        }
        // A kanban that was already prefetched may arrive before the redelivery.
        assertThat(BrokerScene.handedOut(received)).containsExactlyInAnyOrder(0L, 1L, 1L, 2L);
    }

    @Test
    void readerWaitsForAMissingOrDeletedQueue() throws Exception {
        List<Delivery> received = BrokerScene.shared();
        String queue = Names.beforeQueue("late", 1);
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, d -> {
            received.add(d);
            d.acknowledge();
        })) {
            scene.before("late", 1);
            scene.fill(queue, 0, 1);
            soon().until(() -> received.size() == 1);
            soon().until(reader::isReading);
            scene.channel.queueDelete(queue);
            // RabbitMQ 3.10 does not notify the consumer if its queue is recreated immediately.
            soon().until(() -> !reader.isReading());
            scene.before("late", 1);
            scene.fill(queue, 1, 2);
            soon().until(() -> received.size() == 2);
            soon().until(() -> reader.stats().subscriptions() >= 2);
        }
    }

    /** A foreign body is JSON without any field of a kanban. */
    @Test
    void aForeignBodyIsPresentedAsMetadata() throws Exception {
        String queue = scene.before("foreign", 1);
        scene.publish(queue, "application/json", "a", "{\"camera\":3}");
        List<Delivery> received = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, received::add)) {
            soon().until(() -> received.size() == 1);
            assertThat(received.getFirst().isForeign()).isTrue();
            assertThat(received.getFirst().kanban())
                    .isEqualTo(Kanban.of(Map.of("camera", 3)).withProcessNumber(1));
            received.getFirst().acknowledge();
        }
    }

    @Test
    void idleMeansThatTheQueueStayedEmpty() throws Exception {
        String queue = scene.before("idle", 1);
        scene.fill(queue, 0, 50);
        List<Delivery> received = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, d -> {
            received.add(d);
            d.acknowledge();
        })) {
            soon().until(() -> received.size() == 50);
            long before = System.nanoTime();
            scene.publish(queue, "application/json", "last", "{}");
            soon().until(() -> received.size() == 51);
            assertThat(reader.awaitIdle(Duration.ofMillis(300))).isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
        }
    }

    /** Acknowledges the deliveries received so far, and returns whether there were at least {@code expected}. */
    private static boolean settleAll(List<Delivery> received, int expected) {
        List<Delivery> snapshot = List.copyOf(received);
        snapshot.forEach(Delivery::acknowledge);
        return snapshot.size() >= expected;
    }
}
