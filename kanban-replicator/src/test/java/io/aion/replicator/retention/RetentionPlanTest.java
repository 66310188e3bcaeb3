package io.aion.replicator.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.replicator.store.LogSize;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RetentionPlanTest {

    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

    @Test
    void strictestLimitDecidesHowManyKanbanAreRemoved() {
        RetentionLimits limits = new RetentionLimits(Duration.ofSeconds(10), 100, 10_000);
        long before = 999_990_000_000L;
        assertThat(RetentionPlan.of(new LogSize(0, 0), limits, NOW)).isEqualTo(new RetentionPlan(before, 0));
        assertThat(RetentionPlan.of(new LogSize(100, 10_000), limits, NOW)).isEqualTo(new RetentionPlan(before, 0));
        assertThat(RetentionPlan.of(new LogSize(130, 1_000), limits, NOW)).isEqualTo(new RetentionPlan(before, 30));
        // The log is 50 bytes too large, and a kanban takes 201 bytes.
        assertThat(RetentionPlan.of(new LogSize(50, 10_050), limits, NOW)).isEqualTo(new RetentionPlan(before, 1));
        assertThat(RetentionPlan.of(new LogSize(120, 20_000), limits, NOW)).isEqualTo(new RetentionPlan(before, 60));
    }
}
