package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests dry runs of a changed services.yml that a master (the managing device) performs on the logged kanban (messages)
 * of an idle worker (a managed device): for aionctl, for the web page, and during a rollout. {@code aionctl try} exits
 * with 1 if the outputs differ.
 */
@Tag("more")
@OnRabbitMq
class WorkerTrialTest {

    private static final String FILE = """
            deviceName: master
            microservices:
              to-bar:
                targetNode: press-1
                readyMade: {compute: {where: raw != null, set: {bar: raw / 100}}}
                nextService: {default: [{name: too-high}]}
              too-high: {targetNode: press-1, readyMade: {alarm: {when: bar > 180}}}
            """;
    private static final String TIMEOUT_OPTION = "--timeout=60s";
    private static final int READINGS = 120;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void masterRunsADryRunOnTheLogOfAWorker() throws Exception {
        try (Device master = device("master");
                Device press = device("press-1")) {
            String code = master.aionctl()
                    .run("device", "invite", TIMEOUT_OPTION)
                    .exits(0)
                    .out();
            press.aionctl()
                    .run("device", "join", code.strip(), "--manage", TIMEOUT_OPTION)
                    .exits(0);
            awaitState(master, "unused");
            master.apply(FILE);
            awaitState(master, "current");
            sendReadings(press);

            // With a limit of 160, the reading of 170 bar would raise an alarm. Both aionctl and the HTTP API report
            // that.
            String lower = FILE.replace("180", "160");
            String file = Files.writeString(folder.resolve("new.yml"), lower).toString();
            assertThat(master.aionctl()
                            .run("try", "-f", file, "--since", "1h", "--device", "press-1", TIMEOUT_OPTION)
                            .exits(1)
                            .out())
                    .contains("too-high", "1 more cleared, 1 more raised");
            assertThat(master.call("POST", "/api/file/trial?device=press-1", lower.getBytes(StandardCharsets.UTF_8)))
                    .contains("{\"result\":{\"differs\":true", "1 more cleared, 1 more raised");

            // Without its filter, the rule fails on the five readings that have no value, so the rollout is undone.
            master.apply(FILE.replace("where: raw != null, ", ""));
            assertThat(awaitRollout(master, "rolled back")).contains("to-bar fails on 5 kanban instead of 0");
            awaitState(master, "current");
            assertThat(press.text("/api/file")).contains("raw != null");

            // A rollout whose dry run differs (limit 160) waits for live kanban. One without a difference (190)
            // finishes.
            master.apply(lower);
            assertThat(awaitRollout(master, "the outputs differ"))
                    .contains("waiting for enough kanban", "1 more raised");

            master.apply(FILE.replace("180", "190"));
            assertThat(awaitRollout(master, "is done")).contains("keeps evaluating");
        }
    }

    /** Five readings have no value, and one is at 170 bar. */
    private static void sendReadings(Device press) {
        await().atMost(Progress.LIMIT)
                .until(() -> press.get("/api/topology").path("inPlace").asBoolean());
        for (int i = 0; i < READINGS; i++) {
            String raw = i < 5 ? "null" : i == 50 ? "17000" : "10000";
            press.change("POST", "/api/services/to-bar/1/kanban", "{\"metadata\": {\"raw\": " + raw + "}}");
        }
        await().atMost(Progress.LIMIT)
                .until(() -> press.get("/api/kanban?limit=1000&service=too-high")
                                .path("kanban")
                                .size()
                        == READINGS - 5);
        // A dry run does not compare the last two seconds of its time range.
        Instant sent = Instant.now();
        await().atMost(Progress.LIMIT)
                .until(() -> Instant.parse(
                                press.get("/api/kanban/lag").path("storedUntil").asString())
                        .isAfter(sent.plusSeconds(2)));
    }

    private Device device(String name) throws IOException {
        Path config = Files.createDirectories(folder.resolve(name).resolve("home/config"));
        Files.writeString(config.resolve("services.yml"), "deviceName: " + name + "\nmicroservices: {}\n");
        return Device.onShared(
                folder.resolve(name),
                "--aion.send-anything.device.address=127.0.0.1",
                "--aion.send-anything.device.port=" + FreePorts.next(),
                "--aion.send-anything.original.port=0",
                "--aion.service-broker.aionctl=" + Programs.root().resolve("scripts/aionctl"),
                "--aion.service-broker.rollout-step=12s",
                "--aion.service-broker.new-queue-pause=0s");
    }

    /** Waits for the worker's state: "unused" without microservices, and "current" once it has the latest file. */
    private static void awaitState(Device master, String state) {
        await().atMost(Progress.LIMIT).untilAsserted(() -> {
            JsonNode workers = master.get("/api/workers");
            assertThat(workers.at("/0/state").asString(""))
                    .as(workers.toString())
                    .isEqualTo(state);
        });
    }

    private static String awaitRollout(Device master, String words) {
        return await().atMost(Progress.LIMIT)
                .until(() -> master.get("/api/rollout").path("summary").asString(), summary -> summary.contains(words));
    }
}
