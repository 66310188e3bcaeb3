package io.aion.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.Person;
import io.aion.status.gateway.Wires;
import io.aion.testing.OnRabbitMq;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the HTTP API for snapshots of the state of rules (built-in microservices), which a dry run starts from. The
 * rule "line" remembers the last badge and order of each packer. {@code Wires} provides the RabbitMQ queues, and
 * {@code Service} runs the application.
 */
@OnRabbitMq
@Tag("more")
class SnapshotsTest {

    @Test
    void aSnapshotHasExactValuesUntilTheyAreErased(@TempDir Path home) throws Exception {
        Service.prepare(
                home,
                "microservices: {line: {readyMade: {compute: {by: packer, keep: {badge: null, order: null}, where: $exists(grams)}}}}");
        try (Wires wires = new Wires("line")) {
            wires.put(
                    "line",
                    Kanban.of(Map.of("packer", "m1", "badge", "B-4711")),
                    // The message ID, the sender, its instance number, and the send time in microseconds.
                    Trail.first("a", "scanner", 1, 1_000));
            wires.put(
                    "line",
                    // A double can't represent this order number exactly.
                    Kanban.of(Map.of("packer", "m2", "order", 340123450000000017L)),
                    Trail.first("b", "scanner", 1, 2_000));
            try (Service service = new Service(home, wires)) {
                JsonNode snapshots = await().atMost(Duration.ofSeconds(60))
                        .until(
                                () -> Service.json(service.get("/api/board/snapshots")),
                                list -> !list.path(list.size() - 1).path("idle").asBoolean());
                String lastSnapshotPath = "/api/board/snapshots/"
                        + snapshots.path(snapshots.size() - 1).path("at").asLong();

                // The first snapshot is from before the rule had any state.
                assertThat(snapshots.at("/0/blank").asBoolean()).isTrue();
                assertThat(service.get(lastSnapshotPath).body())
                        .contains(
                                "\"instance\":{\"service\":\"line\",\"number\":1",
                                "\"taken\":{\"scanner.1\":2000}",
                                "B-4711");

                // Erases the data of the person whose field "badge" is B-4711.
                ErasureCriteria person = new ErasureCriteria(
                        Person.of("key", "B-4711", List.of("badge")),
                        null,
                        Instant.now().plusSeconds(60),
                        List.of(),
                        false);
                Service.json(service.post(
                        ErasureCriteria.RULE_STATES_PATH, JsonMapper.shared().writeValueAsString(person)));

                assertThat(service.get(lastSnapshotPath).body())
                        .contains("\"order\":340123450000000017")
                        .doesNotContain("B-4711");
            }
        }
    }
}
