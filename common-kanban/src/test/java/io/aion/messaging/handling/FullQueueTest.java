package io.aion.messaging.handling;

import static io.aion.messaging.BrokerScene.CLOCK;
import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.GiveUp;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.SenderStats;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.messaging.sending.OutputSender;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a full queue slows the sender and loses no kanban (messages). Two queues are bound to the output exchange
 * of the service "s", and one of them has a size limit. Other tests fill the dead-letter queue, {@code dead}.
 *
 * <p>{@code scene.before} declares an instance's input queue, {@code after} and {@code behind} bind a queue to a
 * service's outputs, and {@code fill} publishes numbered kanban with the ids k0, k1 and so on. {@code parked} counts
 * dead letters.
 */
@OnRabbitMq
class FullQueueTest {

    private static final int KANBAN_COUNT = 400;
    /** The size limit of the full queue, in bytes. */
    private static final int LIMIT = 20_000;

    private static final String TEXT = "x".repeat(500);

    private BrokerScene scene;
    private String unlimitedQueue;
    private String fullQueue;

    @BeforeEach
    void limitOneQueue() throws Exception {
        scene = new BrokerScene();
        // Set the policy first, because an existing queue applies a new policy with a delay.
        scene.host.policy(
                "limit", "^finished\\.s\\.full$", Map.of("max-length-bytes", LIMIT, "overflow", "reject-publish"));
        unlimitedQueue = scene.after("s");
        fullQueue = scene.behind("s", "full");
    }

    @AfterEach
    void close() throws Exception {
        scene.close();
    }

    @Test
    void nothingIsLostWhileAQueueIsFull() throws Exception {
        SenderStats stats = sendWhileFull(SenderSettings.DEFAULT);
        assertThat(stats).matches(s -> s.confirmed() == KANBAN_COUNT && s.outstanding() == 0 && s.nacked() > 0);
    }

    @Test
    void strictOrderIsKept() throws Exception {
        SenderStats stats = sendWhileFull(SenderSettings.DEFAULT.withStrictOrder(true));
        assertThat(stats.reordered()).isZero();
        assertThat(stats.nacked()).isPositive();
    }

    /** Rejected kanban wait for space in {@code dead}. The others are handled, and their outputs are sent. */
    @Test
    void fullDeadLetterQueueBlocksOnlyTheRejectedKanban() throws Exception {
        fillDead();
        String queue = scene.before("b", 1);
        String finished = scene.after("b");
        scene.fill(queue, 0, 100);
        try (BrokerConnection receiving = BrokerConnection.open(scene.address, "test receive");
                KanbanSender sender = KanbanSender.open(scene.address, SenderSettings.DEFAULT, CLOCK);
                KanbanReceiver receiver = KanbanReceiver.open(
                        receiving,
                        OutputSender.persistent(sender),
                        queue,
                        ReceiverSettings.of("b", 1),
                        work -> {
                            if (BrokerScene.number(work.kanban()) < 2) {
                                throw new GiveUp("on purpose");
                            }
                            work.finish(work.kanban());
                        },
                        ServiceScene.NO_PAYLOADS,
                        CLOCK,
                        Duration.ZERO)) {
            // All but k0 and k1, which the handler rejects.
            soon().until(() -> receiver.stats().handled() == 98);
            // A rejected kanban is redelivered on the new connection, at first on its own.
            scene.host.closeConnections();
            scene.reconnect();
            scene.fill(queue, 100, 110);
            soon().until(() -> receiver.stats().handled() == 108);
            assertThat(receiver.stats().parked()).isZero();
            // Draining the dead-letter queue makes room for k0 and k1.
            List<GetResponse> dead = new ArrayList<>();
            soon().until(() -> {
                boolean all = receiver.stats().parked() == 2;
                dead.addAll(scene.drain(Names.DEAD));
                return all;
            });
            assertThat(dead.stream().map(message -> message.getProps().getMessageId()))
                    .contains("k0", "k1");
        }
        assertThat(scene.drain(finished)).hasSizeGreaterThanOrEqualTo(108);
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    /** The full {@code dead} queue delays the confirm. The second "a" is the resend, not a duplicate. */
    @Test
    void kanbanResentBeforeItsDeadLetterIsConfirmedIsHandled() throws Exception {
        fillDead();
        String queue = scene.before("b", 1);
        List<String> received = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, delivery -> {
            received.add(delivery.trail().id());
            if (received.size() == 1) {
                delivery.deadLetter("on purpose");
            } else {
                delivery.acknowledge();
            }
        })) {
            for (String id : List.of("a", "a", "last")) {
                scene.publish(queue, "application/json", id, "{}");
            }
            soon().until(() -> received.contains("last"));
            assertThat(received).containsExactly("a", "a", "last");
            soon().until(() -> {
                scene.drain(Names.DEAD);
                return reader.stats().parked() == 1;
            });
        }
    }

    /** After a lost channel, both copies of "a" are marked as redelivered. The resent one must still be handled. */
    @Test
    void kanbanResentBeforeItsDeadLetterIsConfirmedIsHandledAfterALostChannel() throws Exception {
        fillDead();
        String queue = scene.before("b", 1);
        List<String> received = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, delivery -> {
            received.add(delivery.trail().id());
            switch (received.size()) {
                case 1 -> delivery.deadLetter("on purpose");
                // Closes the channel.
                case 2 -> delivery.requeue();
                default -> delivery.acknowledge();
            }
        })) {
            for (String id : List.of("a", "a")) {
                scene.publish(queue, "application/json", id, "{}");
            }
            soon().until(() -> reader.stats().handled() == 1);
            // The original, the resent copy, and that copy's redelivery.
            assertThat(received).containsExactly("a", "a", "a");
            soon().until(() -> {
                scene.drain(Names.DEAD);
                return reader.stats().parked() == 1;
            });
        }
    }

    /** Limits the dead-letter queue, and publishes to it until RabbitMQ rejects a message. */
    private void fillDead() throws Exception {
        scene.host.policy("dead", "^dead$", Map.of("max-length", 1, "overflow", "reject-publish"));
        scene.channel.confirmSelect();
        soon().until(() -> {
            scene.publish(Names.DEAD, "application/json", "in the way", "{}");
            return !scene.channel.waitForConfirms(BrokerScene.SOON.toMillis());
        });
    }

    /** Control test: a client that ignores nacks loses the kanban that the full queue rejects. */
    @Test
    void clientThatIgnoresNacksLosesKanban() throws Exception {
        Channel channel = scene.channel;
        channel.confirmSelect();
        boolean allTaken = true;
        for (int i = 0; i < KANBAN_COUNT; i++) {
            channel.basicPublish("after.s", "k.1", null, new byte[500]);
            // Waits for the confirms after every 32 messages. The result is false if any was a nack.
            if (i % 32 == 31) {
                allTaken &= channel.waitForConfirms(20_000);
            }
        }
        assertThat(allTaken).isFalse();
        // A quorum queue updates its count shortly after it sends the confirms.
        soon().until(() -> scene.host.countMessages(unlimitedQueue) == KANBAN_COUNT);
        assertThat(scene.host.countMessages(fullQueue)).isLessThan(KANBAN_COUNT);
    }

    /** Sends until the limited queue rejects kanban, then consumes it and asserts that both queues got every kanban. */
    private SenderStats sendWhileFull(SenderSettings settings) throws Exception {
        List<Long> taken = BrokerScene.shared();
        SenderSettings quick = settings.withPauses(Duration.ofMillis(5), Duration.ofMillis(20));
        try (KanbanSender sender = KanbanSender.open(scene.address, quick, CLOCK)) {
            Thread sending = Thread.startVirtualThread(() -> sendAll(sender));
            soon().until(() -> sender.stats().nacked() > 3);
            assertThat(sender.stats().outstanding()).isLessThanOrEqualTo(settings.inFlight());
            long before = sender.stats().confirmed();
            assertThat(before).as("kanban confirmed while the queue is full").isLessThan(KANBAN_COUNT);
            while (sending.isAlive() || sender.stats().outstanding() > 0) {
                take(taken);
            }
            sending.join();
            // A quorum queue delivers a kanban shortly after it has confirmed it.
            soon().untilAsserted(() -> {
                take(taken);
                assertThat(new LinkedHashSet<>(taken))
                        .as("distinct kanban in the limited queue")
                        .hasSize(KANBAN_COUNT);
            });
            List<Long> copies = BrokerScene.numbers(scene.drain(unlimitedQueue));
            assertThat(copies).as("kanban in the unlimited queue").containsAll(BrokerScene.upTo(KANBAN_COUNT));
            if (settings.strictOrder() || sender.stats().reordered() == 0) {
                assertThat(withoutDuplicates(taken)).isEqualTo(BrokerScene.upTo(KANBAN_COUNT));
            }
            return sender.stats();
        }
    }

    /** Removes duplicates, as a receiver does by id. */
    private static List<Long> withoutDuplicates(List<Long> taken) {
        Set<Long> seen = new LinkedHashSet<>(taken);
        return new ArrayList<>(seen);
    }

    /** Consumes up to 20 kanban from the limited queue, and records their numbers. */
    private void take(List<Long> taken) throws Exception {
        for (int i = 0; i < 20; i++) {
            GetResponse one = scene.channel.basicGet(fullQueue, true);
            if (one != null) {
                taken.addAll(BrokerScene.numbers(List.of(one)));
            }
        }
    }

    private static void sendAll(KanbanSender sender) {
        try {
            for (int i = 0; i < KANBAN_COUNT; i++) {
                Kanban kanban = Kanban.of(Map.of("i", i, "text", TEXT));
                sender.send(PublishTarget.onAfterExchange("s", "k", 1), kanban, Trail.first("k" + i, "s", 1, 0));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
