package io.aion.sweeper.erase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.TrailHeaders;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that filler messages (padding) make RabbitMQ drop expired messages (kanban) from an idle stream. */
@OnRabbitMq
class LogStreamCleanerTest {

    /** The size of a stream segment, in bytes. */
    private static final int SEGMENT = 200_000;

    /**
     * Declares the stream as the service broker does, but with lower limits. RabbitMQ drops expired messages only when
     * a segment is full.
     */
    @Test
    void idleLogDropsExpiredKanbanOnceItIsPadded() throws Exception {
        Clock clock = Clock.systemUTC();
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            LogStreamCleaner cleaner = new LogStreamCleaner(new BrokerAddress(host.amqp()), clock, SEGMENT);
            channel.queueDeclare(
                    Names.LOG_STREAM,
                    true,
                    false,
                    false,
                    Map.of("x-queue-type", "stream", "x-max-age", "5s", "x-stream-max-segment-size-bytes", SEGMENT));
            assertThat(cleaner.oldestSendTime()).isEmpty();
            Trail trail = Trail.first("k1", "camera", 1, Micros.now(clock));
            channel.basicPublish(
                    "",
                    Names.LOG_STREAM,
                    TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE),
                    "{\"metadata\":{\"person\":\"4711\"}}".getBytes(StandardCharsets.UTF_8));
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> cleaner.oldestSendTime().isPresent());
            Instant beforePadding = clock.instant();
            assertThat(cleaner.oldestSendTime().orElseThrow()).isBefore(beforePadding);
            await().atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> {
                        cleaner.pad();
                        assertThat(cleaner.oldestSendTime().orElseThrow()).isAfterOrEqualTo(beforePadding);
                    });
        }
    }
}
