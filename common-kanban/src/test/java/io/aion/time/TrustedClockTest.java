package io.aion.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests which wall-clock time AION trusts for the age of stored data. A forward jump of more than a day is trusted only
 * after a grace period of 6 hours of running time.
 *
 * <p>The constructor takes the previous run's last trusted time, optionally that run's untrusted jump, and the
 * monotonic time. Each update passes the wall time and the monotonic time.
 */
class TrustedClockTest {

    private static final Instant START = Instant.parse("2026-06-01T08:00:00Z");
    private static final Duration YEARS = Duration.ofDays(10_000);

    private static Instant trustedTime(TrustedClock clock, Instant wall, Instant monotonic) {
        return clock.update(wall, monotonic).time();
    }

    @Test
    void forwardJumpIsTrustedOnlyAfterTheGracePeriod() {
        TrustedClock clock = new TrustedClock(Optional.empty(), START);
        assertThat(trustedTime(clock, START, START)).isEqualTo(START);
        Instant later = START.plusSeconds(60);
        assertThat(trustedTime(clock, later.plus(YEARS), later)).isEqualTo(later);
        assertThat(clock.update(later.plus(YEARS), later).jumpedTo()).contains(later.plus(YEARS));
        Instant afterGrace = later.plus(TrustedClock.JUMP_GRACE_PERIOD);
        assertThat(trustedTime(clock, afterGrace.plus(YEARS), afterGrace)).isEqualTo(afterGrace.plus(YEARS));
    }

    @Test
    void backwardCorrectionIsTrustedImmediately() {
        TrustedClock clock = new TrustedClock(Optional.empty(), START);
        assertThat(trustedTime(clock, START.plus(YEARS), START)).isEqualTo(START.plus(YEARS));
        Instant later = START.plusSeconds(60);
        assertThat(trustedTime(clock, later, later)).isEqualTo(later);
    }

    @Test
    void deviceWithoutABatteryRecoversFrom1970Immediately() {
        // The clock starts in 1970, and is set after this time. forPlausibleDates is for data that is never written
        // with a 1970 date, so it trusts the recovery at once.
        for (Duration offline : List.of(Duration.ofMinutes(1), TrustedClock.JUMP_GRACE_PERIOD.multipliedBy(9))) {
            TrustedClock clock = TrustedClock.forPlausibleDates(Optional.of(START), Optional.empty(), START);
            assertThat(trustedTime(clock, Instant.EPOCH, START)).isEqualTo(Instant.EPOCH);
            Instant later = START.plus(offline);
            assertThat(trustedTime(clock, Instant.EPOCH.plus(offline), later)).isEqualTo(Instant.EPOCH.plus(offline));
            assertThat(clock.update(later.plusSeconds(9), later))
                    .isEqualTo(new TrustedClock.TrustedTime(later.plusSeconds(9), Optional.empty(), Duration.ZERO));
        }
        TrustedClock clock = TrustedClock.forPlausibleDates(Optional.of(START), Optional.empty(), START);
        clock.update(Instant.EPOCH, START);
        assertThat(trustedTime(clock, START.plus(YEARS), START))
                .as("a recovery to a date far beyond the last trusted time is a jump")
                .isEqualTo(START);
    }

    @Test
    void dataWrittenIn1970DoesNotAgeByDecadesImmediately() {
        TrustedClock clock = new TrustedClock(Optional.of(START), START);
        clock.update(Instant.EPOCH, START);
        Instant later = START.plusSeconds(60);
        assertThat(trustedTime(clock, later, later)).isEqualTo(Instant.EPOCH.plusSeconds(60));
        Instant afterGrace = later.plus(TrustedClock.JUMP_GRACE_PERIOD);
        assertThat(trustedTime(clock, afterGrace, afterGrace)).isEqualTo(afterGrace);
    }

    /** Otherwise a clock that is wrong at each start would be trusted from the second start on. */
    @Test
    void returnToTheOldDateIsAJumpOnceACorrectionHasOutlastedTheGracePeriod() {
        TrustedClock clock = new TrustedClock(Optional.of(START.plus(YEARS)), START);
        assertThat(trustedTime(clock, START, START)).isEqualTo(START);
        Instant afterGrace = START.plus(TrustedClock.JUMP_GRACE_PERIOD);
        assertThat(trustedTime(clock, afterGrace, afterGrace)).isEqualTo(afterGrace);
        assertThat(trustedTime(clock, afterGrace.plus(YEARS), afterGrace)).isEqualTo(afterGrace);
    }

    @Test
    void jumpWhileAionWasStoppedAlsoNeedsTheGracePeriod() {
        TrustedClock clock = new TrustedClock(Optional.of(START.minus(Duration.ofHours(20))), START);
        assertThat(trustedTime(clock, START, START)).as("20 hours are no jump").isEqualTo(START);
        Instant last = START.minus(YEARS);
        clock = new TrustedClock(Optional.of(last), START);
        assertThat(trustedTime(clock, START, START)).isEqualTo(last);
        assertThat(trustedTime(
                        clock, START.plus(TrustedClock.JUMP_GRACE_PERIOD), START.plus(TrustedClock.JUMP_GRACE_PERIOD)))
                .isEqualTo(START.plus(TrustedClock.JUMP_GRACE_PERIOD));
    }

    /** The device is off over the weekend, and on for four hours each morning. */
    @Test
    void gracePeriodAccumulatesAcrossRestarts() {
        Instant friday = START;
        Instant monday = friday.plus(Duration.ofHours(68));
        TrustedClock clock = new TrustedClock(Optional.of(friday), monday);
        assertThat(trustedTime(clock, monday, monday)).isEqualTo(friday);
        Instant noon = monday.plus(Duration.ofHours(4));
        TrustedClock.TrustedTime last = clock.update(noon, noon);
        assertThat(last.time()).isEqualTo(friday.plus(Duration.ofHours(4)));
        Instant tuesday = monday.plus(Duration.ofDays(1));
        clock = new TrustedClock(
                Optional.of(last.time()), Optional.of(new TrustedClock.UntrustedJump(noon, last.jumpAge())), tuesday);
        assertThat(trustedTime(clock, tuesday, tuesday)).isEqualTo(last.time());
        // Monday's 4 hours and these 2 complete the grace period.
        Instant afterGrace = tuesday.plus(Duration.ofHours(2));
        assertThat(clock.update(afterGrace, afterGrace))
                .isEqualTo(new TrustedClock.TrustedTime(afterGrace, Optional.empty(), Duration.ZERO));
    }

    @Test
    void gracePeriodFromBeforeARestartDoesNotCountForAnotherDate() {
        Duration almost = TrustedClock.JUMP_GRACE_PERIOD.minusMinutes(1);
        // The previous run's jump needs one more minute. In all three cases below, two minutes must not complete it.
        Optional<TrustedClock.UntrustedJump> pendingJump =
                Optional.of(new TrustedClock.UntrustedJump(START.plus(YEARS), almost));
        // The clock starts at that jump's date, and then moves to another.
        TrustedClock clock = new TrustedClock(Optional.of(START), pendingJump, START);
        assertThat(trustedTime(clock, START.plus(YEARS), START)).isEqualTo(START);
        Instant later = START.plus(Duration.ofMinutes(2));
        assertThat(trustedTime(clock, later.plus(Duration.ofDays(9)), later)).isEqualTo(later);
        // The clock starts at another date.
        clock = new TrustedClock(Optional.of(START), pendingJump, START);
        assertThat(trustedTime(clock, START.plus(Duration.ofDays(9)), START)).isEqualTo(START);
        assertThat(trustedTime(clock, later.plus(Duration.ofDays(9)), later)).isEqualTo(later);
        // The clock starts correct, and then makes the same jump again.
        clock = new TrustedClock(Optional.of(START), pendingJump, START);
        assertThat(trustedTime(clock, START, START)).isEqualTo(START);
        assertThat(trustedTime(clock, later.plus(YEARS), later)).isEqualTo(later);
        assertThat(clock.update(later.plus(YEARS), later).jumpAge()).isZero();
    }
}
