package io.aion.avis.picks.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/**
 * Tests the counters for recurring log messages. {@code CountHistory.add} takes a count and a time, and
 * {@code histogram} takes a start, an end and a number of bins. {@code BurstCounter} compares the current five-minute
 * window with the peak of the earlier ones.
 */
class CountHistoryTest {

    private static final long NOW = Instant.parse("2026-01-31T10:00:00Z").toEpochMilli();
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();

    @Test
    void countsFallIntoTheBinOfTheirTime() {
        CountHistory history = new CountHistory();
        history.add(3, NOW - 10 * MINUTE);
        history.add(1, NOW);
        assertThat(history.histogram(NOW - 15 * MINUTE, NOW + 1, 15))
                .containsExactly(0, 0, 0, 0, 0, 3, 0, 0, 0, 0, 0, 0, 0, 0, 1);
        assertThat(history.histogram(NOW - 5 * MINUTE, NOW + 1, 1)).containsExactly(1);
    }

    @Test
    void countsAreKeptForAMonthAndThenDropped() {
        Seeds.once(random -> {
            CountHistory history = new CountHistory();
            int sum = 0;
            for (long at = NOW - 29 * DAY; at <= NOW; at += 1 + random.nextInt((int) (3 * 60 * MINUTE))) {
                int more = 1 + random.nextInt(5);
                history.add(more, at);
                sum += more;
            }
            history = new CountHistory(history.encode(), history.lastEventTime());
            // The encoding has two numbers per time bucket, and older buckets are wider.
            assertThat(history.encode()).hasSizeLessThan(800);
            assertThat(Arrays.stream(history.histogram(NOW - 31 * DAY, NOW + 1, 60))
                            .sum())
                    .isEqualTo(sum);
            history.add(1, NOW + 40 * DAY);
            // Only the new bucket remains.
            assertThat(history.encode()).hasSize(2);
        });
    }

    /** A device without a clock battery can start in the wrong year. */
    @Test
    void countsStayCorrectAfterTheClockWasAhead() {
        CountHistory history = new CountHistory();
        history.add(5, NOW + 400 * DAY);
        history.add(2, NOW);
        history.add(1, NOW - 100);
        assertThat(history.histogram(NOW - DAY, NOW + MINUTE, 1)).containsExactly(3);
    }

    @Test
    void burstFarAboveThePreviousMaximumIsDetected() {
        BurstCounter counter = BurstCounter.NONE;
        for (int window = 0; window < 8; window++) {
            for (int i = 0; i < 10; i++) {
                counter = counter.increment(NOW + window * 5 * MINUTE);
            }
        }
        // The argument is the minimum count for a burst, and a result of 0 means no burst.
        assertThat(counter.burstFactor(1)).isZero();
        for (int i = 0; i < 60; i++) {
            counter = counter.increment(NOW + 40 * MINUTE);
        }
        // 60 events, against an earlier peak of 10.
        assertThat(counter.burstFactor(30)).isEqualTo(6);
        assertThat(counter.burstFactor(100)).isZero();
    }
}
