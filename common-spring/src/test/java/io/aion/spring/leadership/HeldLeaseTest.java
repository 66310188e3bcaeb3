package io.aion.spring.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/**
 * Tests when the holder of a lease may act, given readings of the monotonic clock and the wall clock. A term is a
 * period of leadership, numbered from 1. {@code afterRenewal} takes the times at which the renewal was sent and
 * confirmed.
 */
class HeldLeaseTest {

    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final ClockReading START = reading(0, 0);

    private static ClockReading reading(long monotonicSeconds, long wallSeconds) {
        return new ClockReading(
                Duration.ofSeconds(monotonicSeconds).toNanos(), Instant.ofEpochSecond(1_000_000 + wallSeconds));
    }

    private static ClockReading reading(long seconds) {
        return reading(seconds, seconds);
    }

    private static long termAt(HeldLease lease, ClockReading now) {
        return lease.termAt(now, DEADLINE);
    }

    @Test
    void termLastsFromARenewalUntilTheDeadlineCountedFromItsRequest() {
        HeldLease none = HeldLease.initial(START);
        assertThat(termAt(none, START)).isEqualTo(Leadership.NO_TERM);
        HeldLease held = none.afterRenewal(reading(1), reading(4), DEADLINE);
        assertThat(termAt(held, reading(4))).isEqualTo(1);
        assertThat(termAt(held, reading(10))).isEqualTo(1);
        assertThat(termAt(held, reading(11))).isEqualTo(Leadership.NO_TERM);
        assertThat(termAt(held.afterLoss(), reading(5))).isEqualTo(Leadership.NO_TERM);
    }

    @Test
    void renewalConfirmedAfterTheDeadlineStartsNoTerm() {
        HeldLease late = HeldLease.initial(START).afterRenewal(reading(1), reading(12), DEADLINE);
        assertThat(termAt(late, reading(12))).isEqualTo(Leadership.NO_TERM);
    }

    @Test
    void renewalContinuesTheTermOnlyIfItHasNotEnded() {
        HeldLease held = HeldLease.initial(START).afterRenewal(reading(0), reading(0), DEADLINE);
        assertThat(termAt(held.afterRenewal(reading(9), reading(9), DEADLINE), reading(18)))
                .isEqualTo(1);
        assertThat(termAt(held.afterRenewal(reading(9), reading(11), DEADLINE), reading(11)))
                .isEqualTo(2);
        assertThat(termAt(held.afterLoss().afterRenewal(reading(2), reading(2), DEADLINE), reading(2)))
                .isEqualTo(2);
    }

    @Test
    void termExpiresByWhicheverClockAdvancedMore() {
        HeldLease held = HeldLease.initial(START).afterRenewal(reading(0), reading(0), DEADLINE);
        // The machine was suspended, so its monotonic clock stopped.
        assertThat(termAt(held, reading(1, 60))).isEqualTo(Leadership.NO_TERM);
        // Setting the wall clock back does not extend the term.
        assertThat(termAt(held, reading(9, -3600))).isEqualTo(1);
        assertThat(termAt(held, reading(10, -3600))).isEqualTo(Leadership.NO_TERM);
    }

    @Test
    void ageOfAnObservedLeaseUsesTheMonotonicClock() {
        // "a" and "b" are contents of the lease. The age counts from the last change of the content.
        ObservedLease first = new ObservedLease("a", reading(0));
        assertThat(first.observe("a", reading(5)).age(reading(20))).isEqualTo(Duration.ofSeconds(20));
        assertThat(first.observe("b", reading(5)).age(reading(20))).isEqualTo(Duration.ofSeconds(15));
        // Setting the wall clock forward does not make a lease look abandoned.
        assertThat(first.age(reading(3, 3600))).isEqualTo(Duration.ofSeconds(3));
    }
}
