package io.aion.messaging.handling;

import static io.aion.messaging.BrokerScene.CLOCK;
import static io.aion.messaging.BrokerScene.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.GetResponse;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.BrokerScene;
import io.aion.messaging.GiveUp;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.sending.KanbanSender;
import io.aion.messaging.sending.OutputSender;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.topology.Names;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Lowers RabbitMQ's maximum message size, as version 4.0 did. An oversized message must not block later ones. Kanban
 * (message) 0 was queued before the change and is too large for the dead-letter queue, and the handler answers kanban
 * 20 with an oversized output.
 */
@OnRabbitMq
@ResourceLock(BrokerScene.OWN_BROKER)
@Tag("more")
class LoweredLimitTest {

    private static final int LIMIT = 500_000;
    private static final Kanban LARGE = Kanban.of(Map.of("i", 0, "text", "x".repeat(LIMIT)));

    /** Erlang code that remembers RabbitMQ's limit, so that the test can restore it. */
    private static final String SAVE_LIMIT =
            "{ok, Limit} = application:get_env(rabbit, max_message_size), persistent_term:put(aion_test, Limit), ";

    private static final String SAVED_LIMIT = "persistent_term:get(aion_test)";

    @Test
    void oversizedKanbanIsDeadLetteredAndTheOthersAreHandled(@TempDir Path folder) throws Exception {
        try (TestBroker broker = TestBroker.own();
                BrokerScene scene = new BrokerScene(broker)) {
            String queue = scene.before("b", 1);
            String finished = scene.after("b");
            byte[] body = KanbanCodec.toJson(LARGE);
            scene.publish(queue, KanbanCodec.JSON_CONTENT_TYPE, "large", body);
            scene.fill(queue, 1, 41);
            Set<Long> received = new HashSet<>();
            Map<String, GetResponse> dead;
            try (TestBroker.Changed _ =
                            broker.changed(SAVE_LIMIT + setLimit(Integer.toString(LIMIT)), setLimit(SAVED_LIMIT));
                    BrokerConnection receiving = BrokerConnection.open(scene.address, "test receive");
                    KanbanSender sender =
                            KanbanSender.open(scene.address, SenderSettings.DEFAULT.withWaitForExchange(true), CLOCK);
                    KanbanReceiver receiver = receiver(receiving, sender, queue, folder)) {
                // Outputs may be duplicated: those in flight when RabbitMQ closed the channel are sent again.
                soon().until(() -> {
                    scene.drain(finished)
                            .forEach(m -> received.add(BrokerScene.number(KanbanCodec.fromJson(m.getBody()))));
                    return received.size() == 39; // kanban 1 to 40, except 20
                });
                // "Parked" counts dead letters.
                soon().until(() -> receiver.stats().parked() == 2);
                dead = scene.drain(Names.DEAD).stream()
                        .collect(Collectors.toMap(m -> m.getProps().getMessageId(), m -> m, (first, copy) -> first));
            }
            assertThat(received).doesNotContain(0L, 20L);
            assertThat(dead).containsOnlyKeys("large", "k20");
            assertThat(reason(deadLetter(dead, "k20")))
                    .contains("its output was refused: RabbitMQ rejected the message")
                    .contains("message size");
            // The oversized body is saved to a file, which the dead letter lists instead.
            Path file = Path.of(KanbanCodec.fromJson(deadLetter(dead, "large").getBody())
                    .fileList()
                    .getFirst());
            assertThat(Files.readAllBytes(file)).isEqualTo(body);
            assertThat(reason(deadLetter(dead, "large")))
                    .isEqualTo("no lens; RabbitMQ does not accept its body of " + body.length
                            + " bytes, which was saved in the file " + file);
            assertThat(scene.host.countMessages(queue)).isZero();
        }
    }

    /** Returns the Erlang code that sets RabbitMQ's maximum message size. */
    private static String setLimit(String bytes) {
        return "application:set_env(rabbit, max_message_size, %1$s), persistent_term:put(max_message_size, %1$s)"
                .formatted(bytes);
    }

    private static KanbanReceiver receiver(BrokerConnection receiving, KanbanSender sender, String queue, Path folder) {
        ReceiverSettings settings = ReceiverSettings.of("b", 1);
        return KanbanReceiver.open(
                receiving,
                OutputSender.persistent(sender),
                queue,
                settings.withReader(settings.reader().withFolder(folder)),
                work -> {
                    long i = BrokerScene.number(work.kanban());
                    if (i == 0) {
                        throw new GiveUp("no lens");
                    }
                    work.finish(i == 20 ? LARGE : work.kanban());
                },
                ServiceScene.NO_PAYLOADS,
                CLOCK,
                Duration.ZERO);
    }

    private static GetResponse deadLetter(Map<String, GetResponse> dead, String id) {
        return Objects.requireNonNull(dead.get(id));
    }

    private static String reason(GetResponse dead) {
        return DeadHeaders.read(dead.getProps().getHeaders()).reason();
    }
}
