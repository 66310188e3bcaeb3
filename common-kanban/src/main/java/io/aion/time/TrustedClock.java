package io.aion.time;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives a trusted time from the wall clock, for computing the age of stored data. A large forward jump would make
 * everything old at once. Such a jump is therefore trusted only after {@link #JUMP_GRACE_PERIOD}, which gives a time server or an
 * operator time to correct it. Until then, the trusted time advances with the monotonic clock.
 *
 * <p>A jump shows as a change of the offset between the wall clock and the monotonic clock. A jump backwards is trusted
 * immediately. Not thread-safe.
 */
public final class TrustedClock {

    /** Only a larger change counts as a jump, so that switching a device off overnight does not look like a jump. */
    static final Duration JUMP_THRESHOLD = Duration.ofDays(1);
    /**
     * How long a jump must persist to be trusted. Only running time counts, because a clock is not corrected while the
     * device is off.
     */
    public static final Duration JUMP_GRACE_PERIOD = Duration.ofHours(6);

    /**
     * The earliest plausible time, which precedes AION's first release. A device without a clock battery starts in
     * 1970.
     */
    public static final Instant EARLIEST_PLAUSIBLE = Instant.parse("2026-01-01T00:00:00Z");

    /**
     * Whether to trust the wall clock immediately when it recovers from a reset. A reset moves the clock to a time
     * before {@link #EARLIEST_PLAUSIBLE}, and the recovery returns it to its former time.
     */
    private final boolean trustRecovery;

    /** The trusted time minus the monotonic time; null while no time is known. */
    private @Nullable Duration trustedOffset;
    /** The wall-clock time minus the monotonic time after a jump that is not trusted yet; null without such a jump. */
    private @Nullable Duration untrustedOffset;

    /** A jump that the previous run did not yet trust; null if there is none. */
    private @Nullable UntrustedJump previousJump;
    /** The trusted offset before the wall clock was set back; null if it was not set back. */
    private @Nullable Duration offsetBeforeSetBack;

    /** The monotonic time at which the wall clock was set back. */
    private Instant setBackAt = Instant.MIN;
    /** The monotonic time from which the untrusted jump is timed. */
    private Instant untrustedSince = Instant.MIN;

    /** The wall-clock time right after the untrusted jump. */
    private Instant wallTimeAtJump = Instant.MIN;

    /**
     * The trusted time.
     *
     * @param time the reference time for computing ages
     * @param jumpedTo the wall-clock time right after an untrusted jump; empty if the wall clock is trusted
     * @param jumpAge how long the jump has persisted; zero without a jump
     */
    public record TrustedTime(Instant time, Optional<Instant> jumpedTo, Duration jumpAge) {}

    /**
     * A jump that was still untrusted when the previous run ended.
     *
     * @param wallTime the wall-clock time at the end of that run
     * @param age how long the jump had persisted, counting only running time
     */
    public record UntrustedJump(Instant wallTime, Duration age) {}

    /**
     * Creates an instance.
     *
     * @param lastTrusted the last trusted time of the previous run; empty if there is no old data
     * @param monotonicNow the current monotonic time
     */
    public TrustedClock(Optional<Instant> lastTrusted, Instant monotonicNow) {
        this(lastTrusted, Optional.empty(), monotonicNow);
    }

    /**
     * Creates an instance that continues the grace period of a jump from the previous run. For example, a week without
     * power looks like a jump. If each run restarted the grace period, a device that always runs for less than 6 hours
     * would never trust its clock again.
     *
     * @param pendingJump the previous run's jump; ignored unless the wall clock is within a day of the end of that run
     */
    public TrustedClock(Optional<Instant> lastTrusted, Optional<UntrustedJump> pendingJump, Instant monotonicNow) {
        this(lastTrusted, pendingJump, monotonicNow, false);
    }

    private TrustedClock(
            Optional<Instant> lastTrusted,
            Optional<UntrustedJump> pendingJump,
            Instant monotonicNow,
            boolean trustRecovery) {
        this.trustRecovery = trustRecovery;
        previousJump = pendingJump.orElse(null);
        trustedOffset =
                lastTrusted.map(time -> Duration.between(monotonicNow, time)).orElse(null);
    }

    /**
     * Creates an instance for data whose timestamps are all {@link #EARLIEST_PLAUSIBLE} or later. If the wall clock is
     * reset, for example to 1970, and then returns to its former time, this instance trusts it immediately. Do not use
     * the instance if data can be written while the clock is reset, because that data would appear decades old.
     *
     * <p>See {@link #TrustedClock(Optional, Optional, Instant)} for the parameters.
     */
    public static TrustedClock forPlausibleDates(
            Optional<Instant> lastTrusted, Optional<UntrustedJump> pendingJump, Instant monotonicNow) {
        return new TrustedClock(lastTrusted, pendingJump, monotonicNow, true);
    }

    /**
     * Records the current readings of both clocks, and returns the trusted time.
     *
     * @param monotonicNow the current time on the monotonic clock that was passed to the constructor
     */
    public TrustedTime update(Instant wallNow, Instant monotonicNow) {
        Duration offset = Duration.between(monotonicNow, wallNow);
        trackSetBack(wallNow, offset, monotonicNow);
        if (trustedOffset == null || offset.minus(trustedOffset).compareTo(JUMP_THRESHOLD) <= 0) {
            // No forward jump: trust the wall clock.
            trustedOffset = offset;
            untrustedOffset = null;
            // A device without a battery starts each run in 1970, so keep the previous run's jump until the clock is
            // set.
            previousJump = wallNow.isBefore(EARLIEST_PLAUSIBLE) ? previousJump : null;
        } else if (untrustedOffset == null
                || offset.minus(untrustedOffset).abs().compareTo(JUMP_THRESHOLD) > 0) {
            // A new forward jump: start timing it.
            untrustedOffset = offset;
            untrustedSince = monotonicNow.minus(previousJumpAge(wallNow));
            previousJump = null;
            wallTimeAtJump = wallNow;
        } else if (Duration.between(untrustedSince, monotonicNow).compareTo(JUMP_GRACE_PERIOD) >= 0) {
            // The jump has outlasted the grace period, so trust it.
            trustedOffset = offset;
            untrustedOffset = null;
        }
        Instant trustedNow = monotonicNow.plus(trustedOffset);
        return untrustedOffset == null
                ? new TrustedTime(trustedNow, Optional.empty(), Duration.ZERO)
                : new TrustedTime(
                        trustedNow, Optional.of(wallTimeAtJump), Duration.between(untrustedSince, monotonicNow));
    }

    /** Tracks a clock that is set back, so that correcting it again does not count as a forward jump. */
    private void trackSetBack(Instant wallNow, Duration offset, Instant monotonicNow) {
        if (!trustRecovery && wallNow.isBefore(EARLIEST_PLAUSIBLE)) {
            // The clock is unset, and its recovery must count as a jump, so forget the earlier setting.
            offsetBeforeSetBack = null;
        } else if (trustedOffset != null && trustedOffset.minus(offset).compareTo(JUMP_THRESHOLD) > 0) {
            // The clock was set back. If that happens repeatedly, remember the largest earlier offset.
            offsetBeforeSetBack = offsetBeforeSetBack == null || trustedOffset.compareTo(offsetBeforeSetBack) > 0
                    ? trustedOffset
                    : offsetBeforeSetBack;
            setBackAt = monotonicNow;
        } else if (offsetBeforeSetBack != null
                && offsetBeforeSetBack.minus(offset).compareTo(JUMP_THRESHOLD) <= 0) {
            // The clock has caught up with its earlier setting, so measure jumps from there.
            trustedOffset = offsetBeforeSetBack;
            offsetBeforeSetBack = null;
        } else if (!wallNow.isBefore(EARLIEST_PLAUSIBLE)
                && Duration.between(setBackAt, monotonicNow).compareTo(JUMP_GRACE_PERIOD) >= 0) {
            // The clock has stayed set back for the grace period, so the earlier time was the wrong one.
            offsetBeforeSetBack = null;
        }
    }

    /** Returns how long the same jump had already persisted in the previous run, or zero if this is another jump. */
    private Duration previousJumpAge(Instant wallNow) {
        UntrustedJump pendingJump = previousJump;
        if (pendingJump == null
                || Duration.between(pendingJump.wallTime(), wallNow).abs().compareTo(JUMP_THRESHOLD) > 0) {
            return Duration.ZERO;
        }
        return pendingJump.age();
    }
}
