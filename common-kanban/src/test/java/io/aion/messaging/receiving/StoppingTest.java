package io.aion.messaging.receiving;

import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.ReaderSettings;
import io.aion.testing.OnRabbitMq;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that stopping a reader keeps the order of ten queued kanban (messages), numbered 0 to 9. A reader stops by
 * closing its channel instead of cancelling its subscription. This returns its unacknowledged kanban to the head of the
 * queue.
 */
@OnRabbitMq
class StoppingTest {

    private BrokerScene scene;
    private String queue;

    @BeforeEach
    void fill() throws Exception {
        scene = new BrokerScene();
        queue = scene.before("stop", 1);
        scene.fill(queue, 0, 10);
    }

    @AfterEach
    void close() throws Exception {
        scene.close();
    }

    @Test
    void nextReaderGetsTheRestInOrderWithRedeliveriesMarked() throws Exception {
        List<Delivery> received = BrokerScene.shared();
        List<Delivery> next = BrokerScene.shared();
        KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT.withMaxPrefetch(4), received::add);
        soon().until(() -> received.size() == 4);
        received.getFirst().acknowledge();
        soon().until(() -> received.size() == 5);
        // The first reader holds kanban 1 to 4. The queue has a single active consumer, so the second waits.
        try (KanbanReader standby = reader(4, next)) {
            soon().until(() -> standby.stats().subscriptions() == 1);
            reader.close(Duration.ZERO);
            soon().until(() -> {
                List<Delivery> snapshot = List.copyOf(next);
                snapshot.forEach(Delivery::acknowledge);
                return snapshot.size() == 9;
            });
        }
        assertThat(next.stream().map(d -> BrokerScene.number(d.kanban())))
                .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
        assertThat(next.stream().map(Delivery::isRedelivered))
                .containsExactly(true, true, true, true, false, false, false, false, false);
    }

    /** Control test: after a cancel, the remaining kanban overtake the unacknowledged ones. */
    @Test
    void cancellingTheSubscriptionReordersKanban() throws Exception {
        List<Long> received = BrokerScene.shared();
        List<Long> next = BrokerScene.shared();
        Channel channel = scene.channel;
        channel.basicQos(4);
        String tag = channel.basicConsume(
                queue, false, (_, m) -> received.add(BrokerScene.number(KanbanCodec.fromJson(m.getBody()))), _ -> {});
        soon().until(() -> received.size() == 4);
        scene.host
                .connect()
                .createChannel()
                .basicConsume(
                        queue,
                        true,
                        (_, m) -> next.add(BrokerScene.number(KanbanCodec.fromJson(m.getBody()))),
                        _ -> {});
        channel.basicCancel(tag);
        soon().until(() -> next.size() == 6);
        channel.close();
        soon().until(() -> next.size() == 10);
        assertThat(next).containsExactly(4L, 5L, 6L, 7L, 8L, 9L, 0L, 1L, 2L, 3L);
    }

    @Test
    void closeWaitsUntilDeliveredKanbanAreSettled() throws Exception {
        List<Delivery> received = BrokerScene.shared();
        KanbanReader reader = reader(1, received);
        soon().until(() -> received.size() == 1);
        Thread closing = Thread.startVirtualThread(reader::close);
        assertThat(closing.join(Duration.ofMillis(200))).isFalse();
        received.getFirst().acknowledge();
        assertThat(closing.join(BrokerScene.SOON)).isTrue();
        soon().until(() -> scene.host.countMessages(queue) == 9);
    }

    private KanbanReader reader(int prefetch, List<Delivery> into) {
        return scene.reader(queue, ReaderSettings.DEFAULT.withMaxPrefetch(prefetch), into::add);
    }
}
