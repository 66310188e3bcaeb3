package io.aion.broker.rabbit;

import static io.aion.broker.rabbit.SpillScene.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import io.aion.broker.rabbit.ConfirmedPublisher.Outcome;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests on a real RabbitMQ that {@code ConfirmedPublisher} acknowledges the original messages only after all their
 * copies are confirmed. Three messages wait in the queue "source". The queue "small" nacks all but one message, and
 * "missing" does not exist.
 */
@OnRabbitMq
class ConfirmedPublisherTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final List<String> BODIES = List.of("a", "b", "c");

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private final Connection sourceConnection = host.connect();
    private final Connection targetConnection = host.connect();
    private final Channel source = sourceConnection.createChannel();
    private final Channel target = targetConnection.createChannel();
    private final ConfirmedPublisher publisher = new ConfirmedPublisher(target);

    ConfirmedPublisherTest() throws Exception {
        source.queueDeclare("source", true, false, false, Map.of());
        source.queueDeclare("target", true, false, false, Map.of());
        source.queueDeclare("small", true, false, false, Map.of("x-max-length", 1, "x-overflow", "reject-publish"));
        source.confirmSelect();
        for (String body : BODIES) {
            source.basicPublish("", "source", null, body.getBytes(UTF_8));
        }
        source.waitForConfirmsOrDie(TIMEOUT.toMillis());
    }

    @AfterEach
    void close() {
        sourceConnection.abort();
        targetConnection.abort();
        host.close();
    }

    @Test
    void acknowledgesTheOriginalsOfConfirmedCopies() throws Exception {
        long lastTag = copyTo("target", "target", "target");

        assertThat(publisher.acknowledgeIfConfirmed(source, lastTag, TIMEOUT)).isEqualTo(Outcome.CONFIRMED);
        assertMoved();
    }

    @Test
    void keepsTheOriginalsAfterANack() throws Exception {
        long lastTag = copyTo("small", "small", "target");

        assertThat(publisher.acknowledgeIfConfirmed(source, lastTag, TIMEOUT)).isEqualTo(Outcome.NACKED);
        assertOriginalsKept();
    }

    @Test
    void keepsTheOriginalsAfterAReturn() throws Exception {
        long lastTag = copyTo("target", "missing", "target");

        assertThat(publisher.acknowledgeIfConfirmed(source, lastTag, TIMEOUT)).isEqualTo(Outcome.RETURNED);
        assertOriginalsKept();
    }

    @Test
    void keepsTheOriginalsAfterATimeout() throws Exception {
        copyUntilTimeout();

        assertOriginalsKept();
    }

    @Test
    void acceptsALateConfirmOnTheNextWait() throws Exception {
        long lastTag = copyUntilTimeout();

        assertThat(publisher.acknowledgeIfConfirmed(source, lastTag, TIMEOUT)).isEqualTo(Outcome.CONFIRMED);
        assertMoved();
    }

    @Test
    void acknowledgesNothingForTheTagZero() throws Exception {
        copyTo("target", "target", "target");

        // To RabbitMQ, the tag 0 would mean all unacknowledged messages.
        assertThat(publisher.acknowledgeIfConfirmed(source, 0, TIMEOUT)).isEqualTo(Outcome.CONFIRMED);
        assertOriginalsKept();
    }

    /** Copies one original to each queue, and returns the last delivery tag. */
    private long copyTo(String... queues) throws IOException {
        long lastTag = 0;
        for (String queue : queues) {
            GetResponse original = source.basicGet("source", false);
            publisher.publish("", queue, new AMQP.BasicProperties(), original.getBody());
            lastTag = original.getEnvelope().getDeliveryTag();
        }
        return lastTag;
    }

    /** Delays the confirms with a listener that blocks, because the client calls it before it counts a confirm. */
    private long copyUntilTimeout() throws IOException {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        target.addConfirmListener((_, _) -> released.join(), (_, _) -> {});
        try {
            long lastTag = copyTo("target", "target", "target");
            assertThatThrownBy(() -> publisher.acknowledgeIfConfirmed(source, lastTag, Duration.ofMillis(200)))
                    .isInstanceOf(TimeoutException.class);
            return lastTag;
        } finally {
            released.complete(true);
        }
    }

    private void assertOriginalsKept() throws Exception {
        source.close();
        soon("the originals are requeued", () -> target.messageCount("source") == BODIES.size());
        assertThat(drain("source")).isEqualTo(BODIES);
    }

    private void assertMoved() throws Exception {
        // Requeues the unacknowledged originals before the queue handles the next request of this channel.
        source.basicRecover(true);
        assertThat(source.basicGet("source", true)).isNull();
        assertThat(drain("target")).isEqualTo(BODIES);
    }

    private List<String> drain(String queue) throws IOException {
        List<String> bodies = new ArrayList<>();
        for (GetResponse next; (next = target.basicGet(queue, true)) != null; ) {
            bodies.add(new String(next.getBody(), UTF_8));
        }
        return bodies;
    }
}
