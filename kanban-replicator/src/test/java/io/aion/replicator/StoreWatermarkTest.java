package io.aion.replicator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StoreWatermarkTest {

    private static final long SECOND = 1_000_000;
    private static final long NOW = 1_000 * SECOND;

    private final StoreWatermark until = new StoreWatermark(NOW);

    @Test
    void whileItCatchesUpItIsAsFarAsItsLastBatchAlsoInAGap() {
        until.recordBatch(NOW - 480 * SECOND, NOW);
        until.recordEmptyPoll(NOW + SECOND);
        assertThat(until.get()).isEqualTo(NOW - 480 * SECOND);

        quiet(NOW + 2 * SECOND);
        assertThat(until.get()).isEqualTo(NOW + 2 * SECOND);
    }

    @Test
    void oneLateKanbanIsNoBacklog() {
        quiet(NOW);
        until.recordBatch(NOW - 480 * SECOND, NOW);
        assertThat(until.get()).isEqualTo(NOW);

        until.recordEmptyPoll(NOW + SECOND);
        assertThat(until.get()).isEqualTo(NOW + SECOND);
    }

    @Test
    void afterAFailureItHasToReachTheEndAgain() {
        quiet(NOW);
        until.recordFailure();
        until.recordEmptyPoll(NOW + 60 * SECOND);

        assertThat(until.get()).isEqualTo(NOW);
    }

    private void quiet(long now) {
        for (int look = 0; look < 5; look++) {
            until.recordEmptyPoll(now);
        }
    }
}
