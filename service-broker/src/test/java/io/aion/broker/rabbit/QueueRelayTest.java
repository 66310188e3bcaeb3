package io.aion.broker.rabbit;

import static io.aion.broker.rabbit.SpillScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.broker.named.QueueId;
import io.aion.messaging.BrokerAddress;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.ReadingBatches;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests on a real RabbitMQ how {@code QueueRelay} moves batches of kanban (messages) to another queue, as one message
 * per kanban.
 */
@OnRabbitMq
class QueueRelayTest {
    private final TestVirtualHost host = TestBroker.get().newVirtualHost();

    @Test
    void aBatchWithABadKanbanIsRejectedOnceAndTheNextBatchArrives() throws Exception {
        try (Connection connection = host.connect()) {
            Channel channel = connection.createChannel();
            channel.queueDeclare("rejected", true, false, false, Map.of());
            channel.queueDeclare("target", true, false, false, Map.of());
            channel.queueDeclare(
                    "source",
                    true,
                    false,
                    false,
                    Map.of("x-dead-letter-exchange", "", "x-dead-letter-routing-key", "rejected"));
            // Two batches, with the kanban 0 to 2 and 3 to 5. Kanban 1 is invalid, because it is not a JSON object.
            for (int first = 0; first < 6; first += 3) {
                byte[] batch = ReadingBatches.body(
                        first, first + 3, ReadingBatches::id, n -> n == 1 ? "[1]" : "{\"n\":" + n + "}");
                channel.basicPublish("", "source", ReadingBatches.PROPERTIES, batch);
            }
            var route = new MetadataRoute(new QueueId(host.name(), "source"), host.name(), "target", () -> true);

            try (var _ = QueueRelay.open(
                    new BrokerAddress(host.amqp()), route, Duration.ofSeconds(1), Duration.ofMinutes(1))) {
                soon(
                        "both batches have moved",
                        () -> channel.messageCount("target") >= 3 && channel.messageCount("rejected") == 1);
            }

            assertThat(channel.messageCount("target")).isEqualTo(3);
            assertThat(channel.basicGet("target", true).getBody()).asString().isEqualTo("{\"n\":3}");
        }
    }
}
