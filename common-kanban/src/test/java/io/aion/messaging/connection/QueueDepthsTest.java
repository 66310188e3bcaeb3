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

/** Reads queue depths from a dedicated RabbitMQ. */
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
