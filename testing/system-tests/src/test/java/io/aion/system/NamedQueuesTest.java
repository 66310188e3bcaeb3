package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import io.aion.testing.OnRabbitMq;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs a services.yml that connects its microservices by queue names in {@code env}, as users of the original AION
 * (this project's predecessor) do. "identify" forwards each kanban (message) to "register" and rejects those that
 * contain "bad", while "deaf" never connects. The device starts with no queues or users.
 */
@OnRabbitMq
@Tag("more")
class NamedQueuesTest {

    private static final int KANBAN_COUNT = 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void microservicesOnPlainAmqpPassKanbanByNames() throws Exception {
        try (Device device = new Device(folder)) {
            device.apply(services());
            await("queues and users are there, and the microservices read")
                    .atMost(Progress.LIMIT)
                    .until(() -> consumers(device, "identify-queue") == 1 && consumers(device, "register-queue") == 1);
            try (Connection connection = asUserOfTheFile(device);
                    Channel channel = connection.createChannel()) {
                channel.confirmSelect();
                channel.basicPublish("", "deaf-queue", null, new byte[1]);
                publish(channel, "{\"bad\":true}");
                for (int i = 1; i <= KANBAN_COUNT; i++) {
                    publish(channel, "{\"n\":" + i + "}");
                }
                List<String> expected = IntStream.rangeClosed(1, KANBAN_COUNT)
                        .mapToObj(n -> "{\"n\":" + n + "}")
                        .toList();
                await("all have come through, in order")
                        .atMost(Progress.LIMIT)
                        .until(() -> handled(device, "register"), expected::equals);
                assertThat(handled(device, "identify")).isEqualTo(expected);
            }
            checkRejectedKanban(device);
            checkKanbanLog(device);
            checkQueueListing(device);
            checkManualSendAndMonitoring(device);
        }
    }

    private static void checkManualSendAndMonitoring(Device device) {
        device.aionctl().run("send", "register", "-m", "{\"byHand\":true}").exits(0);
        await("the bare metadata arrives")
                .atMost(Progress.LIMIT)
                .until(() -> handled(device, "register").contains("{\"byHand\":true}"));
        await("the live status counts the named queues").atMost(Progress.LIMIT).untilAsserted(() -> {
            assertThat(liveStatusOf(device, "register").path("in").asInt()).isEqualTo(KANBAN_COUNT + 1);
            assertThat(liveStatusOf(device, "deaf").path("waiting").asInt(0)).isEqualTo(1);
        });
        await("a program that never connects is a health alert")
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(device.aionctl()
                                .run("get", "health", "-o", "json")
                                .out())
                        .contains("is not connected to its queue deaf-queue"));
        assertThat(device.get("/api/services/deaf").at("/instances/0/waiting").asInt())
                .isEqualTo(1);
        // AION infers the next service from the queue names.
        assertThat(device.get("/api/services/identify")
                        .at("/nextByQueue/register-queue/0")
                        .asString())
                .isEqualTo("register");
    }

    private static JsonNode liveStatusOf(Device device, String service) {
        return device.get("/api/board")
                .path("services")
                .valueStream()
                .filter(line -> line.path("service").asString().equals(service))
                .findAny()
                .orElseThrow();
    }

    /**
     * A rejected kanban moves to the dead-letter queue of the file's virtual host. When it is resent, it is rejected
     * again.
     */
    private static void checkRejectedKanban(Device device) {
        for (String command : List.of("resend", "drop")) {
            await("it is parked")
                    .atMost(Progress.LIMIT)
                    .until(() -> deadLetters(device).size() == 1);
            JsonNode deadLetter = deadLetters(device).get(0);
            assertThat(deadLetter.path("virtualHost").asString()).isEqualTo("vision");
            assertThat(deadLetter.path("from").asString()).isEqualTo("identify-queue");
            String id = deadLetter.path("id").asString();
            String output = device.aionctl().run("dead", command, id).exits(0).out();
            assertThat(output).contains(command.equals("drop") ? "dropped" : "resent to identify-queue");
        }
        assertThat(deadLetters(device)).isEmpty();
    }

    private static JsonNode deadLetters(Device device) {
        return device.aionctl().run("dead", "list", "-o", "json").exits(0).json();
    }

    /** Kanban sent over plain AMQP in another virtual host appear once in AION's log, with their sender and target. */
    private static void checkKanbanLog(Device device) {
        await("the log has them")
                .atMost(Progress.LIMIT)
                .until(() -> loggedKanban(device).size() == KANBAN_COUNT);
        for (JsonNode entry : loggedKanban(device)) {
            assertThat(entry.path("number").asInt()).isEqualTo(1);
            assertThat(entry.path("key").asString()).isEqualTo("register-queue");
        }
        await("the board has them").atMost(Progress.LIMIT).until(() -> {
            for (JsonNode line : device.get("/api/board").path("services")) {
                if (line.path("service").asString().equals("identify")) {
                    return line.path("out").asInt() == KANBAN_COUNT
                            && line.path("lastOut").path("key").asString().equals("register-queue");
                }
            }
            return false;
        });
        assertThat(device.get("/api/board").path("totals").path("lost").asInt()).isZero();
    }

    private static JsonNode loggedKanban(Device device) {
        return device.aionctl()
                .run("get", "kanban", "--service", "identify", "--limit", "100", "-o", "json")
                .exits(0)
                .json()
                .path("kanban");
    }

    private static void checkQueueListing(Device device) {
        Aionctl aionctl = device.aionctl();
        JsonNode edge = queue(device, "register-queue");
        assertThat(edge.path("writers").toString()).isEqualTo("[\"identify\"]");
        assertThat(edge.path("readers").toString()).isEqualTo("[\"register\"]");
        assertThat(edge.path("state").asString()).isEqualTo("ok");
        // "identify" names log-queue as an output, but no service reads it.
        assertThat(queue(device, "log-queue").path("state").asString()).isEqualTo("unread");
        // Neither the listings nor AION's own output reveal the password.
        String table = aionctl.run("get", "queues").exits(0).out();
        assertThat(table).contains("register-queue", "identify", "unread").doesNotContain("pass-of-the-file");
        assertThat(aionctl.run("get", "queues", "-o", "json").exits(0).out()).doesNotContain("pass-of-the-file");
        assertThat(device.allInOne().written()).doesNotContain("pass-of-the-file");
    }

    private static JsonNode queue(Device device, String name) {
        for (JsonNode queue : device.get("/api/queues")) {
            if (queue.path("queue").asString().equals(name)) {
                return queue;
            }
        }
        throw new AssertionError("no " + name + " in " + device.text("/api/queues"));
    }

    private static int consumers(Device device, String name) {
        return queue(device, name).path("consumers").asInt(0);
    }

    private static Connection asUserOfTheFile(Device device) throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(device.amqp());
        factory.setUsername("username");
        factory.setPassword("pass-of-the-file");
        factory.setVirtualHost("vision");
        return factory.newConnection("test");
    }

    private static void publish(Channel channel, String body) throws Exception {
        channel.basicPublish(
                "", "identify-queue", MessageProperties.PERSISTENT_BASIC, body.getBytes(StandardCharsets.UTF_8));
        channel.waitForConfirmsOrDie(Progress.LIMIT.toMillis());
    }

    /** Returns the bodies that the service has recorded in its file. */
    private static List<String> handled(Device device, String service) throws Exception {
        Path file = device.data().resolve(service + "_1/handled");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private static String services() {
        return """
                microservices:
                  identify:
                    startup: yes
                    always: yes
                    traced: yes
                    scale: 1
                    command: %1$s
                    env:
                      MYSQL_PASSWORD: xxxxxxxx
                      RABBITMQ_URL: amqp://username:pass-of-the-file@rabbitmq:5672/vision
                      QUEUE_ORIGIN: identify-queue
                      QUEUE_TO: register-queue
                      QUEUE_TO_FOR_LOG: log-queue
                  register:
                    startup: yes
                    always: yes
                    command: %1$s
                    env:
                      RABBITMQ_URL: amqp://username:pass-of-the-file@rabbitmq:5672/vision
                      QUEUE_ORIGIN: register-queue
                  deaf:
                    startup: yes
                    always: yes
                    command: [sleep, "999"]
                    env: {RMQ_USER: username, RMQ_PASS: pass-of-the-file, RMQ_ADDRESS: rabbitmq, RMQ_VHOST: vision, RMQ_QUEUE_FROM: deaf-queue}
                """.formatted(Programs.part("Plain"));
    }
}
