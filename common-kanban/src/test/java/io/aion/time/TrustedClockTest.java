package io.aion.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrustedClockTest {

    private static final Instant START = Instant.parse("2026-06-01T08:00:00Z");
    private static final Duration YEARS = Duration.ofDays(10_000);

    private static Instant believed(TrustedClock dates, Instant wall, Instant steady) {
        return dates.update(wall, steady).time();
    }

    @Test
    void aJumpForwardCountsOnlyWhenItHasStood() {
        TrustedClock dates = new TrustedClock(Optional.empty(), START);
        assertThat(believed(dates, START, START)).isEqualTo(START);
        Instant later = START.plusSeconds(60);
        assertThat(believed(dates, later.plus(YEARS), later)).isEqualTo(later);
        assertThat(dates.update(later.plus(YEARS), later).jumpedTo()).contains(later.plus(YEARS));
        Instant stood = later.plus(TrustedClock.JUMP_GRACE_PERIOD);
        assertThat(believed(dates, stood.plus(YEARS), stood)).isEqualTo(stood.plus(YEARS));
    }

    @Test
    void aCorrectedClockCountsAtOnce() {
        TrustedClock dates = new TrustedClock(Optional.empty(), START);
        assertThat(believed(dates, START.plus(YEARS), START)).isEqualTo(START.plus(YEARS));
        Instant later = START.plusSeconds(60);
        assertThat(believed(dates, later, later)).isEqualTo(later);
    }

    @Test
    void aDeviceWithoutABatteryComesBackFrom1970() {
        for (Duration offline : List.of(Duration.ofMinutes(1), TrustedClock.JUMP_GRACE_PERIOD.multipliedBy(9))) {
            TrustedClock dates = TrustedClock.forPlausibleDates(Optional.of(START), Optional.empty(), START);
            assertThat(believed(dates, Instant.EPOCH, START)).isEqualTo(Instant.EPOCH);
            Instant later = START.plus(offline);
            assertThat(believed(dates, Instant.EPOCH.plus(offline), later)).isEqualTo(Instant.EPOCH.plus(offline));
            assertThat(dates.update(later.plusSeconds(9), later))
                    .isEqualTo(new TrustedClock.TrustedTime(later.plusSeconds(9), Optional.empty(), Duration.ZERO));
        }
        TrustedClock dates = TrustedClock.forPlausibleDates(Optional.of(START), Optional.empty(), START);
        dates.update(Instant.EPOCH, START);
        assertThat(believed(dates, START.plus(YEARS), START))
                .as("further than before is a jump")
                .isEqualTo(START);
    }

    @Test
    void whatWasWrittenIn1970IsNotDecadesOldAtOnce() {
        TrustedClock dates = new TrustedClock(Optional.of(START), START);
        dates.update(Instant.EPOCH, START);
        Instant later = START.plusSeconds(60);
        assertThat(believed(dates, later, later)).isEqualTo(Instant.EPOCH.plusSeconds(60));
        Instant stood = later.plus(TrustedClock.JUMP_GRACE_PERIOD);
        assertThat(believed(dates, stood, stood)).isEqualTo(stood);
    }

    /** Else a clock that is wrong at each start would be believed from the second time on. */
    @Test
    void aCorrectionThatHasStoodIsNoneToComeBackFrom() {
        TrustedClock dates = new TrustedClock(Optional.of(START.plus(YEARS)), START);
        assertThat(believed(dates, START, START)).isEqualTo(START);
        Instant stood = START.plus(TrustedClock.JUMP_GRACE_PERIOD);
        assertThat(believed(dates, stood, stood)).isEqualTo(stood);
        assertThat(believed(dates, stood.plus(YEARS), stood)).isEqualTo(stood);
    }

    @Test
    void aJumpWhileAionWasOffIsOneToo() {
        TrustedClock dates = new TrustedClock(Optional.of(START.minus(Duration.ofHours(20))), START);
        assertThat(believed(dates, START, START)).as("a night").isEqualTo(START);
        Instant last = START.minus(YEARS);
        dates = new TrustedClock(Optional.of(last), START);
        assertThat(believed(dates, START, START)).isEqualTo(last);
        assertThat(believed(
                        dates, START.plus(TrustedClock.JUMP_GRACE_PERIOD), START.plus(TrustedClock.JUMP_GRACE_PERIOD)))
                .isEqualTo(START.plus(TrustedClock.JUMP_GRACE_PERIOD));
    }

    /** Off over the weekend, and on for four hours each morning. */
    @Test
    void aDeviceThatNeverRunsForLongGetsThereOverRestarts() {
        Instant friday = START;
        Instant monday = friday.plus(Duration.ofHours(68));
        TrustedClock dates = new TrustedClock(Optional.of(friday), monday);
        assertThat(believed(dates, monday, monday)).isEqualTo(friday);
        Instant noon = monday.plus(Duration.ofHours(4));
        TrustedClock.TrustedTime last = dates.update(noon, noon);
        assertThat(last.time()).isEqualTo(friday.plus(Duration.ofHours(4)));
        Instant tuesday = monday.plus(Duration.ofDays(1));
        dates = new TrustedClock(
                Optional.of(last.time()), Optional.of(new TrustedClock.UntrustedJump(noon, last.jumpAge())), tuesday);
        assertThat(believed(dates, tuesday, tuesday)).isEqualTo(last.time());
        Instant stood = tuesday.plus(Duration.ofHours(2));
        assertThat(dates.update(stood, stood))
                .isEqualTo(new TrustedClock.TrustedTime(stood, Optional.empty(), Duration.ZERO));
    }

    @Test
    void timeBeforeARestartDoesNotCountForAnotherDate() {
        Duration almost = TrustedClock.JUMP_GRACE_PERIOD.minusMinutes(1);
        Optional<TrustedClock.UntrustedJump> doubt =
                Optional.of(new TrustedClock.UntrustedJump(START.plus(YEARS), almost));
        TrustedClock dates = new TrustedClock(Optional.of(START), doubt, START);
        assertThat(believed(dates, START.plus(YEARS), START)).isEqualTo(START);
        Instant later = START.plus(Duration.ofMinutes(2));
        assertThat(believed(dates, later.plus(Duration.ofDays(9)), later)).isEqualTo(later);
        dates = new TrustedClock(Optional.of(START), doubt, START);
        assertThat(believed(dates, START.plus(Duration.ofDays(9)), START)).isEqualTo(START);
        assertThat(believed(dates, later.plus(Duration.ofDays(9)), later)).isEqualTo(later);
        dates = new TrustedClock(Optional.of(START), doubt, START);
        assertThat(believed(dates, START, START)).isEqualTo(START);
        assertThat(believed(dates, later.plus(YEARS), later)).isEqualTo(later);
        assertThat(dates.update(later.plus(YEARS), later).jumpAge()).isZero();
    }
}
