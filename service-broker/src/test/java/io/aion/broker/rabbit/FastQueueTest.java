package io.aion.broker.rabbit;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.MessageProperties;
import io.aion.broker.topology.Files;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Checks on a real RabbitMQ that the classic queue of a microservice with {@code fast: yes} behaves like the usual
 * quorum queue. Microservice "a" publishes kanban (messages) to the exchange {@code after.a}, which routes them to
 * {@code before.b.001}, the input queue of "b". The inherited {@code owner} is the reconciler that declares this
 * topology.
 */
class FastQueueTest extends OwnedTopology {

    private static final String QUEUE = "before.b.001";
    private static final Microservice SENDER = Files.startup("a", 1, Map.of("default", List.of(Files.to("b"))));
    private static final Microservice RECEIVER = Files.startup("b", 1, Map.of());
    private static final ServicesFile FAST = Files.file(SENDER, Files.fast(RECEIVER));

    @Test
    void fastQueueRejectsKanbanAtItsLimitAndOtherQueuesKeepTheirPolicy() throws Exception {
        apply(FAST);
        await().until(() -> queue(QUEUE).path("policy").asString("").equals("aion.fast"));
        await().until(() -> queue("before.a.001").path("policy").asString("").equals("aion.before"));
        assertThat(queue(QUEUE).path("type").asString()).isEqualTo("classic");

        // Each message takes a quarter of the queue's size limit.
        int accepted = 0;
        do {
            channel.basicPublish(
                    "before.b", "1", MessageProperties.PERSISTENT_BASIC, new byte[(int) Files.LIMITS.queueBytes() / 4]);
        } while (channel.waitForConfirms(60_000) && ++accepted < 10);
        assertThat(accepted).isEqualTo(4);
        assertThat(host.countMessages(QUEUE)).isEqualTo(4);
    }

    @Test
    void rejectedKanbanMovesToTheDeadLetterQueue() throws Exception {
        apply(FAST);
        publish("after.a", "default.1", "bad");
        channel.basicConsume(
                QUEUE,
                false,
                (tag, delivery) -> channel.basicReject(delivery.getEnvelope().getDeliveryTag(), false),
                tag -> {});
        assertThat(take("dead")).isEqualTo("bad");
    }

    @Test
    @Tag("more")
    void waitingKanbanKeepTheirOrderWhenFastIsSetAndRemoved() throws Exception {
        apply(Files.file(SENDER, RECEIVER));
        publish("after.a", "default.1", "1");
        applyAndAssertType(FAST, "classic");
        publish("after.a", "default.1", "2");
        applyAndAssertType(Files.file(SENDER, RECEIVER), "quorum");
        publish("after.a", "default.1", "3");
        assertThat(List.of(take(QUEUE), take(QUEUE), take(QUEUE))).containsExactly("1", "2", "3");
    }

    @Test
    void foreignClassicQueueIsNotMistakenForAFastQueue() throws Exception {
        channel.queueDeclare(
                QUEUE, true, false, false, Map.of("x-queue-type", "classic", "x-single-active-consumer", true));
        owner.setDesired(FAST);
        await().untilAsserted(() -> assertThat(owner.status().refused())
                .anyMatch(reason -> reason.contains(QUEUE + " exists, but was not created by AION")));
    }

    private void applyAndAssertType(ServicesFile file, String type) {
        apply(file);
        // A temporary queue ".next" exists while the type changes.
        await().until(() -> !names("queues").contains(QUEUE + ".next"));
        assertThat(queue(QUEUE).path("type").asString()).isEqualTo(type);
    }

    private JsonNode queue(String name) {
        return host.api().get("/queues/" + host.name() + "/" + name);
    }
}
