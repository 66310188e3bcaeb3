package io.aion.messaging.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.connection.QueueDepths.Depth;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.SilentQueue;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests reading queue depths from a dedicated RabbitMQ. RabbitMQ also reports an unresponsive queue as empty, so a
 * doubtful reply must yield no result. A {@code Depth} counts the ready messages and the consumers.
 */
@OnRabbitMq
@ResourceLock(BrokerScene.OWN_BROKER)
@Tag("more")
class QueueDepthsTest {

    private static final String QUEUE = "before.watch.001";

    @Test
    void zeroDepthIsTrustedOnlyFromAResponsiveQueueOnAnEstablishedConnection() throws Exception {
        AtomicLong clockOffset = new AtomicLong();
        QueueDepths depths = new QueueDepths(() -> System.nanoTime() + clockOffset.get());
        try (TestBroker broker = TestBroker.own();
                TestVirtualHost host = broker.newVirtualHost();
                Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            channel.queueDeclare(QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
            // A connection counts as new for its first 2 s.
            assertThat(depths.read(channel, QUEUE)).isEmpty();
            clockOffset.set(Duration.ofSeconds(2).toNanos());
            BrokerScene.soon().until(() -> depths.read(channel, QUEUE).equals(Optional.of(new Depth(0, 0))));
            assertThat(QueueDepths.readWhileConsuming(channel, QUEUE))
                    .as("without a consumer")
                    .isEmpty();

            channel.confirmSelect();
            channel.basicPublish("", QUEUE, MessageProperties.PERSISTENT_BASIC, new byte[1]);
            channel.waitForConfirmsOrDie(20_000);
            BrokerScene.soon().until(() -> depths.read(channel, QUEUE).equals(Optional.of(new Depth(1, 0))));
            // The queue holds one message, but does not respond within this block.
            try (SilentQueue silent = new SilentQueue(host, QUEUE)) {
                assertThat(channel.messageCount(QUEUE))
                        .as("what RabbitMQ says of %s", silent)
                        .isZero();
                assertThat(depths.read(channel, QUEUE)).isEmpty();
            }
            BrokerScene.soon().until(() -> depths.read(channel, QUEUE).isPresent());

            channel.basicQos(1);
            channel.basicConsume(QUEUE, false, (tag, delivery) -> {}, tag -> {});
            BrokerScene.soon()
                    .until(() -> QueueDepths.readWhileConsuming(channel, QUEUE).orElse(-1) == 0);
        }
    }
}
