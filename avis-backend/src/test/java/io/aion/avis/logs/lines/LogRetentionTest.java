package io.aion.avis.logs.lines;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogRetentionTest {

    private static final long NOW = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final LogRetention RETENTION = new LogRetention(7 * DAY, 1_000);

    private final BlockIndex index = new BlockIndex();

    private Block put(String service, long id, long bytes, long arrived, Map<String, String> reached) {
        Block block = new Block(id, id, service, 1, bytes, arrived, 0, 0, LineLevel.NONE, reached);
        index.put(block);
        return block;
    }

    private List<Long> idsToDelete() {
        return RETENTION.plan(index, NOW).toDelete().stream()
                .map(Block::id)
                .sorted()
                .toList();
    }

    @Test
    void serviceThatFloodsTheLogLosesOnlyItsOwnLines() {
        put("quiet", 1, 300, NOW, Map.of());
        put("other", 2, 200, NOW, Map.of());
        for (int i = 10; i < 20; i++) {
            put("loud", i, 100, NOW, Map.of());
        }
        assertThat(idsToDelete()).containsExactly(10L, 11L, 12L, 13L, 14L, 15L);
    }

    @Test
    void ageCountsFromTheArrivalTime() {
        put("a", 1, 1, NOW - 8 * DAY, Map.of());
        put("a", 2, 1, NOW - 6 * DAY, Map.of());
        assertThat(idsToDelete()).containsExactly(1L);
    }

    /** A device without a clock battery starts in 1970, or at an arbitrary time. */
    @Test
    void blockFromAnUnsetClockIsDeletedOnlyWithTheBlockBeforeIt() {
        put("a", 1, 1, 0, Map.of());
        put("a", 2, 1, NOW - DAY, Map.of());
        put("a", 3, 1, 5_000, Map.of());
        put("a", 4, 1, NOW + 4_000 * DAY, Map.of());
        assertThat(idsToDelete()).isEmpty();
        put("b", 5, 1, NOW - 8 * DAY, Map.of());
        put("b", 6, 1, NOW + 4_000 * DAY, Map.of());
        assertThat(idsToDelete()).as("came after one that is too old").containsExactly(5L, 6L);
    }

    @Test
    void lastReadPositionOutlivesItsExpiredLines() {
        put("a", 1, 1, NOW - 9 * DAY, Map.of("a-001", "5"));
        Block last = put("a", 2, 1, NOW - 8 * DAY, Map.of("a-001", "9"));
        LogRetention.DeletionPlan plan = RETENTION.plan(index, NOW);
        assertThat(plan.toDelete()).extracting(Block::id).containsExactly(1L);
        assertThat(plan.toEmpty()).containsExactly(last.withoutLines());
        plan.toDelete().forEach(index::remove);
        plan.toEmpty().forEach(index::put);
        assertThat(RETENTION.plan(index, NOW).isEmpty()).isTrue();
        assertThat(index.usage()).isEmpty();
    }
}
