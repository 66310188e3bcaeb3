package io.aion.messaging.receiving;

import static io.aion.messaging.BrokerScene.CLOCK;
import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.GetResponse;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.SharedScene;
import io.aion.messaging.message.DeadHeaders;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests how a reader moves kanban (messages) to the dead-letter queue, which reason it records, and how they are
 * resent. {@code scene.before} declares the input queue of a service's instance, {@code scene.publish} takes the queue,
 * content type, id and body, and {@code parked} counts dead letters.
 */
class GivenUpTest extends SharedScene {

    /** RabbitMQ closes the channel of a client that publishes with another user's id, so the copy must omit it. */
    @Test
    void deadLetterOmitsTheUserIdAndExpiration() throws Exception {
        String queue = scene.before("named-user", 1);
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType("application/json")
                .messageId("k1")
                .userId(scene.host.name())
                .expiration("60000")
                .build();
        scene.channel.basicPublish("", queue, properties, "{broken".getBytes(StandardCharsets.UTF_8));
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, Delivery::acknowledge)) {
            soon().until(() -> reader.stats().parked() == 1);
        }
        AMQP.BasicProperties parked = scene.drain(Names.DEAD, 1).getFirst().getProps();
        assertThat(parked.getMessageId()).isEqualTo("k1");
        assertThat(parked.getUserId()).isNull();
        assertThat(parked.getExpiration()).isNull();
    }

    /** Bad bodies are dead-lettered unchanged, and the good kanban behind them still arrives. */
    @Test
    void invalidBodyIsDeadLetteredWithItsReason() throws Exception {
        String queue = scene.before("poison", 3);
        String deep = "{\"metadata\":" + "{\"a\":".repeat(10_000) + "1" + "}".repeat(10_000) + "}";
        byte[] large = new byte[9 * 1024 * 1024];
        scene.publish(queue, "application/json", "good-1", "{\"metadata\":{\"i\":1}}");
        scene.publish(queue, "application/json", "bad-1", "{\"metadata\":");
        scene.publish(queue, "application/json", "bad-2", deep);
        scene.publish(queue, "application/json", "bad-3", "{\"processNumber\":\"one\"}");
        scene.publish(queue, "application/json", "bad-4", large);
        scene.publish(queue, "application/x-protobuf", "bad-5", new byte[] {1, 2, 3});
        scene.publish(queue, "application/json", "good-2", "{\"metadata\":{\"i\":2}}");
        List<Delivery> received = BrokerScene.shared();
        List<GetResponse> parked;
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, d -> {
            received.add(d);
            d.acknowledge();
        })) {
            soon().until(() -> received.size() == 2);
            parked = scene.drain(Names.DEAD, 5);
            soon().until(() -> reader.stats().parked() == 5);
        }
        // The field "i" of the two good kanban.
        assertThat(BrokerScene.handedOut(received)).containsExactly(1L, 2L);
        assertThat(scene.host.countMessages(queue)).isZero();
        assertThat(parked.stream().map(GivenUpTest::reason))
                .satisfiesExactlyInAnyOrder(
                        r -> assertThat(r).contains("not valid JSON"),
                        r -> assertThat(r).contains("nested deeper than 100"),
                        r -> assertThat(r).contains("processNumber must be"),
                        r -> assertThat(r).contains("9437184 bytes, the limit is 8388608"),
                        r -> assertThat(r).contains("not a StatusKanban"));
        assertThat(parked).allSatisfy(m -> {
            DeadHeaders.FailureInfo dead = DeadHeaders.read(m.getProps().getHeaders());
            assertThat(dead.queue()).isEqualTo(queue);
            assertThat(dead.service()).isEqualTo("poison");
            assertThat(dead.number()).isEqualTo(3);
            assertThat(Duration.between(dead.at(), CLOCK.instant())).isLessThan(Duration.ofMinutes(1));
        });
        assertThat(parked)
                .anySatisfy(m -> assertThat(new String(m.getBody(), StandardCharsets.UTF_8))
                        .isEqualTo(deep));
    }

    /** AMQP requires all headers to fit in one frame of 128 KiB. */
    @Test
    void deadLetterDropsLargeHeadersToMakeRoomForTheReason() throws Exception {
        String queue = scene.before("headers", 1);
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType("application/json")
                .messageId("k1")
                .headers(Map.of("mine", "stays", "large", "x".repeat(130_900)))
                .build();
        scene.channel.basicPublish("", queue, properties, "{broken".getBytes(StandardCharsets.UTF_8));
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, Delivery::acknowledge)) {
            soon().until(() -> reader.stats().parked() == 1);
        }
        GetResponse dead = scene.drain(Names.DEAD, 1).getFirst();
        assertThat(reason(dead)).contains("not valid JSON").contains("its headers were too large");
        assertThat(dead.getProps().getHeaders()).containsKey("mine").doesNotContainKey("large");
    }

    @Test
    void deadLetterIsHandledWhenItIsResent() throws Exception {
        String queue = scene.before("again", 1);
        scene.publish(queue, "application/json", "a", "{\"metadata\":{\"i\":1}}");
        List<Delivery> received = BrokerScene.shared();
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, received::add)) {
            soon().until(() -> received.size() == 1);
            received.getFirst().deadLetter("on purpose");
            soon().until(() -> reader.stats().parked() == 1);
            sendAgain(scene.drain(Names.DEAD, 1).getFirst());
            soon().until(() -> received.size() == 2);
            assertThat(received.get(1).trail().id()).isEqualTo("a");
            received.get(1).acknowledge();
        }
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    /** RabbitMQ then marks the resent kanban as redelivered, so it looks like a duplicate of the dead-lettered one. */
    @Test
    void resentDeadLetterIsHandledIfTheConnectionIsLostWhileItIsPrefetched() throws Exception {
        String queue = scene.before("again-lost", 1);
        List<String> received = BrokerScene.shared();
        CountDownLatch lost = new CountDownLatch(1);
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, delivery -> {
            String id = delivery.trail().id();
            received.add(id);
            // Dead-letters only the first "a". "slow" then blocks the consumer, so that the resent "a" stays
            // prefetched.
            if (id.equals("a") && received.indexOf("a") == received.size() - 1) {
                delivery.deadLetter("on purpose");
                return;
            }
            if (id.equals("slow")) {
                awaitOpen(lost);
            }
            delivery.acknowledge();
        })) {
            // The reader prefetches several kanban only after it has settled the first.
            for (String id : List.of("first", "a", "slow")) {
                scene.publish(queue, "application/json", id, "{}");
            }
            GetResponse dead = scene.drain(Names.DEAD, 1).getFirst();
            soon().until(() -> received.contains("slow"));
            sendAgain(dead);
            soon().until(() -> reader.stats().parked() == 1 && scene.host.countMessages(queue) == 0);
            scene.host.closeConnections();
            scene.reconnect();
            soon().until(() -> reader.stats().subscriptions() >= 2);
            lost.countDown();
            // This kanban arrives after all redeliveries. A copy that arrived after the close would stay in the queue.
            scene.publish(queue, "application/json", "last", "{}");
            soon().until(() -> received.contains("last"));
        }
        assertThat(received).containsExactly("first", "a", "slow", "a", "last");
        assertThat(scene.host.countMessages(queue)).isZero();
    }

    @Test
    void exceptionInTheConsumerDeadLettersTheKanban() throws Exception {
        String queue = scene.before("throws", 1);
        scene.publish(queue, "application/json", "a", "{}");
        try (KanbanReader reader = scene.reader(queue, ReaderSettings.DEFAULT, _ -> {
            throw new IllegalStateException("boom");
        })) {
            assertThat(reason(scene.drain(Names.DEAD, 1).getFirst())).contains("boom");
        }
    }

    /** Resends a dead letter, as {@code aionctl dead resend} does. */
    private void sendAgain(GetResponse dead) throws IOException {
        Map<String, Object> headers = dead.getProps().getHeaders();
        AMQP.BasicProperties properties = dead.getProps()
                .builder()
                .headers(DeadHeaders.removeFrom(headers))
                .build();
        scene.channel.basicPublish("", DeadHeaders.read(headers).queue(), properties, dead.getBody());
    }

    private static void awaitOpen(CountDownLatch latch) {
        try {
            assertThat(latch.await(BrokerScene.SOON.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String reason(GetResponse dead) {
        return DeadHeaders.read(dead.getProps().getHeaders()).reason();
    }
}
