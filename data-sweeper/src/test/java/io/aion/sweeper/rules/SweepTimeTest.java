package io.aion.sweeper.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.time.TrustedClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the age of files after the wall clock has jumped forward, which must not make old files expire early.
 * {@code update} takes the wall-clock and the monotonic time. {@code isOlder} and {@code isYounger} take a file's
 * timestamp and an age, both in milliseconds.
 */
class SweepTimeTest {

    private static final Instant START = Instant.parse("2026-06-01T08:00:00Z");

    @Test
    void fileWrittenAfterAClockJumpAgesByTheNewDate() {
        // The previous run ended 10,000 days earlier, so START looks like a jump.
        TrustedClock trustedClock = new TrustedClock(Optional.of(START.minus(Duration.ofDays(10_000))), START);
        trustedClock.update(START, START);
        Instant later = START.plusSeconds(600);
        SweepTime sweepTime = SweepTime.of(later, trustedClock.update(later, later), later);
        assertThat(sweepTime.hasJumped()).isTrue();
        assertThat(sweepTime.isOlder(START.plusSeconds(1).toEpochMilli(), 300_000))
                .isTrue();
        assertThat(sweepTime.isOlder(START.plusSeconds(1).toEpochMilli(), 700_000))
                .isFalse();
        // A file dated before the jump is still compared with the old date.
        assertThat(sweepTime.isOlder(START.minusSeconds(1).toEpochMilli(), 300_000))
                .isFalse();
    }

    @Test
    void fileThatWasRecentBeforeAClockJumpStaysRecent() {
        TrustedClock trustedClock = new TrustedClock(Optional.empty(), START);
        trustedClock.update(START, START);
        Instant later = START.plusSeconds(600);
        Instant ahead = later.plus(Duration.ofDays(365));
        SweepTime sweepTime = SweepTime.of(ahead, trustedClock.update(ahead, later), later);
        assertThat(sweepTime.isYounger(START.toEpochMilli(), 700_000)).isTrue();
        assertThat(sweepTime.isYounger(START.toEpochMilli(), 500_000)).isFalse();
        assertThat(sweepTime.isYounger(ahead.toEpochMilli(), 1)).isTrue();
    }
}
