package io.aion.send.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests the throttling of old kanban (messages) that have queued up for another device. A backlog is sent at 500 per
 * second, but at least three times as fast as it was produced. Bursts may run up to 100 ms ahead of that schedule.
 */
class BacklogPacerTest {

    private static final int KANBAN_COUNT = 1_000;

    /**
     * Returns how long the pacer takes to release all kanban.
     *
     * @param age how long ago the first kanban was sent
     * @param interval the time between two kanban
     */
    private static Duration drainTime(Duration age, Duration interval) {
        BacklogPacer pacer = new BacklogPacer();
        long nanos = 0;
        for (int i = 0; i < KANBAN_COUNT; i++) {
            // The arguments are the kanban's send time and the wall clock in µs, and the monotonic clock in ns.
            nanos += pacer.nextDelayNanos(i * interval.toNanos() / 1_000, (age.toNanos() + nanos) / 1_000, nanos);
        }
        return Duration.ofNanos(nanos);
    }

    @Test
    void oldBacklogIsSentSlowly() {
        assertThat(drainTime(Duration.ofHours(1), Duration.ofMillis(100)))
                .isBetween(Duration.ofMillis(1_900), Duration.ofSeconds(2));
    }

    @Test
    void aQueueThatFillsFastIsEmptiedFaster() {
        // The kanban arrived within one second, and are sent in a third of that time.
        assertThat(drainTime(Duration.ofHours(1), Duration.ofMillis(1)))
                .isBetween(Duration.ofMillis(233), Duration.ofMillis(333));
    }

    @Test
    void freshKanbanAreSentImmediately() {
        assertThat(drainTime(Duration.ZERO, Duration.ofMillis(10))).isZero();
    }
}
