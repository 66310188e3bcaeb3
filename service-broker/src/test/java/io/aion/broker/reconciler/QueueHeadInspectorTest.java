package io.aion.broker.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import io.aion.broker.instances.Action;
import io.aion.broker.instances.HeadInspection;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.messaging.BrokerAddress;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests on a real RabbitMQ that inspecting the first kanban (message) of a queue does not change the queue's order.
 * AION does this after a receiver has crashed, to find out whether that kanban is the cause.
 */
@OnRabbitMq
class QueueHeadInspectorTest {

    private static final String QUEUE = "before.watch.001";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** An inspection that took only the first kanban would requeue it behind the others that the receiver returned. */
    @ParameterizedTest
    @CsvSource({"32, 0", "500, 0", "64, 1"})
    void inspectionKeepsTheOrderAfterAReceiverDiedWithManyUnacknowledged(int prefetch, int handledByNextRun)
            throws Exception {
        List<String> all = IntStream.rangeClosed(1, prefetch + 100)
                .mapToObj(String::valueOf)
                .toList();
        CountDownLatch connected = new CountDownLatch(1);
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            channel.queueDeclare(
                    QUEUE, true, false, false, Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
            channel.confirmSelect();
            for (String message : all) {
                channel.basicPublish(
                        "", QUEUE, MessageProperties.PERSISTENT_BASIC, message.getBytes(StandardCharsets.UTF_8));
            }
            channel.waitForConfirmsOrDie(TIMEOUT.toMillis());
            consumeAndDisconnect(host, prefetch, 0);
            await().atMost(TIMEOUT).until(() -> host.countMessages(QUEUE) == all.size());
            try (RabbitInstanceQueues queues = new RabbitInstanceQueues(
                    new BrokerAddress(host.amqp()), Clock.systemUTC(), _ -> false, _ -> -1, connected::countDown)) {
                assertThat(connected.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                        .isTrue();
                // No kanban is suspected, so the inspection removes none.
                HeadInspection answer = queues.inspectHead(new Action.InspectHead(
                        new InstanceNumber("watch", 1), QUEUE, "run", Optional.empty(), -1, "tried"));
                assertThat(answer).isInstanceOf(HeadInspection.Found.class);
            }
            await().atMost(TIMEOUT).until(() -> host.countMessages(QUEUE) == all.size());
            List<String> rest = all.subList(handledByNextRun, all.size());
            if (handledByNextRun > 0) {
                consumeAndDisconnect(host, prefetch, handledByNextRun);
                await().atMost(TIMEOUT).until(() -> host.countMessages(QUEUE) == rest.size());
            }
            List<String> read = new CopyOnWriteArrayList<>();
            channel.basicConsume(
                    QUEUE,
                    true,
                    (_, message) -> read.add(new String(message.getBody(), StandardCharsets.UTF_8)),
                    _ -> {});
            await().atMost(TIMEOUT).until(() -> read.size() == rest.size());
            assertThat(read).isEqualTo(rest);
        }
    }

    /**
     * Fills the prefetch window, acknowledges the first {@code handled} kanban, and disconnects like a crashed
     * receiver.
     */
    private static void consumeAndDisconnect(TestVirtualHost host, int prefetch, int handled) throws Exception {
        CountDownLatch delivered = new CountDownLatch(prefetch + handled);
        try (Connection connection = host.connect()) {
            Channel channel = connection.createChannel();
            channel.basicQos(prefetch);
            channel.basicConsume(
                    QUEUE,
                    false,
                    (_, message) -> {
                        if (message.getEnvelope().getDeliveryTag() <= handled) {
                            channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
                        }
                        delivered.countDown();
                    },
                    _ -> {});
            assertThat(delivered.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    }
}
