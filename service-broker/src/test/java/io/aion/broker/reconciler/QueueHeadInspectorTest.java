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

/** On a real RabbitMQ. */
@OnRabbitMq
class QueueHeadInspectorTest {

    private static final String QUEUE = "before.watch.001";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** With a look that takes the first one alone, that one comes after the others that the receiver gave back. */
    @ParameterizedTest
    @CsvSource({"32, 0", "500, 0", "64, 1"})
    void aLookAfterAReceiverDiedWithManyInHandKeepsTheOrder(int prefetch, int handledByNextRun) throws Exception {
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
            for (String one : all) {
                channel.basicPublish(
                        "", QUEUE, MessageProperties.PERSISTENT_BASIC, one.getBytes(StandardCharsets.UTF_8));
            }
            channel.waitForConfirmsOrDie(LIMIT.toMillis());
            dieWithManyInHand(host, prefetch, 0);
            await().atMost(LIMIT).until(() -> host.countMessages(QUEUE) == all.size());
            try (RabbitInstanceQueues queues = new RabbitInstanceQueues(
                    new BrokerAddress(host.amqp()), Clock.systemUTC(), _ -> false, _ -> -1, connected::countDown)) {
                assertThat(connected.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
                HeadInspection answer = queues.inspectHead(new Action.InspectHead(
                        new InstanceNumber("watch", 1), QUEUE, "run", Optional.empty(), -1, "tried"));
                assertThat(answer).isInstanceOf(HeadInspection.Found.class);
            }
            await().atMost(LIMIT).until(() -> host.countMessages(QUEUE) == all.size());
            List<String> rest = all.subList(handledByNextRun, all.size());
            if (handledByNextRun > 0) {
                dieWithManyInHand(host, prefetch, handledByNextRun);
                await().atMost(LIMIT).until(() -> host.countMessages(QUEUE) == rest.size());
            }
            List<String> read = new CopyOnWriteArrayList<>();
            channel.basicConsume(
                    QUEUE, true, (_, one) -> read.add(new String(one.getBody(), StandardCharsets.UTF_8)), _ -> {});
            await().atMost(LIMIT).until(() -> read.size() == rest.size());
            assertThat(read).isEqualTo(rest);
        }
    }

    private static void dieWithManyInHand(TestVirtualHost host, int prefetch, int handled) throws Exception {
        CountDownLatch inHand = new CountDownLatch(prefetch + handled);
        try (Connection connection = host.connect()) {
            Channel channel = connection.createChannel();
            channel.basicQos(prefetch);
            channel.basicConsume(
                    QUEUE,
                    false,
                    (_, one) -> {
                        if (one.getEnvelope().getDeliveryTag() <= handled) {
                            channel.basicAck(one.getEnvelope().getDeliveryTag(), false);
                        }
                        inHand.countDown();
                    },
                    _ -> {});
            assertThat(inHand.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    }
}
