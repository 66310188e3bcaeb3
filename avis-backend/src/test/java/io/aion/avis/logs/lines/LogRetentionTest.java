package io.aion.avis.logs.lines;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests which blocks of stored log lines the retention deletes. It keeps them for seven days, and up to 1,000 bytes in
 * total.
 */
class LogRetentionTest {

    private static final long NOW = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final LogRetention RETENTION = new LogRetention(7 * DAY, 1_000);

    private final BlockIndex index = new BlockIndex();

    /** Adds a block of one line. {@code readPositions} tells how far each instance's output has been imported. */
    private Block addBlock(String service, long id, long bytes, long arrived, Map<String, String> readPositions) {
        Block block = new Block(id, id, service, 1, bytes, arrived, 0, 0, LineLevel.NONE, readPositions);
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
        addBlock("quiet", 1, 300, NOW, Map.of());
        addBlock("other", 2, 200, NOW, Map.of());
        for (int i = 10; i < 20; i++) {
            addBlock("loud", i, 100, NOW, Map.of());
        }
        // 1,500 bytes must shrink to the limit minus a margin of 1/32, which takes six blocks of 100 bytes.
        assertThat(idsToDelete()).containsExactly(10L, 11L, 12L, 13L, 14L, 15L);
    }

    @Test
    void ageCountsFromTheArrivalTime() {
        addBlock("a", 1, 1, NOW - 8 * DAY, Map.of());
        addBlock("a", 2, 1, NOW - 6 * DAY, Map.of());
        assertThat(idsToDelete()).containsExactly(1L);
    }

    /** A device without a clock battery starts in 1970, or at an arbitrary time. */
    @Test
    void blockFromAnUnsetClockIsDeletedOnlyWithTheBlockBeforeIt() {
        addBlock("a", 1, 1, 0, Map.of());
        addBlock("a", 2, 1, NOW - DAY, Map.of());
        addBlock("a", 3, 1, 5_000, Map.of());
        addBlock("a", 4, 1, NOW + 4_000 * DAY, Map.of());
        assertThat(idsToDelete()).isEmpty();
        addBlock("b", 5, 1, NOW - 8 * DAY, Map.of());
        addBlock("b", 6, 1, NOW + 4_000 * DAY, Map.of());
        assertThat(idsToDelete()).as("came after one that is too old").containsExactly(5L, 6L);
    }

    @Test
    void lastReadPositionOutlivesItsExpiredLines() {
        addBlock("a", 1, 1, NOW - 9 * DAY, Map.of("a-001", "5"));
        Block last = addBlock("a", 2, 1, NOW - 8 * DAY, Map.of("a-001", "9"));
        LogRetention.DeletionPlan plan = RETENTION.plan(index, NOW);
        assertThat(plan.toDelete()).extracting(Block::id).containsExactly(1L);
        assertThat(plan.toEmpty()).containsExactly(last.withoutLines());
        plan.toDelete().forEach(index::remove);
        plan.toEmpty().forEach(index::put);
        assertThat(RETENTION.plan(index, NOW).isEmpty()).isTrue();
        assertThat(index.usage()).isEmpty();
    }
}
