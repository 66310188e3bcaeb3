package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code aionctl try} (a dry run on logged messages) and {@code replay} on a time range that starts mid-shift, so
 * the rules' state must come from an earlier snapshot. A packing line reports a weight limit ({@code most}), weights
 * ({@code grams}) and a counter ({@code good}). {@code try} exits with 1 if the outputs differ.
 */
@Tag("more")
@OnRabbitMq
class TrialStateTest {

    private static final String FILE = """
            microservices:
              reading:
                readyMade: {compute: {set: {packer: "'m1'"}}}
                nextService: {default: [{name: line}]}
              line:
                readyMade: {compute: {by: packer, keep: {most: null, badge: null}, where: $exists(grams)}}
                personalData: {metadata: [badge]}
                nextService: {default: [{name: heavy}, {name: counted}]}
              heavy: {readyMade: {alarm: {by: packer, when: grams > most}}}
              counted:
                readyMade: {window: {every: 1s, fields: {good: [increase], most: [last]}}}
                nextService: {default: [{name: history}]}
              history: {always: yes, command: [sleep, "600"]}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void dryRunOfTheUnchangedFileReproducesTheLoggedOutputs() throws Exception {
        try (Device device = Device.onShared(folder)) {
            device.apply(FILE);
            await().atMost(Progress.LIMIT)
                    .until(() -> device.get("/api/topology").path("inPlace").asBoolean());
            send(device, "\"most\": 510, \"badge\": \"B-4711\"");
            send(device, "\"grams\": 520, \"good\": 100");
            awaitLogged(device, "counted", 1);
            // Changing the file makes AION take a snapshot.
            device.apply(FILE + "  spare: {readyMade: {compute: {where: x}}}\n");
            await().atMost(Progress.LIMIT).until(() -> snapshots(device).contains("spare"));
            send(device, "\"grams\": 521, \"good\": 103");
            awaitLogged(device, "counted", 2);
            String since = "--since=" + Instant.now();
            send(device, "\"grams\": 500, \"good\": 110");
            awaitLogged(device, "counted", 3);

            // Only the last reading is in the range. It clears the alarm, and gives one window.
            assertThat(dryRun(device, FILE, since).exits(0).out())
                    .containsPattern("heavy +finished 1, and would produce the same outputs")
                    .containsPattern("counted +finished 1, and would produce the same outputs")
                    .doesNotContain("not compared");
            // With a delay of a day, the alarm would not have been raised.
            assertThat(dryRun(device, FILE.replace("grams > most", "grams > most, for: 1d"), "--since=1h")
                            .exits(1)
                            .out())
                    .contains("1 fewer raised");

            device.aionctl().run("replay", since, "--to=history", "--yes").exits(0);
            // The log lists replayed messages under the sender "(by hand)".
            JsonNode row = awaitLogged(device, "(by%20hand)&key=replayed", 1).at("/0/metadata");
            // 110 - 103, where the 103 predates the replayed range.
            assertThat(row.at("/good/increase").asInt()).isEqualTo(7);
            assertThat(row).isEqualTo(awaitLogged(device, "counted", 3).at("/0/metadata"));

            // An erasure also removes a person from the snapshots.
            assertThat(snapshots(device)).contains("B-4711");
            device.aionctl().run("erase", "person", "B-4711", "--yes");
            await().atMost(Progress.LIMIT)
                    .untilAsserted(
                            () -> assertThat(snapshots(device)).contains("good").doesNotContain("B-4711"));
        }
    }

    private Aionctl.Result dryRun(Device device, String file, String since) throws IOException {
        return device.aionctl()
                .run(
                        "try",
                        "-f",
                        Files.writeString(folder.resolve("new.yml"), file).toString(),
                        since,
                        "--all",
                        "--no-programs");
    }

    private static void send(Device device, String fields) {
        device.change("POST", "/api/services/reading/1/kanban", "{\"metadata\": {" + fields + "}}");
    }

    private static String snapshots(Device device) {
        return device.get("/api/board/snapshots")
                .valueStream()
                .map(one -> device.get("/api/board/snapshots/" + one.path("at").asLong())
                        .toString())
                .collect(Collectors.joining());
    }

    /**
     * Waits for this many logged kanban and returns them, newest first. Also waits for the log to catch up, because a
     * dry run stops where the log is complete.
     */
    private static JsonNode awaitLogged(Device device, String service, int count) {
        JsonNode logged = await().atMost(Progress.LIMIT)
                .until(
                        () -> device.get("/api/kanban?receipts=false&service=" + service)
                                .path("kanban"),
                        kanban -> kanban.size() == count);
        Instant seen = Instant.now();
        await().atMost(Progress.LIMIT)
                .until(() -> Instant.parse(device.get("/api/kanban/lag")
                                .path("storedUntil")
                                .asString())
                        .isAfter(seen));
        return logged;
    }
}
