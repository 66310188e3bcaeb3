package io.aion.replicator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StoreWatermarkTest {

    private static final long SECOND = 1_000_000;
    private static final long NOW = 1_000 * SECOND;

    private final StoreWatermark watermark = new StoreWatermark(NOW);

    @Test
    void whileCatchingUpTheWatermarkStaysAtTheLastBatchDespiteAnEmptyPoll() {
        watermark.recordBatch(NOW - 480 * SECOND, NOW);
        watermark.recordEmptyPoll(NOW + SECOND);
        assertThat(watermark.get()).isEqualTo(NOW - 480 * SECOND);

        pollUntilCaughtUp(NOW + 2 * SECOND);
        assertThat(watermark.get()).isEqualTo(NOW + 2 * SECOND);
    }

    @Test
    void singleLateKanbanDoesNotCountAsABacklog() {
        pollUntilCaughtUp(NOW);
        watermark.recordBatch(NOW - 480 * SECOND, NOW);
        assertThat(watermark.get()).isEqualTo(NOW);

        watermark.recordEmptyPoll(NOW + SECOND);
        assertThat(watermark.get()).isEqualTo(NOW + SECOND);
    }

    @Test
    void afterAFailureTheWatermarkWaitsUntilTheReaderHasCaughtUp() {
        pollUntilCaughtUp(NOW);
        watermark.recordFailure();
        watermark.recordEmptyPoll(NOW + 60 * SECOND);

        assertThat(watermark.get()).isEqualTo(NOW);
    }

    private void pollUntilCaughtUp(long now) {
        for (int poll = 0; poll < 5; poll++) {
            watermark.recordEmptyPoll(now);
        }
    }
}
