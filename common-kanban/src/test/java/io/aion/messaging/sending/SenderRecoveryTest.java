package io.aion.messaging.sending;

import static io.aion.messaging.BrokerScene.CLOCK;
import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.testing.OnRabbitMq;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a sender whose connection RabbitMQ closes three times. Unconfirmed kanban (messages) must be resent in order
 * and with the same ids. {@code scene.after("s")} declares the exchange {@code after.s}, and returns a queue that
 * collects its messages.
 */
@OnRabbitMq
@Tag("more")
class SenderRecoveryTest {

    private static final int KANBAN_COUNT = 3_000;

    @Test
    void noKanbanIsLostAndDuplicatesKeepTheirIds() throws Exception {
        try (BrokerScene scene = new BrokerScene()) {
            String queue = scene.after("s");
            List<CompletableFuture<Void>> confirms = BrokerScene.shared();
            try (KanbanSender sender = KanbanSender.open(scene.address, SenderSettings.DEFAULT, CLOCK)) {
                Thread sending = Thread.startVirtualThread(() -> sendAll(sender, confirms));
                for (int i = 1; i <= 3; i++) {
                    int threshold = i * KANBAN_COUNT / 5;
                    // A connection that is closed during its handshake times out after 10 s, and that can happen twice.
                    soon().until(() -> sender.stats().confirmed() > threshold || !sending.isAlive());
                    long connects = sender.stats().connects();
                    soon().until(() -> {
                        // Repeat, because RabbitMQ lists a connection only shortly after it is opened.
                        scene.host.closeConnections();
                        return sender.stats().connects() > connects;
                    });
                }
                sending.join();
                BrokerScene.confirmed(CompletableFuture.allOf(confirms.toArray(CompletableFuture[]::new)));
                assertThat(sender.stats().confirmed()).isEqualTo(KANBAN_COUNT);
            }
            scene.reconnect();
            List<GetResponse> all = scene.drain(queue, KANBAN_COUNT);
            Set<Long> inOrder = new LinkedHashSet<>(BrokerScene.numbers(all));
            assertThat(inOrder).containsExactlyElementsOf(BrokerScene.upTo(KANBAN_COUNT));
            assertThat(all.stream().map(m -> m.getProps().getMessageId()).distinct())
                    .hasSize(KANBAN_COUNT);
        }
    }

    /** Control test: a client that reconnects without resending loses the kanban in flight. */
    @Test
    void clientThatDoesNotResendLosesKanban() throws Exception {
        // Messages are not always in flight when the connection closes, so one loss in twenty attempts is enough.
        boolean lost = false;
        for (int i = 0; i < 20 && !lost; i++) {
            lost = losesWithoutSendingAgain();
        }
        assertThat(lost).isTrue();
    }

    private static boolean losesWithoutSendingAgain() throws Exception {
        try (BrokerScene scene = new BrokerScene()) {
            String queue = scene.after("s");
            int written = 0;
            scene.channel.confirmSelect();
            Thread closing = Thread.startVirtualThread(scene.host::closeConnections);
            try {
                while (written < 1_000_000) {
                    scene.channel.basicPublish("after.s", "k.1", null, new byte[100]);
                    written++;
                }
            } catch (com.rabbitmq.client.AlreadyClosedException | java.io.IOException e) {
                closing.join();
            }
            return scene.host.countMessages(queue) < written;
        }
    }

    private static void sendAll(KanbanSender sender, List<CompletableFuture<Void>> confirms) {
        try {
            for (int i = 0; i < KANBAN_COUNT; i++) {
                confirms.add(sender.send(
                        PublishTarget.onAfterExchange("s", "k", 1),
                        BrokerScene.numbered(i),
                        Trail.first("k" + i, "s", 1, 0)));
            }
        } catch (InterruptedException e) {
            throw new CompletionException(e);
        }
    }
}
