package io.aion.broker.dead;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.TrailHeaders;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests listing, resending and dropping undeliverable kanban (messages) on a real RabbitMQ. The queue {@code dead}
 * holds those whose handler failed, and {@code unrouted} those that matched no route. Instance 1 of the microservice
 * "watch" reads {@code before.watch.001}, and publishes to {@code after.watch} with the routing key
 * {@code connectionKey.instanceNumber}.
 */
@OnRabbitMq
class DeadLettersTest {

    private static final Map<String, Object> QUORUM = Map.of("x-queue-type", "quorum");
    private static final String INPUT_QUEUE = "before.watch.001";

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private final AtomicReference<Set<String>> otherVirtualHosts = new AtomicReference<>(Set.of());
    private ServicesFile services = ServicesFile.empty();
    private final DeadLetters letters = letters(100);
    private Connection connection;
    private Channel channel;

    private DeadLetters letters(int maxMessages) {
        return letters(maxMessages, 1_000_000);
    }

    private DeadLetters letters(int maxMessages, long maxTotalBytes) {
        return new DeadLetters(
                new BrokerAddress(host.amqp()),
                new DeadLetterSettings(
                        maxMessages,
                        maxTotalBytes,
                        1_000_000,
                        Path.of(System.getProperty("java.io.tmpdir")),
                        Duration.ofSeconds(20)),
                otherVirtualHosts::get,
                reason -> reason,
                () -> services,
                Clock.systemUTC());
    }

    @BeforeEach
    void open() throws Exception {
        connection = host.connect();
        channel = connection.createChannel();
        channel.confirmSelect();
        channel.queueDeclare("dead", true, false, false, QUORUM);
        channel.queueDeclare("unrouted", true, false, false, QUORUM);
        channel.queueDeclare(INPUT_QUEUE, true, false, false, QUORUM);
        channel.exchangeDeclare("unrouted", "fanout", true);
        channel.queueBind("unrouted", "unrouted", "");
        channel.exchangeDeclare("after.watch", "topic", true, false, Map.of("alternate-exchange", "unrouted"));
    }

    @AfterEach
    void close() {
        letters.close();
        connection.abort();
        host.close();
    }

    @Test
    void listingDoesNotIncreaseTheDeliveryCount() throws Exception {
        park("one", INPUT_QUEUE);
        park("two", INPUT_QUEUE);
        for (int i = 0; i < 20; i++) {
            assertThat(letters.list("dead")).extracting(ParkedKanban::id).containsExactly("one", "two");
            assertThat(letters.get("two")).isPresent();
        }
        assertThat(host.countMessages("dead")).isZero(); // The messages are held unacknowledged, not deleted.
        letters.close();
        await().until(() -> host.countMessages("dead") == 2);
        GetResponse first = Objects.requireNonNull(channel.basicGet("dead", true));
        assertThat(first.getProps().getMessageId()).isEqualTo("one");
        Object count = first.getProps().getHeaders().getOrDefault("x-delivery-count", 0L);
        // Before RabbitMQ 4.3, the requeue on close always counts as one delivery. The 20 listings add none.
        assertThat(((Number) count).longValue()).isEqualTo(host.broker().atLeast(4, 3) ? 0 : 1);
    }

    @Test
    void listShowsTheKanbanAndTheReason() throws Exception {
        park("one", INPUT_QUEUE);
        ParkedKanban parked = letters.list("dead").getFirst();
        assertThat(parked.reason()).isEqualTo("handler failed 5 times");
        assertThat(parked.from()).isEqualTo(INPUT_QUEUE);
        assertThat(parked.trail().flow()).isEqualTo("flow of one");
        assertThat(parked.kanban()).isNotNull();
        // An invalid message without an ID is listed too, with a generated ID and its content.
        channel.basicPublish("", "dead", null, "{bad".getBytes(StandardCharsets.UTF_8));
        await().until(() -> letters.list("dead").size() == 2);
        ParkedKanban bad = letters.list("dead").getLast();
        assertThat(bad.id()).isEqualTo("unnamed~2");
        assertThat(bad.text().isEmpty() && bad.kanban() == null).isFalse();
    }

    @Test
    void generatedIdIsNotReusedAfterADrop() throws Exception {
        for (int i = 0; i < 3; i++) {
            channel.basicPublish("", "dead", null, KanbanCodec.toJson(Kanban.empty()));
        }
        await().until(() -> letters.list("dead").size() == 3);
        letters.drop("unnamed~1");
        letters.drop("unnamed~2");
        channel.basicPublish("", "dead", null, KanbanCodec.toJson(Kanban.empty()));
        await().until(() -> letters.list("dead").size() == 2);
        assertThat(letters.list("dead")).extracting(ParkedKanban::id).containsExactly("unnamed~3", "unnamed~4");
    }

    /** With a shared id, an action would hit either of the two at random. */
    @Test
    void sameKanbanInBothQueuesGetsTwoIds() throws Exception {
        for (String id : List.of("x", "y")) {
            park(id, INPUT_QUEUE);
            channel.basicPublish(
                    "after.watch",
                    "no.1",
                    new AMQP.BasicProperties.Builder().messageId(id).build(),
                    KanbanCodec.toJson(Kanban.empty()));
        }
        channel.waitForConfirmsOrDie(20_000);
        await().until(() ->
                letters.list("dead").size() == 2 && letters.list("unrouted").size() == 2);
        List<ParkedKanban> unrouted = letters.list("unrouted");
        assertThat(letters.drop(unrouted.getFirst().id())).isTrue();
        assertThat(letters.drop(letters.list("dead").getLast().id())).isTrue();
        assertThat(letters.list("dead")).extracting(p -> p.trail().id()).containsExactly("x");
        assertThat(letters.list("unrouted")).extracting(p -> p.trail().id()).containsExactly("y");
    }

    @Test
    void reportsAMissingQueue() throws Exception {
        channel.queueDelete("dead");
        assertThatThrownBy(() -> letters.list("dead"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("dead")
                .hasMessageContaining("no queue");
    }

    @Test
    void resendsWithItsIdToTheQueueItCameFrom() throws Exception {
        park("one", INPUT_QUEUE);
        park("one", INPUT_QUEUE);
        // A repeated ID gets a suffix in the list, but not in the resent message.
        assertThat(letters.list("dead")).extracting(ParkedKanban::id).containsExactly("one", "one~2");
        assertThat(letters.resend("one~2")).contains(INPUT_QUEUE);
        assertThat(letters.resend("nobody")).isEmpty();
        GetResponse again = await().until(() -> channel.basicGet(INPUT_QUEUE, true), Objects::nonNull);
        assertThat(again.getProps().getMessageId()).isEqualTo("one");
        assertThat(again.getProps().getHeaders())
                .doesNotContainKey(DeadHeaders.REASON)
                .containsKey("aion-resent")
                .containsEntry("mine", 7);
        assertThat(letters.list("dead")).extracting(ParkedKanban::id).containsExactly("one");
    }

    @Test
    void resendAndDropAreLoggedButErasureIsNot() throws Exception {
        channel.queueDeclare(Names.LOG_STREAM, true, false, false, QUORUM);
        for (String id : new String[] {"erased", "again", "gone"}) {
            park(id, INPUT_QUEUE);
        }
        // Erasing deletes a kanban without a trace, so the first log entry is that of the resend.
        letters.erase(parked -> parked.id().equals("erased"), false);
        letters.resend("again");
        letters.drop("gone");

        for (String[] done : new String[][] {{"again", ManualAction.SENT_AGAIN}, {"gone", ManualAction.DROPPED}}) {
            GetResponse record = await().until(() -> channel.basicGet(Names.LOG_STREAM, true), Objects::nonNull);
            Kanban body = KanbanCodec.fromJson(record.getBody());
            assertThat(record.getProps().getCorrelationId()).isEqualTo("flow of " + done[0]);
            assertThat(TrailHeaders.read(record.getProps(), Clock.systemUTC()).parents())
                    .containsExactly(done[0]);
            assertThat(ManualAction.read(body.connectionKey(), body.metadata()))
                    .isEqualTo(new ManualAction(done[1], new Names.Instance("watch", 1)));
        }
    }

    @Test
    void kanbanForAnUnknownDeviceShowsTheReasonAndCanBeResentLater() throws Exception {
        String key = Names.afterKey("alert", 1, "edge.2");
        // The key names the target device "edge.2", which has no route yet.
        channel.basicPublish("after.watch", key, properties("far", Map.of()), body());
        await().until(() -> !letters.list("unrouted").isEmpty());
        assertThat(letters.list("unrouted").getFirst().reason())
                .isEqualTo("nextDeviceName 'edge.2' is not another device in services.yml: " + key + " of after.watch");
        channel.queueBind(INPUT_QUEUE, "after.watch", Names.deviceBindingKey("edge.2"));
        assertThat(letters.resend("far")).contains("after.watch " + key);
        assertThat(await().until(() -> channel.basicGet(INPUT_QUEUE, true), Objects::nonNull)
                        .getEnvelope()
                        .getRoutingKey())
                .isEqualTo(key);
    }

    @Test
    void anUnroutedKanbanListsTheKeysOfItsSender() throws Exception {
        services = ServicesParser.parse("""
                microservices:
                  watch: {nextService: {alert: [{name: mail}], done: []}}
                  mail: {}
                """.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
        channel.basicPublish("after.watch", "alrt.1", properties("typo", Map.of()), body());
        await().until(() -> !letters.list("unrouted").isEmpty());
        assertThat(letters.list("unrouted").getFirst().reason()).contains("alrt", "alert, done");
    }

    @Test
    void reasonForAnEmptyRoutingKeyShowsTheExpectedFormat() throws Exception {
        channel.basicPublish("after.watch", "", properties("plain", Map.of()), body());
        await().until(() -> !letters.list("unrouted").isEmpty());
        assertThat(letters.list("unrouted").getFirst().reason())
                .isEqualTo("the routing key '' of after.watch must be <connectionKey>.<MS_NUMBER>, such as default.1");
    }

    @Test
    void unroutedKanbanIsResentThroughItsExchange() throws Exception {
        channel.basicPublish("after.watch", "alert.1", properties("lost", Map.of()), body());
        await().until(() -> !letters.list("unrouted").isEmpty());
        assertThat(letters.list("unrouted").getFirst().from()).isEqualTo("after.watch alert.1");
        channel.queueBind(INPUT_QUEUE, "after.watch", "alert.1");
        assertThat(letters.resend("lost")).contains("after.watch alert.1");
        assertThat(await().until(() -> channel.basicGet(INPUT_QUEUE, true), Objects::nonNull)
                        .getProps()
                        .getMessageId())
                .isEqualTo("lost");
        assertThat(letters.list("unrouted")).isEmpty();
    }

    /** Covers messages that a plain RabbitMQ client rejected in one of the user's virtual hosts. */
    @Test
    void deadLettersOfAnotherVirtualHostCanBeListedResentAndDropped() throws Exception {
        park("same", INPUT_QUEUE);
        try (TestVirtualHost other = TestBroker.get().newVirtualHost();
                Connection otherConnection = other.connect()) {
            host.broker()
                    .api()
                    .put(
                            "/permissions/" + other.name() + "/" + host.name(),
                            Map.of("configure", "^$", "write", "^amq\\.default$", "read", "^dead$"));
            Channel channel = otherConnection.createChannel();
            channel.exchangeDeclare("dead", "fanout", true);
            channel.queueDeclare("dead", true, false, false, QUORUM);
            channel.queueBind("dead", "dead", "");
            channel.queueDeclare(
                    "work", true, false, false, Map.of("x-queue-type", "quorum", "x-dead-letter-exchange", "dead"));
            // "bridge" dead-letters every message into "work" at once, so each has an earlier x-death entry.
            channel.queueDeclare(
                    "bridge",
                    true,
                    false,
                    false,
                    Map.of(
                            "x-queue-type", "quorum",
                            "x-message-ttl", 0,
                            "x-dead-letter-exchange", "",
                            "x-dead-letter-routing-key", "work"));
            // A virtual host that does not exist is skipped.
            otherVirtualHosts.set(Set.of(other.name(), "not-there"));
            for (int i = 0; i < 2; i++) {
                channel.basicPublish("", "bridge", properties("same", Map.of("mine", 7)), body());
                GetResponse given = await().until(() -> channel.basicGet("work", false), Objects::nonNull);
                channel.basicReject(given.getEnvelope().getDeliveryTag(), false);
            }
            await().until(() -> letters.list("dead").size() == 3);
            List<ParkedKanban> all = letters.list("dead");
            assertThat(all)
                    .extracting(ParkedKanban::virtualHost)
                    .containsExactly(host.name(), other.name(), other.name());
            assertThat(all).extracting(ParkedKanban::id).containsExactly("same", "same~2", "same~3");
            assertThat(all.get(1).from()).isEqualTo("work");
            assertThat(all.get(1).reason()).contains("rejected");
            assertThat(letters.resend("same~2")).contains("work");
            GetResponse again = await().until(() -> channel.basicGet("work", true), Objects::nonNull);
            assertThat(again.getProps().getHeaders()).containsEntry("mine", 7).doesNotContainKey("x-death");
            assertThat(letters.drop("same~3")).isTrue();
            assertThat(letters.list("dead")).extracting(ParkedKanban::id).containsExactly("same");
            otherVirtualHosts.set(Set.of());
            assertThat(letters.list("dead")).hasSize(1);
        }
    }

    @Test
    void kanbanThatCannotBeResentStaysInTheDeadLetterQueue() throws Exception {
        // The three reasons: the original queue is missing, unknown, or full.
        park("gone", "before.gone.001");
        park("nowhere", "");
        host.policy("full", "^before", Map.of("max-length", 1, "overflow", "reject-publish"));
        park("full", INPUT_QUEUE);
        channel.basicPublish("", INPUT_QUEUE, null, body());
        channel.basicPublish("", INPUT_QUEUE, null, body());
        await().untilAsserted(() -> {
            channel.basicPublish("", INPUT_QUEUE, null, body());
            assertThat(channel.waitForConfirms(20_000)).isFalse();
        });
        for (String id : List.of("gone", "nowhere", "full")) {
            assertThatThrownBy(() -> letters.resend(id)).as(id).isInstanceOf(ResendException.class);
        }
        assertThat(letters.list("dead")).hasSize(3);
        assertThat(letters.drop("gone")).isTrue();
        assertThat(letters.drop("gone")).isFalse();
        assertThat(letters.list("dead")).hasSize(2);
    }

    @Test
    void respectsTheCountLimitAndRecoversFromALostConnection() throws Exception {
        DeadLetters limited = letters(2);
        try {
            for (int i = 0; i < 4; i++) {
                park("k" + i, INPUT_QUEUE);
            }
            assertThat(limited.list("dead")).extracting(ParkedKanban::id).containsExactly("k0", "k1");
            limited.drop("k0");
            assertThat(limited.list("dead")).extracting(ParkedKanban::id).containsExactly("k1", "k2");
            host.closeConnections();
            connection = host.connect();
            channel = connection.createChannel();
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(limited.list("dead"))
                            .extracting(ParkedKanban::id)
                            .containsExactly("k1", "k2"));
        } finally {
            limited.close();
        }
    }

    @Test
    void aQueueGetsItsShareOfTheByteLimitAfterAnotherHasUsedItUp() throws Exception {
        try (DeadLetters limited = letters(100, 4L * body().length)) {
            for (int i = 0; i < 5; i++) {
                channel.basicPublish("unrouted", "", properties("un" + i, Map.of()), body());
                park("k" + i, INPUT_QUEUE);
            }
            assertThat(limited.list("dead")).extracting(ParkedKanban::id).containsExactly("k0", "k1", "k2", "k3");
            assertThat(limited.list("unrouted", "dead"))
                    .extracting(ParkedKanban::id)
                    .containsExactly("un0", "un1", "un2", "un3", "k0", "k1");
        }
    }

    @Test
    void dropAllIncludesKanbanBeyondTheListLimit() throws Exception {
        try (DeadLetters limited = letters(2)) {
            for (String id : List.of("a", "b", "c", "d", "e")) {
                park(id, INPUT_QUEUE);
            }
            assertThat(limited.list("dead")).hasSize(2);
            assertThat(limited.dropAll("unrouted", null, Integer.MAX_VALUE)).isZero();
            assertThat(limited.dropAll("dead", null, Integer.MAX_VALUE)).isEqualTo(5);
            assertThat(limited.list("dead")).isEmpty();
        }
        assertThat(letters.list("dead")).as("closing the channel requeued none").isEmpty();
    }

    /** Publishes a dead letter that failed in the queue {@code from}, with a user's header "mine". */
    private void park(String id, String from) throws Exception {
        Map<String, Object> headers = new HashMap<>(Map.of("mine", 7, DeadHeaders.REASON, "handler failed 5 times"));
        if (!from.isEmpty()) {
            headers.put(DeadHeaders.QUEUE, from);
        }
        channel.basicPublish("", "dead", properties(id, headers), body());
        channel.waitForConfirmsOrDie(20_000);
    }

    private static AMQP.BasicProperties properties(String id, Map<String, Object> headers) {
        return new AMQP.BasicProperties.Builder()
                .messageId(id)
                .correlationId("flow of " + id)
                .contentType(KanbanCodec.JSON_CONTENT_TYPE)
                .deliveryMode(2)
                .headers(headers)
                .build();
    }

    private static byte[] body() {
        return KanbanCodec.toJson(Kanban.of(Map.of("load", 1)));
    }
}
