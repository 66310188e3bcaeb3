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

/** Tests the snapshots of earlier rule states, which a dry run reads. */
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
                    Trail.first("a", "scanner", 1, 1_000));
            wires.put(
                    "line",
                    Kanban.of(Map.of("packer", "m2", "order", 340123450000000017L)),
                    Trail.first("b", "scanner", 1, 2_000));
            try (Service service = new Service(home, wires)) {
                JsonNode all = await().atMost(Duration.ofSeconds(60))
                        .until(
                                () -> Service.json(service.get("/api/board/snapshots")),
                                list -> !list.path(list.size() - 1).path("idle").asBoolean());
                String last = "/api/board/snapshots/"
                        + all.path(all.size() - 1).path("at").asLong();

                assertThat(all.at("/0/blank").asBoolean()).isTrue();
                assertThat(service.get(last).body())
                        .contains(
                                "\"instance\":{\"service\":\"line\",\"number\":1",
                                "\"taken\":{\"scanner.1\":2000}",
                                "B-4711");

                ErasureCriteria person = new ErasureCriteria(
                        Person.of("key", "B-4711", List.of("badge")),
                        null,
                        Instant.now().plusSeconds(60),
                        List.of(),
                        false);
                Service.json(service.post(
                        ErasureCriteria.RULE_STATES_PATH, JsonMapper.shared().writeValueAsString(person)));

                assertThat(service.get(last).body())
                        .contains("\"order\":340123450000000017")
                        .doesNotContain("B-4711");
            }
        }
    }
}
