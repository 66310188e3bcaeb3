package io.aion.status.gateway;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests how the gRPC gateway closes its RabbitMQ readers and senders when RabbitMQ stops responding. {@code Hose} is a
 * TCP proxy that can be frozen, and {@code Wires} is a RabbitMQ virtual host with the queues of a service.
 */
@OnRabbitMq
class SilentRabbitMqTest {

    /**
     * All streams share one connection. Losing it would redeliver the unanswered kanban of every other microservice.
     */
    @Test
    void endingAStreamKeepsTheSharedConnectionOpen() throws Exception {
        try (Wires wires = new Wires("a")) {
            String url = wires.host().amqp();
            int port = URI.create(url).getPort();
            try (Hose proxy = new Hose(port);
                    BrokerConnection connection = BrokerConnection.openDirect(
                            new BrokerAddress(url.replace(":" + port, ":" + proxy.port())), "test")) {
                KanbanReader reader = KanbanReader.open(
                        connection,
                        null,
                        Names.beforeQueue("a", 1),
                        ReaderSettings.DEFAULT,
                        _ -> {},
                        Clock.systemUTC());
                await().until(reader::isReading);
                proxy.freezeAnswers();
                ReceiveStream.closeAndRequeue(reader);
                assertThat(connection.isOpen()).isTrue();
            }
        }
    }

    /**
     * RabbitMQ's client waits 10 s for each close, so status-kanban would be killed before it closed the last sender.
     */
    @Test
    void sendersCloseWithoutWaitingForRabbitMq() throws Exception {
        Clock clock = Clock.systemUTC();
        try (Wires wires = new Wires("a")) {
            String url = wires.host().amqp();
            int port = URI.create(url).getPort();
            try (Hose proxy = new Hose(port);
                    BrokerConnection connection = BrokerConnection.open(
                            new BrokerAddress(url.replace(":" + port, ":" + proxy.port())), "test")) {
                List<KanbanSender> senders = new ArrayList<>();
                for (int i = 0; i < 4; i++) {
                    KanbanSender sender = KanbanSender.open(connection, SenderSettings.DEFAULT, clock);
                    senders.add(sender);
                    sender.send(
                                    PublishTarget.onAfterExchange("a", "default", 1),
                                    Kanban.empty(),
                                    Trail.first(KanbanId.newFlowId(clock), "a", 1, 0))
                            .get(60, TimeUnit.SECONDS);
                }
                proxy.freeze();
                long begun = System.nanoTime();
                senders.forEach(KanbanSender::close);
                connection.close();
                assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(10));
            }
        }
    }
}
