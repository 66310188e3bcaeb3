package io.aion.messaging.sending;

import static io.aion.messaging.BrokerScene.CLOCK;
import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Connection;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.SharedScene;
import io.aion.messaging.message.PublishTarget;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the client when it is told that RabbitMQ has several nodes, by the second argument of {@code BrokerAddress}.
 * {@code scene.after(name)} declares the exchange {@code after.NAME}, and returns a queue that collects its kanban
 * (messages).
 */
@Tag("more")
class ClusterSenderTest extends SharedScene {

    /** The class and method that follow the 7 bytes of a frame's header. */
    private static final byte[] BASIC_ACK = {0, 60, 0, 80};

    private final AtomicBoolean hasDroppedConfirm = new AtomicBoolean();

    /** A TCP proxy between the sender and RabbitMQ drops the first publisher confirm. */
    @Test
    void aKanbanWhoseConfirmNeverComesIsSentAgain() throws Exception {
        String queue = scene.after("overdue");
        URI uri = URI.create(scene.address.uri());
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                KanbanSender sender = KanbanSender.open(
                        new BrokerAddress(
                                uri.toString().replaceFirst("@[^/]*", "@127.0.0.1:" + proxy.getLocalPort()),
                                () -> true),
                        SenderSettings.DEFAULT,
                        CLOCK);
                Socket client = proxy.accept();
                Socket server = new Socket(uri.getHost(), uri.getPort())) {
            new Thread(() -> copyExceptFirstConfirm(client, server)).start();
            new Thread(() -> copyExceptFirstConfirm(server, client)).start();

            BrokerScene.confirmed(sender.send(
                    PublishTarget.onAfterExchange("overdue", "default", 1),
                    Kanban.empty(),
                    Trail.first("a", "source", 1, 0)));

            assertThat(scene.drain(queue, 2))
                    .extracting(message -> message.getProps().getMessageId())
                    .containsExactly("a", "a");
            assertThat(sender.stats().resent()).isEqualTo(1);
        }
    }

    @Test
    void persistentNacksMakeTheSenderOpenOneNewChannel() throws Exception {
        scene.after("nacked");
        scene.channel.queueDeclare(
                "nacking", true, false, false, Map.of("x-max-length", 0, "x-overflow", "reject-publish"));
        scene.channel.queueBind("nacking", "after.nacked", "#");
        try (KanbanSender sender =
                KanbanSender.open(new BrokerAddress(scene.address.uri(), () -> true), SenderSettings.DEFAULT, CLOCK)) {
            var sent = sender.send(
                    PublishTarget.onAfterExchange("nacked", "default", 1),
                    Kanban.empty(),
                    Trail.first("a", "source", 1, 0));

            // The fifth nack follows the second pause of 5 s.
            await().until(() -> sender.stats().nacked() >= 5);
            scene.channel.queueDelete("nacking");

            BrokerScene.confirmed(sent);
            assertThat(sender.stats().connects()).isEqualTo(2);
        }
    }

    @Test
    void connectionIsReplacedWithAShorterHeartbeatOnceAClusterIsDetected() throws Exception {
        AtomicBoolean isCluster = new AtomicBoolean();
        var factory = new BrokerAddress(scene.address.uri(), isCluster::get).factory();
        Connection first = factory.newConnection();
        assertThat(first.getHeartbeat()).isEqualTo(20); // seconds

        isCluster.set(true);

        await().until(() -> !first.isOpen());
        try (Connection second = factory.newConnection()) {
            assertThat(second.getHeartbeat()).isEqualTo(5);
        }
    }

    private void copyExceptFirstConfirm(Socket from, Socket to) {
        byte[] data = new byte[65_536];
        try {
            InputStream in = from.getInputStream();
            for (int length = in.read(data); length >= 0; length = in.read(data)) {
                boolean isConfirm = length > 11 && Arrays.equals(data, 7, 11, BASIC_ACK, 0, 4);
                if (!isConfirm || hasDroppedConfirm.getAndSet(true)) {
                    to.getOutputStream().write(data, 0, length);
                }
            }
        } catch (IOException e) {
            // The test has closed the sockets.
        }
    }
}
