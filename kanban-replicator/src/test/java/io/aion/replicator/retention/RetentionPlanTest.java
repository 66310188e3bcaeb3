package io.aion.replicator.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.replicator.store.LogSize;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/**
 * Tests how many kanban (logged messages) retention removes. A {@code LogSize} is a number of kanban and of bytes. A
 * plan is the cutoff time in microseconds, and the number of kanban beyond the limits.
 */
class RetentionPlanTest {

    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

    @Test
    void strictestLimitDecidesHowManyKanbanAreRemoved() {
        // At most 10 s, 100 kanban and 10,000 bytes.
        RetentionLimits limits = new RetentionLimits(Duration.ofSeconds(10), 100, 10_000);
        long tenSecondsAgo = 999_990_000_000L;
        assertThat(RetentionPlan.of(new LogSize(0, 0), limits, NOW)).isEqualTo(new RetentionPlan(tenSecondsAgo, 0));
        assertThat(RetentionPlan.of(new LogSize(100, 10_000), limits, NOW))
                .isEqualTo(new RetentionPlan(tenSecondsAgo, 0));
        assertThat(RetentionPlan.of(new LogSize(130, 1_000), limits, NOW))
                .isEqualTo(new RetentionPlan(tenSecondsAgo, 30));
        // The log is 50 bytes too large, and a kanban takes 201 bytes.
        assertThat(RetentionPlan.of(new LogSize(50, 10_050), limits, NOW))
                .isEqualTo(new RetentionPlan(tenSecondsAgo, 1));
        // The count is 20 too high, but the size limit requires removing half of the kanban.
        assertThat(RetentionPlan.of(new LogSize(120, 20_000), limits, NOW))
                .isEqualTo(new RetentionPlan(tenSecondsAgo, 60));
    }
}
