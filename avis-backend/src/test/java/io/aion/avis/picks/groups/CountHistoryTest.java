package io.aion.avis.picks.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class CountHistoryTest {

    private static final long NOW = Instant.parse("2026-01-31T10:00:00Z").toEpochMilli();
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();

    @Test
    void countsAreWhereTheyHappened() {
        CountHistory times = new CountHistory();
        times.add(3, NOW - 10 * MINUTE);
        times.add(1, NOW);
        assertThat(times.histogram(NOW - 15 * MINUTE, NOW + 1, 15))
                .containsExactly(0, 0, 0, 0, 0, 3, 0, 0, 0, 0, 0, 0, 0, 0, 1);
        assertThat(times.histogram(NOW - 5 * MINUTE, NOW + 1, 1)).containsExactly(1);
    }

    @Test
    void noneIsLostInAMonthAndTheRestIsForgotten() {
        Seeds.once(random -> {
            CountHistory times = new CountHistory();
            int sum = 0;
            for (long at = NOW - 29 * DAY; at <= NOW; at += 1 + random.nextInt((int) (3 * 60 * MINUTE))) {
                int more = 1 + random.nextInt(5);
                times.add(more, at);
                sum += more;
            }
            times = new CountHistory(times.encode(), times.lastEventTime());
            assertThat(times.encode()).hasSizeLessThan(800);
            assertThat(Arrays.stream(times.histogram(NOW - 31 * DAY, NOW + 1, 60))
                            .sum())
                    .isEqualTo(sum);
            times.add(1, NOW + 40 * DAY);
            assertThat(times.encode()).hasSize(2);
        });
    }

    /** A device without a battery begins in another year. */
    @Test
    void aClockThatWasAheadDoesNoHarm() {
        CountHistory times = new CountHistory();
        times.add(5, NOW + 400 * DAY);
        times.add(2, NOW);
        times.add(1, NOW - 100);
        assertThat(times.histogram(NOW - DAY, NOW + MINUTE, 1)).containsExactly(3);
    }

    @Test
    void farMoreThanEverIsNoticed() {
        BurstCounter pace = BurstCounter.NONE;
        for (int window = 0; window < 8; window++) {
            for (int i = 0; i < 10; i++) {
                pace = pace.increment(NOW + window * 5 * MINUTE);
            }
        }
        assertThat(pace.burstFactor(1)).isZero();
        for (int i = 0; i < 60; i++) {
            pace = pace.increment(NOW + 40 * MINUTE);
        }
        assertThat(pace.burstFactor(30)).isEqualTo(6);
        assertThat(pace.burstFactor(100)).isZero();
    }
}
