package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Sends poison kanban (messages) through a whole device. Each moves to the dead-letter queue ("is parked") with its
 * reason, and the next valid kanban is handled. An operator can inspect it with aionctl, and resend it once the handler
 * is fixed. A hanging handler is reported.
 */
@OnRabbitMq
@Tag("more")
class PoisonTest {

    /** A kanban that kills its process is tried five times, with delays of 1, 2, 4 and 8 s or more. */
    private static final Duration LIMIT = Duration.ofSeconds(180);

    private static final int MIB = 1024 * 1024;
    private static final String JSON = "application/json";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    /** A part of the expected dead-letter reason, by kanban ID. */
    private final Map<String, String> reasons = new LinkedHashMap<>();
    /** The IDs that each service must handle, in order. */
    private final Map<String, List<String>> good = new LinkedHashMap<>();

    @Test
    void poisonKanbanMovesToTheDeadLetterQueueAndTheNextValidOneIsHandled() throws Exception {
        try (Device device = Device.onShared(folder)) {
            device.apply(services());
            await("the queues are there, and bound to where this test publishes")
                    .atMost(LIMIT)
                    .until(() -> boundExchanges(device)
                            .containsAll(List.of("before.kept", "before.fragile", "before.lazy", "before.hung")));
            publishAll(device);
            good.forEach((service, ids) -> await(service + " has handled " + ids)
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(handled(device, service)).isEqualTo(ids)));
            Aionctl aionctl = device.aionctl();
            await("all are parked")
                    .atMost(LIMIT)
                    .until(() -> aionctl.run("dead", "list", "-o", "json")
                                    .exits(0)
                                    .json()
                                    .size()
                            == reasons.size());
            checkListAndShow(aionctl);
            checkResend(device, aionctl);
            checkDrop(aionctl);
            await("the handler that hangs is named, after a minute")
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(device.text("/api/services/hung/explain"))
                            .contains("\"code\":\"stuck\""));
            // Otherwise closing the device would wait for the hung process.
            device.process("hung").destroyForcibly();
        }
    }

    /** Returns the exchanges that have a binding. */
    private static List<String> boundExchanges(Device device) {
        List<String> sources = new ArrayList<>();
        for (JsonNode binding :
                device.host().api().get("/bindings/" + device.host().name())) {
            sources.add(binding.path("source").asString());
        }
        return sources;
    }

    private void publishAll(Device device) throws Exception {
        try (Connection connection = device.host().connect();
                Channel channel = connection.createChannel()) {
            channel.confirmSelect();
            new Sending(channel, "hung").publish("hangs", JSON, kanbanWithAction("hang"));
            Sending kept = new Sending(channel, "kept");
            kept.publishValid();
            // The arguments are the ID, the content type, the body, and a part of the expected reason.
            kept.publishPoison("bad-json", JSON, "{\"metadata\": {\"n\": 1".getBytes(StandardCharsets.UTF_8), "JSON");
            kept.publishPoison(
                    "deep",
                    JSON,
                    ("{\"metadata\":{\"a\":" + "[".repeat(10_000) + "]".repeat(10_000) + "}}")
                            .getBytes(StandardCharsets.UTF_8),
                    "nested deeper than 100");
            kept.publishPoison(
                    "large",
                    JSON,
                    ("{\"metadata\":{\"a\":\"" + "x".repeat(9 * MIB) + "\"}}").getBytes(StandardCharsets.UTF_8),
                    "the limit is 8388608");
            kept.publishPoison(
                    "types",
                    JSON,
                    "{\"processNumber\":\"one\",\"fileList\":3}".getBytes(StandardCharsets.UTF_8),
                    "processNumber must be a whole number");
            kept.publishPoison(
                    "protobuf", "application/x-protobuf", new byte[] {0x0F, 0x7F, 0x00, (byte) 0xFF}, "protobuf");
            kept.publishPoison("throws", JSON, kanbanWithAction("throw"), "does not like it");
            // Use separate services, so that a dying process holds no other kanban, which would be handled or
            // dead-lettered twice.
            Sending fragile = new Sending(channel, "fragile");
            fragile.publishPoison("kills-fragile", JSON, kanbanWithAction("die"), "ended");
            Sending lazy = new Sending(channel, "lazy");
            // Either AION or the restarted program moves it to the dead-letter queue, whichever comes first.
            lazy.publishPoison("kills-lazy", JSON, kanbanWithAction("die"), "ended");
        }
    }

    /** Publishes to one service, and follows each poison kanban with a valid one. */
    private final class Sending {
        private final Channel channel;
        private final String service;

        Sending(Channel channel, String service) {
            this.channel = channel;
            this.service = service;
        }

        void publishPoison(String id, String type, byte[] body, String reason) throws Exception {
            reasons.put(id, reason);
            publish(id, type, body);
            publishValid();
        }

        void publishValid() throws Exception {
            List<String> ids = good.computeIfAbsent(service, _ -> new ArrayList<>());
            String id = service + "-good-" + (ids.size() + 1);
            ids.add(id);
            publish(id, JSON, kanbanWithAction("work"));
        }

        private void publish(String id, String type, byte[] body) throws Exception {
            AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                    .messageId(id)
                    .contentType(type)
                    .deliveryMode(2)
                    .build();
            channel.basicPublish(Names.beforeExchange(service), Names.directKey(1), true, properties, body);
            channel.waitForConfirmsOrDie(LIMIT.toMillis());
        }
    }

    private void checkListAndShow(Aionctl aionctl) {
        Map<String, JsonNode> letters = new LinkedHashMap<>();
        for (JsonNode letter :
                aionctl.run("dead", "list", "-o", "json").exits(0).json()) {
            letters.put(letter.path("id").asString(), letter);
        }
        assertThat(letters.keySet()).containsExactlyInAnyOrderElementsOf(reasons.keySet());
        reasons.forEach((id, reason) -> {
            JsonNode shown =
                    aionctl.run("dead", "show", id, "-o", "json").exits(0).json();
            assertThat(shown.path("reason").asString()).as(id).contains(reason);
            assertThat(shown.path("queue").asString()).as(id).isEqualTo("dead");
            String service = id.startsWith("kills-") ? id.substring("kills-".length()) : "kept";
            assertThat(shown.path("service").asString()).as(id).isEqualTo(service);
            assertThat(shown.path("from").asString()).as(id).isEqualTo("before." + service + ".001");
            assertThat(letters.get(id).path("reason").asString()).as(id).contains(reason);
        });
        assertThat(aionctl.run("dead", "list").exits(0).out()).contains(reasons.keySet());
        // Exit code 5 means that the item does not exist.
        aionctl.run("dead", "show", "nobody").exits(5);
    }

    private void checkResend(Device device, Aionctl aionctl) throws IOException {
        // The ID to resend, by service. The file "mended" fixes that service's handler.
        Map<String, String> resendable = Map.of("kept", "throws", "fragile", "kills-fragile", "lazy", "kills-lazy");
        for (Map.Entry<String, String> entry : resendable.entrySet()) {
            Files.createFile(device.data().resolve(entry.getKey() + "_1/mended"));
            aionctl.run("dead", "resend", entry.getValue()).exits(0);
            good.getOrDefault(entry.getKey(), new ArrayList<>()).add(entry.getValue());
        }
        good.forEach((service, ids) -> await(service + " has handled what was sent again")
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(handled(device, service)).isEqualTo(ids)));
        // An invalid message stays invalid, and returns with the same reason.
        aionctl.run("dead", "resend", "bad-json").exits(0);
        await("what is no kanban is parked again")
                .atMost(LIMIT)
                .until(() -> aionctl.run("dead", "show", "bad-json", "-o", "json")
                        .out()
                        .contains("JSON"));
    }

    private static void checkDrop(Aionctl aionctl) {
        aionctl.run("dead", "drop", "large").exits(0);
        aionctl.run("dead", "show", "large").exits(5);
        aionctl.run("dead", "drop", "--all").exits(0);
        assertThat(aionctl.run("dead", "list", "-o", "json").exits(0).json().size())
                .isZero();
    }

    private static List<String> handled(Device device, String service) throws IOException {
        Path file = device.data().resolve(service + "_1/handled");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private static byte[] kanbanWithAction(String action) {
        return "{\"connectionKey\":\"default\",\"metadata\":{\"do\":\"%s\"}}"
                .formatted(action)
                .getBytes(StandardCharsets.UTF_8);
    }

    /**
     * All four run the same program, which throws, dies or hangs as a kanban's field "do" says, until the file "mended"
     * exists. "kept" keeps running, "fragile" dies, "hung" hangs, and "lazy" starts on demand and dies.
     */
    private static String services() {
        String command = Programs.part("Moody");
        return """
                microservices:
                  kept:
                    always: yes
                    command: %s
                  fragile:
                    always: yes
                    command: %s
                  hung:
                    always: yes
                    command: %s
                  lazy:
                    command: %s
                """.formatted(command, command, command, command.replace("]", ", on-demand]"));
    }
}
