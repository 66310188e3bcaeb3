package io.aion.sweeper.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.time.TrustedClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SweepTimeTest {

    private static final Instant START = Instant.parse("2026-06-01T08:00:00Z");

    @Test
    void fileWrittenAfterAClockJumpAgesByTheNewDate() {
        TrustedClock dates = new TrustedClock(Optional.of(START.minus(Duration.ofDays(10_000))), START);
        dates.update(START, START);
        Instant later = START.plusSeconds(600);
        SweepTime moment = SweepTime.of(later, dates.update(later, later), later);
        assertThat(moment.hasJumped()).isTrue();
        assertThat(moment.isOlder(START.plusSeconds(1).toEpochMilli(), 300_000)).isTrue();
        assertThat(moment.isOlder(START.plusSeconds(1).toEpochMilli(), 700_000)).isFalse();
        assertThat(moment.isOlder(START.minusSeconds(1).toEpochMilli(), 300_000))
                .isFalse();
    }

    @Test
    void fileThatWasRecentBeforeAClockJumpStaysRecent() {
        TrustedClock dates = new TrustedClock(Optional.empty(), START);
        dates.update(START, START);
        Instant later = START.plusSeconds(600);
        Instant ahead = later.plus(Duration.ofDays(365));
        SweepTime moment = SweepTime.of(ahead, dates.update(ahead, later), later);
        assertThat(moment.isYounger(START.toEpochMilli(), 700_000)).isTrue();
        assertThat(moment.isYounger(START.toEpochMilli(), 500_000)).isFalse();
        assertThat(moment.isYounger(ahead.toEpochMilli(), 1)).isTrue();
    }
}
