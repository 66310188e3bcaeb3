package io.aion.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests a monotonic clock that ignores changes of the wall clock, and the conversions between the two. */
class SteadyClockTest {

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final AtomicLong nanos = new AtomicLong();
    private final SetClock wall = new SetClock();
    private final SteadyClock clock = new SteadyClock(wall, nanos::get);

    @Test
    void settingTheWallClockChangesConvertedDatesButNotMonotonicTime() {
        Instant began = clock.now();
        advance(Duration.ofSeconds(10));
        wall.now = wall.now.minus(Duration.ofHours(1));
        assertThat(clock.now()).isEqualTo(began.plusSeconds(10));
        assertThat(clock.wallTimeConverter().apply(began)).isEqualTo(wall.now.minusSeconds(10));
        wall.now = wall.now.plus(Duration.ofDays(20_000));
        assertThat(clock.now()).isEqualTo(began.plusSeconds(10));
        assertThat(clock.wallTimeConverter().apply(began)).isEqualTo(wall.now.minusSeconds(10));
    }

    @Test
    void toMonotonicKeepsTheAgeOfADateAndClampsFutureDates() {
        advance(Duration.ofSeconds(10));
        assertThat(clock.toMonotonic(wall.now.minusSeconds(3)))
                .isEqualTo(clock.now().minusSeconds(3));
        assertThat(clock.toMonotonic(wall.now.plusSeconds(3))).isEqualTo(clock.now());
    }

    /** Lets time pass on both clocks. */
    private void advance(Duration time) {
        nanos.addAndGet(time.toNanos());
        wall.now = wall.now.plus(time);
    }

    /** A wall clock that the test sets. */
    private static final class SetClock extends Clock {
        private Instant now = NOON;

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
