package io.aion.messaging;

import static io.aion.messaging.BrokerScene.CLOCK;
import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.Trail;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests that a sender and a reader deliver numbered kanban (messages) once and in order. Uses a dedicated RabbitMQ,
 * which the test kills, restarts and puts under a memory alarm.
 */
@OnRabbitMq
@ResourceLock(BrokerScene.OWN_BROKER)
@Tag("more")
class BrokerRestartTest {

    private static final int KANBAN_COUNT = 2_000;
    /** The input queue of instance 1 of the service "s". */
    private static final String QUEUE = Names.beforeQueue("s", 1);

    @Test
    void senderAndReaderResumeAfterACrashAndWaitDuringAMemoryAlarm() throws Exception {
        try (TestBroker broker = TestBroker.own();
                TestVirtualHost host = broker.newVirtualHost()) {
            try (Connection connection = host.connect();
                    Channel channel = connection.createChannel()) {
                channel.queueDeclare(
                        QUEUE, true, false, false, Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
            }
            // RabbitMQ writes the names of its quorum queues to a file with a delay of some seconds. If it is killed
            // before then, it recreates the queue empty ("Starting member as a new one").
            soon().pollDelay(Duration.ofSeconds(5)).until(() -> true);
            BrokerAddress address = new BrokerAddress(host.amqp());
            List<Long> received = BrokerScene.shared();
            try (BrokerConnection brokerConnection = BrokerConnection.open(address, "test");
                    KanbanSender sender = KanbanSender.open(brokerConnection, SenderSettings.DEFAULT, CLOCK);
                    KanbanReader reader = KanbanReader.open(
                            address, QUEUE, ReaderSettings.DEFAULT, delivery -> take(received, delivery), CLOCK)) {
                Thread sending = Thread.startVirtualThread(() -> sendAll(sender, 0, KANBAN_COUNT));
                soon().until(() -> received.size() > KANBAN_COUNT / 4);
                broker.kill();
                broker.restart();
                sending.join();
                soon().until(() -> received.size() >= KANBAN_COUNT);
                assertThat(received).as("each once, in order").isEqualTo(BrokerScene.upTo(KANBAN_COUNT));
                assertThat(sender.stats().reordered()).isZero();

                // A tiny memory limit triggers the alarm. The second limit applies when the block ends.
                try (TestBroker.Changed _ =
                        broker.changed(setMemoryLimit("0.000001"), setMemoryLimit("{absolute, \"400MB\"}"))) {
                    Thread waiting = Thread.startVirtualThread(() -> sendAll(sender, KANBAN_COUNT, KANBAN_COUNT + 100));
                    assertThat(waiting.join(Duration.ofSeconds(2)))
                            .as("it waits")
                            .isFalse();
                    assertThat(brokerConnection.failureReason()).contains("blocks all publishers", "low on memory");
                }
                soon().until(() -> received.size() == KANBAN_COUNT + 100);
                assertThat(received).isEqualTo(BrokerScene.upTo(KANBAN_COUNT + 100));
                assertThat(brokerConnection.failureReason()).isEmpty();
            }
        }
    }

    /** Returns the Erlang expression that sets RabbitMQ's memory limit. */
    private static String setMemoryLimit(String limit) {
        return "ok = vm_memory_monitor:set_vm_memory_high_watermark(" + limit + ")";
    }

    /** Records the number of a delivered kanban, and acknowledges it. */
    private static void take(List<Long> received, Delivery delivery) {
        received.add(BrokerScene.number(delivery.kanban()));
        delivery.acknowledge();
    }

    private static void sendAll(KanbanSender sender, int from, int to) {
        try {
            for (int i = from; i < to; i++) {
                sender.send(PublishTarget.forQueue(QUEUE), BrokerScene.numbered(i), Trail.first("k" + i, "s", 1, 0));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
