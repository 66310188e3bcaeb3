package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Checks on a whole device that an erasure removes one person's kanban (messages), files and stored values, and keeps
 * other people's data. A kanban with the key "done" has no receiver. One with the key "default" waits in the queue of
 * "gate", which never reads.
 */
@OnRabbitMq
class ErasureTest {

    private static final Duration LIMIT = Duration.ofMinutes(4);
    /** Waits for the microservice's exchange, which AION declares only after all queues behind it. */
    private static final SenderSettings SENDING = SenderSettings.DEFAULT.withWaitForExchange(true);

    private static final Clock CLOCK = Clock.systemUTC();
    private static final String PERSON_WITH_QUOTES = "Jane \"$JJ\" *O'Neil";
    private static final String OTHER = "4711";

    private static final String SERVICES = """
            microservices:
              door:
                command: [sleep, "100000"]
                personalData: {metadata: [person.id], folders: [pictures]}
                nextService:
                  default: [{name: gate}]
                  done: []
              gate: {command: [sleep, "100000"]}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    /** Sends a kanban about the person as an output of {@code door} with this connection key. Returns its file. */
    private static Path sendPicture(Device device, KanbanSender sender, String person, String key) throws Exception {
        return sendPicture(device, sender, person, key, CLOCK.instant());
    }

    /** Sends such a kanban with an earlier send time, as if it came from a backup. */
    private static Path sendPicture(Device device, KanbanSender sender, String person, String key, Instant at)
            throws Exception {
        Path file = Files.createDirectories(device.data().resolve("door_1/pictures"))
                .resolve(KanbanId.newFlowId(CLOCK) + ".jpg");
        Files.writeString(file, "a picture");
        Kanban kanban = Kanban.of(Map.of("person", Map.of("id", person)))
                .withFiles(device.data().resolve("door_1").toString(), List.of(file.toString()));
        sender.send(
                        PublishTarget.onAfterExchange("door", key, 1),
                        kanban,
                        Trail.first(KanbanId.newFlowId(CLOCK), "door", 1, ChronoUnit.MICROS.between(Instant.EPOCH, at)))
                .get(60, TimeUnit.SECONDS);
        return file;
    }

    private static JsonNode firstErasure(Device device) {
        return device.get("/api/erasures").path("erasures").path(0);
    }

    private static String loggedKanban(Device device) {
        return device.get("/api/kanban?service=door").path("kanban").toString();
    }

    /** Files stay for one to two minutes after their kanban has left its queue, and this test waits for that twice. */
    @Test
    @Tag("long")
    void erasureCoversQueuedKanbanAndSurvivesAKillAndARestore() throws Exception {
        try (Device device = Device.onShared(folder, "--aion.data-sweeper.erase.every=2s");
                KanbanSender sender = KanbanSender.open(new BrokerAddress(device.amqp()), SENDING, CLOCK)) {
            device.apply(SERVICES);
            Instant before = CLOCK.instant();
            Path finishedFile = sendPicture(device, sender, PERSON_WITH_QUOTES, "done");
            Path queuedFile = sendPicture(device, sender, PERSON_WITH_QUOTES, "default");
            Path otherPersonsFile = sendPicture(device, sender, OTHER, "done");
            // Stores a value about each person under the topic "last".
            device.change(
                    "POST", "/api/static/last", "{\"metadata\":{\"person\":{\"id\":\"Jane \\\"$JJ\\\" *O'Neil\"}}}");
            device.change("POST", "/api/static/last", "{\"metadata\":{\"person\":{\"id\":\"4711\"}}}");
            await().atMost(LIMIT)
                    .until(() -> device.get("/api/kanban?service=door")
                                    .path("kanban")
                                    .size()
                            == 3);
            Aionctl aionctl = device.aionctl();
            aionctl.run("erase", "person", PERSON_WITH_QUOTES, "--dry-run").exits(0);
            assertThat(finishedFile).exists();
            String output = aionctl.run("erase", "person", PERSON_WITH_QUOTES, "--yes")
                    .exits(0)
                    .out();
            // The output warns about copies that cannot be erased, and does not repeat the name.
            assertThat(output)
                    .contains("RabbitMQ's log stream still has copies")
                    .doesNotContain("Jane");
            // Kills AION before the erasure is complete.
            device.allInOne().kill();
            device.allInOne().start();
            device.awaitReady();
            await("what nobody needs has gone").atMost(LIMIT).until(() -> !Files.exists(finishedFile));
            assertThat(queuedFile).as("a kanban for gate needs it").exists();
            consumeAtGate(device);
            await("the rest has gone, too").atMost(LIMIT).until(() -> !Files.exists(queuedFile));
            await().atMost(LIMIT)
                    .until(() ->
                            firstErasure(device).path("gone").path("kanban").asInt() == 2);
            assertThat(otherPersonsFile).exists();
            assertThat(loggedKanban(device)).contains(OTHER).doesNotContain("Jane");
            assertThat(device.text("/api/static/last")).contains(OTHER).doesNotContain("Jane");
            // AION's records of the erasure do not name the person either.
            assertThat(aionctl.run("get", "erasures").exits(0).out())
                    .contains("a person")
                    .doesNotContain("Jane");
            assertThat(storedErasures(device)).doesNotContain("Jane").doesNotContain(OTHER);
            Path restored = sendPicture(device, sender, PERSON_WITH_QUOTES, "done", before);
            await().atMost(LIMIT).until(() -> loggedKanban(device).contains("Jane"));
            // This marker tells AION that a backup was restored, so it repeats its erasures.
            Files.writeString(device.data().resolve(".sweeper/restored"), "");
            await("a backup brings nobody back").atMost(LIMIT).until(() -> !Files.exists(restored));
            await().atMost(LIMIT).until(() -> !loggedKanban(device).contains("Jane"));
        }
    }

    /** Returns everything that AION has stored about its erasures. */
    private static String storedErasures(Device device) throws IOException {
        return Files.readString(device.data().resolve(".sweeper/erasures"));
    }

    private static void consumeAtGate(Device device) throws Exception {
        try (Connection connection = device.host().connect();
                Channel channel = connection.createChannel()) {
            CountDownLatch handled = new CountDownLatch(1);
            channel.basicConsume(Names.beforeQueue("gate", 1), true, (tag, delivery) -> handled.countDown(), tag -> {});
            assertThat(handled.await(60, TimeUnit.SECONDS)).isTrue();
        }
    }
}
