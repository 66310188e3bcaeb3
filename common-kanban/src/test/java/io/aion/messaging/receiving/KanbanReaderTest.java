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

class KanbanReaderTest extends SharedScene {

    @Test
    void numberAndDeviceAreThoseOfTheQueue() throws Exception {
        String queue = scene.before("numbers", 2);
        scene.publish(
                queue,
                "application/json",
                "a",
                KanbanCodec.toJson(Kanban.empty()
                        .withProcessNumber(7)
                        .withNextDeviceName("elsewhere")
                        .withConnectionKey("k")));
        List<Delivery> got = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT.withDeviceName("here"), got::add)) {
            soon().until(() -> got.size() == 1);
            Delivery delivery = got.getFirst();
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

    /** A waiting kanban and the answer to the subscription arrive together, on two threads; so it takes several rounds. */
    @Test
    void aReaderThatPassesAKanbanOnSaysThatItReads() throws Exception {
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
        for (int handled = 0; handled < 4; handled++) {
            List<Delivery> got = BrokerScene.shared();
            KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, got::add);
            soon().until(() -> got.size() == 64);
            got.getFirst().acknowledge();
            soon().until(() -> got.size() == 65);
            reader.close(Duration.ZERO);
            assertThat(BrokerScene.handedOut(got))
                    .isEqualTo(BrokerScene.upTo(70).subList(handled, handled + 65));
        }
    }

    @Test
    void aKnownIdIsAcknowledgedWithoutHandingItOut() throws Exception {
        String queue = scene.before("known", 1);
        List<Delivery> got = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT.withRemembered(2), got::add)) {
            for (String id : List.of("a", "a", "b", "c")) {
                scene.publish(queue, "application/json", id, "{}");
            }
            soon().until(() -> settleAll(got, 3));
            soon().until(() -> reader.stats().duplicates() == 1);
            scene.publish(queue, "application/json", "c", "{}");
            soon().until(() -> reader.stats().duplicates() == 2);
            // Only so many are remembered: a is the third last.
            scene.publish(queue, "application/json", "a", "{}");
            soon().until(() -> settleAll(got, 4));
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    @Test
    void aCopyOfOneInHandIsAcknowledgedWithIt() throws Exception {
        String queue = scene.before("copies", 1);
        List<Delivery> got = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, got::add)) {
            scene.publish(queue, "application/json", "first", "{}");
            soon().until(() -> reader.isReading() && settleAll(got, 1));
            scene.publish(queue, "application/json", "a", "{}");
            scene.publish(queue, "application/json", "a", "{}");
            scene.publish(queue, "application/json", "b", "{}");
            soon().until(() -> got.size() == 3);
            assertThat(reader.stats().duplicates()).isEqualTo(1);
            got.forEach(Delivery::acknowledge);
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    @Test
    void settledOutOfOrderEachIsAcknowledgedByItself() throws Exception {
        String queue = scene.before("order", 1);
        scene.fill(queue, 0, 4);
        List<Delivery> got = BrokerScene.shared();
        KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT.withMaxPrefetch(4), got::add);
        soon().until(() -> got.size() == 4);
        got.getFirst().acknowledge();
        got.get(3).acknowledge();
        got.get(1).acknowledge();
        got.get(1).acknowledge();
        reader.close(Duration.ofMillis(100));
        soon().until(() -> scene.host.countMessages(queue) == 1);
        List<Delivery> rest = BrokerScene.shared();
        try (KanbanReader next = scene.reader(queue, ReaderSettings.DEFAULT, rest::add)) {
            soon().until(() -> settleAll(rest, 1));
        }
        assertThat(BrokerScene.handedOut(rest)).containsExactly(2L);
    }

    @Test
    void afterALostConnectionWhatWasHandledMeanwhileIsKnown() throws Exception {
        String queue = scene.before("lost", 1);
        scene.fill(queue, 0, 10);
        List<Delivery> got = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT.withMaxPrefetch(4), got::add)) {
            soon().until(() -> reader.isReading() && got.size() == 4);
            got.getFirst().acknowledge();
            soon().until(() -> got.size() == 5);
            scene.host.closeConnections();
            scene.reconnect();
            // Kanban 1 is settled while nothing can be acknowledged, 2 to 4 after their second delivery.
            got.get(1).acknowledge();
            soon().until(() -> reader.stats().subscriptions() >= 2);
            soon().until(() -> {
                List.copyOf(got).forEach(Delivery::acknowledge);
                return got.size() == 10;
            });
            List.copyOf(got).forEach(Delivery::acknowledge);
            assertThat(BrokerScene.handedOut(got))
                    .as("each handed out once, in order")
                    .isEqualTo(BrokerScene.upTo(10));
            assertThat(reader.stats().duplicates()).isPositive();
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    @Test
    void oneWhoseReceiverRunsOutOfMemoryComesAgain() throws Exception {
        String queue = scene.before("memory", 1);
        scene.fill(queue, 0, 3);
        List<Delivery> got = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, delivery -> {
            got.add(delivery);
            if (got.size() == 2) {
                throw new OutOfMemoryError("on purpose");
            }
            delivery.acknowledge();
        })) {
            soon().until(() -> reader.stats().handled() == 3);
        }
        // What was on its way already may come before it.
        assertThat(BrokerScene.handedOut(got)).containsExactlyInAnyOrder(0L, 1L, 1L, 2L);
    }

    @Test
    void aQueueThatIsNotThereYetOrNoLongerIsWaitedFor() throws Exception {
        List<Delivery> got = BrokerScene.shared();
        String queue = Names.beforeQueue("late", 1);
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, d -> {
            got.add(d);
            d.acknowledge();
        })) {
            scene.before("late", 1);
            scene.fill(queue, 0, 1);
            soon().until(() -> got.size() == 1);
            soon().until(reader::isReading);
            scene.channel.queueDelete(queue);
            // RabbitMQ 3.10 never tells the consumer of a queue that is made again in the same moment.
            soon().until(() -> !reader.isReading());
            scene.before("late", 1);
            scene.fill(queue, 1, 2);
            soon().until(() -> got.size() == 2);
            soon().until(() -> reader.stats().subscriptions() >= 2);
        }
    }

    @Test
    void aForeignBodyIsPresentedAsMetadata() throws Exception {
        String queue = scene.before("foreign", 1);
        scene.publish(queue, "application/json", "a", "{\"camera\":3}");
        List<Delivery> got = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, got::add)) {
            soon().until(() -> got.size() == 1);
            assertThat(got.getFirst().isForeign()).isTrue();
            assertThat(got.getFirst().kanban())
                    .isEqualTo(Kanban.of(Map.of("camera", 3)).withProcessNumber(1));
            got.getFirst().acknowledge();
        }
    }

    @Test
    void idleMeansThatTheQueueStayedEmpty() throws Exception {
        String queue = scene.before("idle", 1);
        scene.fill(queue, 0, 50);
        List<Delivery> got = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, d -> {
            got.add(d);
            d.acknowledge();
        })) {
            soon().until(() -> got.size() == 50);
            long before = System.nanoTime();
            scene.publish(queue, "application/json", "last", "{}");
            soon().until(() -> got.size() == 51);
            assertThat(reader.awaitIdle(Duration.ofMillis(300))).isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
        }
    }

    /** Whether so many were there and are settled; what comes meanwhile is left to the next look. */
    private static boolean settleAll(List<Delivery> got, int expected) {
        List<Delivery> now = List.copyOf(got);
        now.forEach(Delivery::acknowledge);
        return now.size() >= expected;
    }
}
