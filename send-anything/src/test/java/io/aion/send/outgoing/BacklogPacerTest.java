package io.aion.send.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BacklogPacerTest {

    private static final int KANBAN = 1_000;

    /** How long it takes until all may go. @param since the first was sent @param apart one and the next */
    private static Duration timeOf(Duration since, Duration apart) {
        BacklogPacer pacer = new BacklogPacer();
        long nanos = 0;
        for (int i = 0; i < KANBAN; i++) {
            nanos += pacer.nextDelayNanos(i * apart.toNanos() / 1_000, (since.toNanos() + nanos) / 1_000, nanos);
        }
        return Duration.ofNanos(nanos);
    }

    @Test
    void whatHasWaitedForLongGoesSlowly() {
        assertThat(timeOf(Duration.ofHours(1), Duration.ofMillis(100)))
                .isBetween(Duration.ofMillis(1_900), Duration.ofSeconds(2));
    }

    @Test
    void aQueueThatFillsFastIsEmptiedFaster() {
        // 1,000 a second came in: a third of their second.
        assertThat(timeOf(Duration.ofHours(1), Duration.ofMillis(1)))
                .isBetween(Duration.ofMillis(233), Duration.ofMillis(333));
    }

    @Test
    void whatHasJustComeGoesAtOnce() {
        assertThat(timeOf(Duration.ZERO, Duration.ofMillis(10))).isZero();
    }
}
