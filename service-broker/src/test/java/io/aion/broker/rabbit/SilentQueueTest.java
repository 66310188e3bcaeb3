package io.aion.broker.rabbit;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import io.aion.broker.rabbit.KanbanMover.MoveResult;
import io.aion.broker.topology.Queue;
import io.aion.broker.topology.QueueKind;
import io.aion.broker.topology.TopologyAction;
import io.aion.messaging.BrokerAddress;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.SilentQueue;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;

/**
 * Tests on a real RabbitMQ that AION does not mistake an unresponsive queue for an empty one, although RabbitMQ reports
 * no messages and no consumers for it. {@code SilentQueue} makes a queue unresponsive until it is closed. The old queue
 * holds one kanban (message), and the new one is empty.
 */
@OnRabbitMq
@Tag("more")
class SilentQueueTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Queue OLD = new Queue("before.old.001", QueueKind.ORDERED);
    private static final Queue NEW = new Queue("before.new.001", QueueKind.ORDERED);
    /** A result has the number of kanban moved, and the reason why some remain. */
    private static final MoveResult NO_RESPONSE = new MoveResult(0, OLD.name() + " did not respond; AION will retry");

    private final TestBroker broker = TestBroker.own();
    private final TestVirtualHost host = broker.newVirtualHost();
    private final CachingConnectionFactory connections =
            new CachingConnectionFactory(new BrokerAddress(host.amqp()).connections());
    private final ManagementApi api = new ManagementApi(URI.create(host.management()), TIMEOUT);
    private final KanbanMover mover = new KanbanMover(connections, TIMEOUT, TIMEOUT);
    private final TopologyExecutor executor =
            new TopologyExecutor(new RabbitTemplate(connections), api, mover, host.name());

    @BeforeEach
    void declareQueuesWithOneKanban() throws Exception {
        try (Connection connection = host.connect();
                Channel channel = connection.createChannel()) {
            for (Queue queue : List.of(OLD, NEW)) {
                channel.queueDeclare(
                        queue.name(), true, false, false, queue.kind().arguments());
            }
            channel.confirmSelect();
            channel.basicPublish("", OLD.name(), MessageProperties.PERSISTENT_BASIC, new byte[1]);
            channel.waitForConfirmsOrDie(TIMEOUT.toMillis());
        }
        await().until(() -> host.countMessages(OLD.name()) == 1);
    }

    @AfterEach
    void close() {
        connections.destroy();
        api.close();
        host.close();
        broker.close();
    }

    @Test
    void aQueueThatDoesNotAnswerIsNotDeleted() throws Exception {
        try (SilentQueue _ = new SilentQueue(host, OLD.name())) {
            assertThat(delete(OLD)).isZero();
        }
        await().until(() -> host.countMessages(OLD.name()) == 1);
        // A slow response from an empty queue counts as no response, so the deletion is retried.
        await().alias("an empty one is").pollDelay(Duration.ZERO).until(() -> delete(NEW) == 1);
    }

    @Test
    void backlogOfAnUnresponsiveQueueIsMovedOnlyOnceItResponds() throws Exception {
        try (SilentQueue _ = new SilentQueue(host, OLD.name())) {
            assertThat(move()).isEqualTo(NO_RESPONSE);
            assertThatThrownBy(() -> new QueueTakeover(mover, OLD.name(), Clock.systemUTC()))
                    .as("nor emptied")
                    .hasMessageContaining("the queue did not respond");
        }
        await().until(() -> host.countMessages(OLD.name()) == 1);
        assertThat(moveWhenItAnswers()).isEqualTo(new MoveResult(1, ""));
        assertThat(moveWhenItAnswers()).isEqualTo(new MoveResult(0, ""));
    }

    /** Asks for the queue to be deleted if it is empty, and returns the number of queues deleted. */
    private int delete(Queue queue) throws IOException, InterruptedException {
        return executor.execute(List.of(new TopologyAction.DeleteQueue(queue, false)), () -> true)
                .changeCount();
    }

    /** On a busy machine a queue may answer too late, and then nothing is moved. */
    private MoveResult moveWhenItAnswers() {
        return await().pollDelay(Duration.ZERO).until(this::move, moved -> !moved.equals(NO_RESPONSE));
    }

    private MoveResult move() throws IOException, InterruptedException {
        return mover.move(OLD.name(), new KanbanMover.QueueDestination(NEW.name()), false);
    }
}
