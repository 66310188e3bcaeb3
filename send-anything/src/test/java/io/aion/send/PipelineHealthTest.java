package io.aion.send;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.health.HealthWatch;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import io.aion.spring.PipelineTrouble;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Health;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests how health alerts (troubles) determine the status of {@code /actuator/health/pipeline}. {@code createAlert}
 * takes a subject and a reason. A worker is another device that this one manages.
 */
class PipelineHealthTest {

    private static final DeviceTrouble WARNING =
            PipelineTrouble.WARNING.createAlert("hot", "mixes two machines").withStart("2026-03-02T08:15:07Z");

    @Test
    void aWarningIsListedAndLeavesTheStatusUp() {
        Health health = healthWith(WARNING);

        assertThat(health.getStatus().getCode()).isEqualTo("UP");
        assertThat(health.getDetails()).containsEntry("troubles", List.of(WARNING));
    }

    @Test
    void aWarningOfAWorkerAndAPastEventLeaveTheStatusUp() {
        Health health = healthWith(WARNING.withWorker("hall"), PipelineTrouble.RESTARTED.createAlert("", ""));

        assertThat(health.getStatus().getCode()).isEqualTo("UP");
    }

    @Test
    void aWarningDoesNotHideAnotherAlert() {
        for (PipelineTrouble kind : List.of(PipelineTrouble.DOWN, PipelineTrouble.DEAD, PipelineTrouble.OTHER)) {
            Health health = healthWith(WARNING, kind.createAlert("press", ""));

            assertThat(health.getStatus().getCode()).as(kind.code()).isEqualTo("TROUBLE");
        }
    }

    /** Returns the health when AION's other services report nothing, and only these alerts are open. */
    private static Health healthWith(DeviceTrouble... alerts) {
        Map<String, Record> facts = Map.of(
                "/api/facts/service-broker", HealthFacts.NONE.broker(),
                "/api/facts/status-kanban", HealthFacts.NONE.board(),
                "/api/facts/kanban-replicator", HealthFacts.NONE.log(),
                "/api/facts/data-sweeper", HealthFacts.NONE.disk(),
                "/api/facts/avis-backend", HealthFacts.NONE.avis());
        HealthWatch watch = new HealthWatch(
                (path, _) -> JsonMapper.shared().writeValueAsBytes(facts.get(path)),
                _ -> List.of(alerts),
                _ -> Map.of(),
                Clock.systemUTC());
        // The first check loads classes, and could exceed the indicator's timeout.
        watch.current(false);
        return Objects.requireNonNull(
                new HealthConfiguration().troublesHealthIndicator(watch).health());
    }
}
