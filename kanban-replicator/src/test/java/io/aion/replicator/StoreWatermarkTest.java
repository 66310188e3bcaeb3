package io.aion.replicator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests the watermark: the send time, in microseconds, up to which the stream of kanban (messages) has been stored.
 * {@code recordBatch} takes the send time of a batch's newest kanban, and the current time.
 */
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

    /** After five empty polls in a row, the reader counts as caught up. */
    private void pollUntilCaughtUp(long now) {
        for (int poll = 0; poll < 5; poll++) {
            watermark.recordEmptyPoll(now);
        }
    }
}
