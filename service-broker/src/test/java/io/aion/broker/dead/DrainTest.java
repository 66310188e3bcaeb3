package io.aion.broker.dead;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import io.aion.broker.rabbit.Owners;
import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.rabbit.UnhurriedMover;
import io.aion.broker.topology.Files;
import io.aion.messaging.message.DeadHeaders;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how {@code Drain} moves leftover kanban (messages) out of the queues of a removed microservice, on a real
 * RabbitMQ. The microservice "gone" had two instances: two kanban wait in {@code before.gone.001}, the input queue of
 * the first, and one in {@code before.gone.002}.
 */
@OnRabbitMq
class DrainTest {

    /** Has one instance, and the flags startup, always and multiple. */
    private static final Microservice OTHER = Files.service("other", 1, true, true, true, false, Map.of());

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private final UnhurriedMover mover = new UnhurriedMover(host);
    private TopologyReconciler reconciler;
    private Drain drain;
    private Connection connection;
    private Channel channel;

    @TempDir
    private Path home;

    @BeforeEach
    void open() throws Exception {
        reconciler = Owners.open(host, home);
        drain = new Drain(reconciler, mover.get(), Clock.systemUTC());
        connection = host.connect();
        channel = connection.createChannel();
        channel.confirmSelect();
        apply(Files.file(Files.startup("gone", 2, Map.of()), OTHER));
        publish("1", "one");
        publish("1", "two");
        publish("2", "three");
        assertThat(drain.hasLeftovers("gone")).as("it is still in services.yml").isFalse();
        apply(Files.file(OTHER));
        awaitTrue(() -> reconciler.queues().stream()
                        .filter(queue -> queue.draining() && queue.name().startsWith("before.gone."))
                        .count()
                == 2);
    }

    @AfterEach
    void close() {
        mover.close();
        reconciler.close();
        connection.abort();
        host.close();
    }

    @Test
    void drainsToTheDeadLetterQueueWithReasonAndOrigin() throws Exception {
        assertThat(drain.drainToDeadLetters("gone"))
                .containsExactly(
                        // Source queue, destination, number of kanban moved, error.
                        new Drain.QueueResult("before.gone.001", "dead", 2, ""),
                        new Drain.QueueResult("before.gone.002", "dead", 1, ""));
        List<GetResponse> dead = takeMessages("dead", 3);
        assertThat(dead).extracting(DrainTest::text).containsExactly("one", "two", "three");
        DeadHeaders.FailureInfo failure =
                DeadHeaders.read(dead.get(2).getProps().getHeaders());
        assertThat(failure.reason()).isEqualTo("drained: gone is no longer in services.yml");
        assertThat(failure.queue()).isEqualTo("before.gone.002");
        assertThat(failure.service()).isEqualTo("gone");
        assertThat(failure.number()).isEqualTo(2);
        assertThat(dead.get(2).getProps().getMessageId()).isEqualTo("three");
        assertThat(dead.get(2).getProps().getExpiration()).isNull();
        awaitTrue(() -> !drain.hasLeftovers("gone")); // AION deletes the empty queues.
    }

    @Test
    void drainsToAnotherServiceByInstanceNumber() throws Exception {
        assertThat(drain.drainToService("gone", OTHER))
                .containsExactly(
                        // The destination is an exchange and an instance number. "other" has only instance 1.
                        new Drain.QueueResult("before.gone.001", "before.other 1", 2, ""),
                        new Drain.QueueResult("before.gone.002", "before.other 1", 1, ""));
        assertThat(takeMessages("before.other.001", 3))
                .extracting(DrainTest::text)
                .containsExactly("one", "two", "three");
    }

    @Test
    void skipsAQueueThatStillHasAConsumer() throws Exception {
        Channel instance = connection.createChannel();
        instance.basicConsume("before.gone.001", false, (tag, delivery) -> {}, tag -> {});
        List<Drain.QueueResult> drained = drain.drainToDeadLetters("gone");
        assertThat(drained.get(0).moved()).isZero();
        assertThat(drained.get(0).trouble()).contains("still has a consumer");
        assertThat(drained.get(1).moved()).isEqualTo(1);
    }

    private void apply(ServicesFile file) {
        reconciler.setDesired(file);
        awaitTrue(() -> reconciler.status().inPlace());
    }

    private static void awaitTrue(Callable<Boolean> condition) {
        await().until(condition);
    }

    private void publish(String instanceNumber, String text) throws Exception {
        channel.basicPublish(
                "before.gone",
                instanceNumber,
                new AMQP.BasicProperties.Builder()
                        .messageId(text)
                        .deliveryMode(2)
                        .expiration("600000")
                        .build(),
                text.getBytes(StandardCharsets.UTF_8));
        channel.waitForConfirmsOrDie(20_000);
    }

    private List<GetResponse> takeMessages(String queue, int count) {
        List<GetResponse> all = new ArrayList<>();
        awaitTrue(() -> {
            GetResponse one = channel.basicGet(queue, true);
            if (one != null) {
                all.add(one);
            }
            return all.size() == count;
        });
        return all;
    }

    private static String text(GetResponse message) {
        return new String(Objects.requireNonNull(message).getBody(), StandardCharsets.UTF_8);
    }
}
