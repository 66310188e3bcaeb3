package io.aion.messaging.sending;

import static io.aion.messaging.BrokerScene.CLOCK;
import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.SharedScene;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/**
 * Tests how a sender publishes kanban (messages) to a real RabbitMQ, and how it reports failures.
 *
 * <p>{@code scene.after(name)} declares a service's output exchange, and returns a queue that collects its messages.
 * {@code onAfterExchange} addresses it by service, connection key and instance number. The dead-letter queue serves as
 * a target that always exists.
 */
class KanbanSenderTest extends SharedScene {

    @Test
    void aConfirmedKanbanIsInItsQueueWithItsTrail() throws Exception {
        String queue = scene.after("trail");
        Clock clock = Clock.fixed(Instant.parse("2026-01-02T03:04:05.678901Z"), ZoneOffset.UTC);
        Trail trail = new Trail(
                "id-1", // id
                "flow-1", // flow
                List.of("p-1", "p-2"), // parents
                "trail", // service
                2, // instance number
                0, // send time, which the sender sets
                5, // start of the handler
                6, // end of the handler
                "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01");
        try (KanbanSender sender = KanbanSender.open(scene.address, SenderSettings.DEFAULT, clock)) {
            BrokerScene.confirmed(
                    sender.send(PublishTarget.onAfterExchange("trail", "alert", 2), BrokerScene.numbered(7), trail));
            GetResponse message = scene.drain(queue, 1).getFirst();
            // The fixed clock's time in epoch microseconds.
            assertThat(TrailHeaders.read(message.getProps(), clock)).isEqualTo(trail.withSent(1_767_323_045_678_901L));
            assertThat(message.getProps().getDeliveryMode()).isEqualTo(2); // persistent
            assertThat(message.getProps().getContentType()).isEqualTo("application/json");
            assertThat(message.getEnvelope().getRoutingKey()).isEqualTo("alert.2");
            assertThat(KanbanCodec.fromJson(message.getBody())).isEqualTo(BrokerScene.numbered(7));
            assertThat(sender.stats().confirmed()).isEqualTo(1);
        }
    }

    @Test
    void unroutableKanbanIsRejectedInsteadOfDropped() throws Exception {
        try (KanbanSender sender = sender(SenderSettings.DEFAULT)) {
            CompletableFuture<Void> lost = sender.send(PublishTarget.forQueue("nobody"), Kanban.empty(), trail("a"));
            CompletableFuture<Void> good = sender.send(PublishTarget.forQueue(Names.DEAD), Kanban.empty(), trail("b"));
            assertRefused(lost, "no queue is bound", "nobody");
            BrokerScene.confirmed(good);
            scene.drain(Names.DEAD, 1);
        }
    }

    @Test
    void missingExchangeFailsTheSendAndTheSenderContinues() throws Exception {
        try (KanbanSender sender = sender(SenderSettings.DEFAULT)) {
            assertRefused(
                    sender.send(PublishTarget.onAfterExchange("absent", "k", 1), Kanban.empty(), trail("a")),
                    "no exchange",
                    "after.absent");
            BrokerScene.confirmed(sender.send(PublishTarget.forQueue(Names.DEAD), Kanban.empty(), trail("b")));
            scene.drain(Names.DEAD, 1);
        }
    }

    @Test
    void senderWaitsForAMissingExchangeIfConfigured() throws Exception {
        try (KanbanSender sender = sender(SenderSettings.DEFAULT.withWaitForExchange(true))) {
            CompletableFuture<Void> sent =
                    sender.send(PublishTarget.onAfterExchange("later", "k", 1), Kanban.empty(), trail("a"));
            // RabbitMQ closes the channel for each attempt, so a second connect shows that one has failed.
            soon().until(() -> sender.stats().connects() > 1);
            assertThat(sent).isNotDone();
            scene.after("later");
            BrokerScene.confirmed(sent);
        }
    }

    @Test
    void oversizedBodyIdOrRoutingKeyIsRejectedBeforeSending() throws Exception {
        try (KanbanSender sender = sender(SenderSettings.DEFAULT)) {
            Kanban large = Kanban.of(Map.of("a", "x".repeat(600_000), "b", "x".repeat(600_000)));
            assertThatExceptionOfType(KanbanRefused.class)
                    .isThrownBy(() -> sender.send(PublishTarget.forQueue(Names.DEAD), large, trail("a")))
                    .withMessageContaining("the limit is 1048576");
            // AMQP limits a message id to 255 bytes.
            assertThatExceptionOfType(KanbanRefused.class)
                    .isThrownBy(() ->
                            sender.send(PublishTarget.forQueue(Names.DEAD), Kanban.empty(), trail("i".repeat(256))))
                    .withMessageContaining("255 bytes");
            assertThat(sender.stats().sent()).isZero();
        }
        // The same limit applies to a routing key, and "ü" takes two bytes.
        assertThatExceptionOfType(KanbanRefused.class)
                .isThrownBy(() -> PublishTarget.onAfterExchange("s", "ü".repeat(200), 1));
    }

    @Test
    void senderKeepsWorkingAfterAnEncodingError() throws Exception {
        try (KanbanSender sender = sender(SenderSettings.DEFAULT)) {
            // AMQP can't encode a plain Object as a header.
            var properties = new com.rabbitmq.client.AMQP.BasicProperties.Builder()
                    .headers(Map.of("odd", new Object()))
                    .build();
            assertThatExceptionOfType(IllegalArgumentException.class)
                    .isThrownBy(() -> sender.forward(PublishTarget.forQueue(Names.DEAD), properties, new byte[0]));
            BrokerScene.confirmed(sender.send(PublishTarget.forQueue(Names.DEAD), Kanban.empty(), trail("b")));
            scene.drain(Names.DEAD, 1);
        }
    }

    @Test
    void trySendTimesOutWithoutABroker() throws Exception {
        try (KanbanSender sender =
                KanbanSender.open(new BrokerAddress("amqp://guest:guest@127.0.0.1:1"), SenderSettings.DEFAULT, CLOCK)) {
            assertThat(sender.trySend(
                            PublishTarget.forQueue("q"),
                            Kanban.empty(),
                            new byte[0],
                            trail("a"),
                            Duration.ofMillis(50)))
                    .isEmpty();
        }
    }

    @Test
    void closeWaitsForOutstandingConfirms() throws Exception {
        String queue = scene.after("closing");
        KanbanSender sender = sender(SenderSettings.DEFAULT);
        for (int i = 0; i < 200; i++) {
            sender.send(PublishTarget.onAfterExchange("closing", "k", 1), BrokerScene.numbered(i), trail("c" + i));
        }
        sender.close();
        assertThat(sender.stats()).matches(stats -> stats.confirmed() == 200 && stats.outstanding() == 0);
        assertThat(BrokerScene.numbers(scene.drain(queue, 200))).isEqualTo(BrokerScene.upTo(200));
        // A closed sender rejects further kanban.
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> sender.send(PublishTarget.forQueue(queue), Kanban.empty(), trail("x")));
    }

    @Test
    void concurrentSendsKeepTheOrderOfEachThread() throws Exception {
        String queue = scene.after("threads");
        try (KanbanSender sender = sender(SenderSettings.DEFAULT.withInFlight(8))) {
            List<Thread> threads = java.util.stream.IntStream.range(0, 8)
                    .mapToObj(t -> Thread.startVirtualThread(() -> {
                        for (int i = 0; i < 100; i++) {
                            send(sender, PublishTarget.onAfterExchange("threads", "t" + t, 1), i);
                        }
                    }))
                    .toList();
            for (Thread thread : threads) {
                thread.join();
            }
        }
        List<GetResponse> all = scene.drain(queue, 800);
        for (int t = 0; t < 8; t++) {
            String key = "t" + t + ".1";
            assertThat(BrokerScene.numbers(all.stream()
                            .filter(m -> m.getEnvelope().getRoutingKey().equals(key))
                            .toList()))
                    .isEqualTo(BrokerScene.upTo(100));
        }
    }

    private static void send(KanbanSender sender, PublishTarget target, int i) {
        try {
            sender.send(target, BrokerScene.numbered(i), trail(target.routingKey() + i));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private KanbanSender sender(SenderSettings settings) {
        return KanbanSender.open(scene.address, settings, CLOCK);
    }

    /** Returns the headers of a kanban that starts a flow and has this id. */
    private static Trail trail(String id) {
        return Trail.first(id, "source", 1, 0);
    }

    private static void assertRefused(CompletableFuture<Void> sent, String... reason) {
        assertThatExceptionOfType(ExecutionException.class)
                .isThrownBy(() -> BrokerScene.confirmed(sent))
                .withCauseInstanceOf(KanbanRefused.class)
                .satisfies(e -> assertThat(e).cause().message().contains(reason));
    }
}
