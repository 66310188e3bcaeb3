package io.aion.avis.logs;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.queue.LogQueueConsumer;
import io.aion.avis.logs.queue.QueueSettings;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestVirtualHost;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.Date;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the import of log messages from RabbitMQ, in the format that Fluentd publishes for Avis, the web page of the
 * original AION. The 0 in an expected {@code LogLine} means that it has no instance number.
 */
@OnRabbitMq
@Timeout(60)
class LogQueueTest {

    private static final String QUEUE = "avis-client-kube-queue";
    private static final Instant SENT = Instant.parse("2026-01-31T10:00:00Z");

    /** The test also deletes the queue, which the consumer must declare again. */
    @Test
    void messagesAreStoredAndInvalidJsonIsReported(TestVirtualHost host) throws Exception {
        try (EmbeddedStore database = EmbeddedStore.open(StoreOptions.inMemory());
                Logs logs = new Logs(database, "queue");
                LogQueueConsumer queue =
                        new LogQueueConsumer(new QueueSettings(host.amqp(), QUEUE), logs.writer, Clock.systemUTC());
                Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            queue.start();
            awaitConsumer(host);
            publish(channel, """
                    {"log": "{\\"level\\": \\"ERROR\\", \\"message\\": \\"no face\\"}\\n", "stream": "stderr",
                     "docker": {"container_id": "9a7c"}, "time": "2026-01-31T19:00:01+09:00",
                     "kubernetes": {"container_name": "face-001", "namespace_name": "default", "host": "mercury"}}""");
            publish(channel, "{\"log\": ");
            publish(channel, "");
            publish(channel, "{\"message\": \"updated\", \"guest\": 4, \"score\": 0.5, \"tags\": [true, null]}");
            await().until(() -> logs.stored().size() == 4);
            assertThat(logs.stored().getFirst())
                    .isEqualTo(new LogLine(
                            "face-001",
                            0,
                            StandardStream.ERR,
                            LineLevel.ERROR,
                            SENT.toEpochMilli() + 1_000,
                            "{\"level\": \"ERROR\", \"message\": \"no face\"}"));
            assertThat(logs.stored().subList(1, 3))
                    .allSatisfy(
                            line -> assertThat(line.text()).startsWith("A message in the log queue is not valid JSON"));
            // Without a container name and a "time", the queue's name and the AMQP timestamp are used.
            assertThat(logs.stored().getLast())
                    .isEqualTo(new LogLine(
                            QUEUE,
                            0,
                            StandardStream.ANY,
                            LineLevel.NONE,
                            SENT.toEpochMilli(),
                            "updated {\"guest\":4,\"score\":0.5,\"tags\":[true,null]}"));
            await().until(() -> host.countMessages(QUEUE) == 0);

            channel.queueDelete(QUEUE);
            awaitConsumer(host);
            publish(channel, "{\"message\": \"after\"}");
            await().until(() -> logs.stored().size() == 5);
            assertThat(queue.problem()).isEmpty();
        }
    }

    @Test
    void piecesOfALineBecomeOneLine(TestVirtualHost host) throws Exception {
        try (EmbeddedStore database = EmbeddedStore.open(StoreOptions.inMemory());
                Logs logs = new Logs(database, "pieces");
                LogQueueConsumer queue =
                        new LogQueueConsumer(new QueueSettings(host.amqp(), QUEUE), logs.writer, Clock.systemUTC());
                Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            channel.queueDeclare(QUEUE, true, false, false, null);
            channel.confirmSelect();
            publish(channel, "{\"log\": \"no \", \"partial_id\": \"5f\", \"partial_last\": \"false\"}");
            publish(channel, "{\"log\": \"face\", \"partial_id\": \"5f\", \"partial_last\": \"true\"}");
            publish(channel, "{\"log\": \"unfinished\", \"partial_id\": \"60\", \"partial_last\": \"false\"}");
            channel.waitForConfirmsOrDie();
            queue.start();
            await().until(() -> logs.stored().size() >= 2);
            assertThat(logs.stored()).extracting(LogLine::text).containsExactly("no face", "unfinished");
        }
    }

    /** AMQP timestamps are in seconds, but some senders use other units. */
    @Test
    void implausibleTimestampsAreConvertedOrReplaced(TestVirtualHost host) throws Exception {
        try (EmbeddedStore database = EmbeddedStore.open(StoreOptions.inMemory());
                Logs logs = new Logs(database, "dates");
                LogQueueConsumer queue =
                        new LogQueueConsumer(new QueueSettings(host.amqp(), QUEUE), logs.writer, Clock.systemUTC());
                Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            queue.start();
            awaitConsumer(host);
            long begin = System.currentTimeMillis();
            // A timestamp in milliseconds is converted. One in microseconds is replaced by the arrival time. An
            // impossible "time" field is replaced by the AMQP timestamp.
            publish(channel, new Date(SENT.toEpochMilli() * 1_000), "{\"message\": \"milliseconds\"}");
            publish(channel, new Date(SENT.toEpochMilli() * 1_000_000), "{\"message\": \"microseconds\"}");
            publish(channel, Date.from(SENT), "{\"time\": \"+999999999-12-31T00:00:00Z\", \"message\": \"never\"}");
            await().until(() -> logs.stored().size() == 3);
            assertThat(logs.stored())
                    .extracting(LogLine::timestamp)
                    .satisfiesExactly(
                            at -> assertThat(at).isEqualTo(SENT.toEpochMilli()),
                            at -> assertThat(at).isBetween(begin, System.currentTimeMillis()),
                            at -> assertThat(at).isEqualTo(SENT.toEpochMilli()));
        }
    }

    private static void awaitConsumer(TestVirtualHost host) {
        await().ignoreExceptions().until(() -> {
            try (Connection connection = host.connect();
                    Channel channel = connection.createChannel()) {
                return channel.consumerCount(QUEUE) == 1;
            }
        });
    }

    private static void publish(Channel channel, String body) throws Exception {
        publish(channel, Date.from(SENT), body);
    }

    private static void publish(Channel channel, Date sent, String body) throws Exception {
        channel.basicPublish(
                "",
                QUEUE,
                new AMQP.BasicProperties.Builder()
                        .timestamp(sent)
                        .deliveryMode(2)
                        .build(),
                body.getBytes(StandardCharsets.UTF_8));
    }
}
