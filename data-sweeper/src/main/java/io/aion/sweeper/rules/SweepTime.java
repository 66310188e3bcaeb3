package io.aion.sweeper.rules;

import io.aion.time.TrustedClock;
import java.time.Duration;
import java.time.Instant;

/**
 * Computes the age of files for a sweep, which deletes old files. A wrong clock must not cause an early deletion. A
 * file's age is a reference time minus the file's timestamp. There are three reference times, and the timestamp selects
 * one. All times are epoch milliseconds, and ages are milliseconds.
 *
 * @param wallNow the current wall-clock time. It is the reference for files written after a jump of the clock
 * @param trustedNow the trusted current time, which is the reference for most files. It ignores a large forward jump of
 *     the wall clock until the jump has lasted for a while; see {@link TrustedClock}
 * @param jumpedAt the wall-clock time at which the clock jumped ahead of the trusted time; {@link Long#MAX_VALUE}
 *     without a jump
 * @param unsetClockNow the reference for files dated before {@link TrustedClock#EARLIEST_PLAUSIBLE}. A device without a
 *     clock battery writes such files until its clock is set
 */
public record SweepTime(long wallNow, long trustedNow, long jumpedAt, long unsetClockNow) {

    private static final long MIN_VALID_MILLIS = TrustedClock.EARLIEST_PLAUSIBLE.toEpochMilli();

    /** Creates an instance from the wall clock and the trusted times. */
    public static SweepTime of(Instant wallNow, TrustedClock.TrustedTime trusted, Instant unsetClockNow) {
        return new SweepTime(
                wallNow.toEpochMilli(),
                trusted.time().toEpochMilli(),
                trusted.jumpedTo().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE),
                unsetClockNow.toEpochMilli());
    }

    /**
     * Returns the earliest timestamp that an age limit may delete. Data dated before
     * {@link TrustedClock#EARLIEST_PLAUSIBLE} may look old only because the clock was not set. Such data is excluded
     * until a file dated 1970 would be older than the limit, measured against {@link #unsetClockNow}.
     */
    public Instant earliestDeletable(long ageMillis) {
        return isOlder(0, ageMillis) ? Instant.EPOCH : TrustedClock.EARLIEST_PLAUSIBLE;
    }

    /** Returns whether the wall clock has jumped and is not yet trusted. */
    public boolean hasJumped() {
        return jumpedAt != Long.MAX_VALUE;
    }

    /** The tolerance for future timestamps. Files are written during a sweep, which may take hours on a busy device. */
    private static final long FUTURE_TOLERANCE_MILLIS = Duration.ofHours(6).toMillis();

    private static final long MAX_SORT_KEY = (1L << CutoffFinder.TIME_BITS) - 1;

    /** Returns whether a timestamp is so far in the future that the clock must have been set back since. */
    private boolean isFuture(long timestamp) {
        return timestamp > wallNow + FUTURE_TOLERANCE_MILLIS;
    }

    /**
     * Returns the key by which files are sorted from oldest to newest. It is normally the timestamp. A file dated in
     * the future sorts as the oldest, because it was written before the clock was set back. A file written while the
     * clock was unset sorts by its age relative to {@link #unsetClockNow}.
     */
    long sortKey(long timestamp) {
        return isFuture(timestamp)
                ? 0
                : Math.clamp(
                        timestamp < MIN_VALID_MILLIS ? timestamp + wallNow - unsetClockNow : timestamp,
                        0,
                        MAX_SORT_KEY);
    }

    /** Returns the reference time for a file with this timestamp. */
    private long referenceTime(long timestamp) {
        return timestamp < MIN_VALID_MILLIS ? unsetClockNow : timestamp < jumpedAt ? trustedNow : wallNow;
    }

    /** Returns whether a file with this timestamp is younger than the age. */
    public boolean isYounger(long timestamp, long ageMillis) {
        return !isFuture(timestamp) && timestamp > referenceTime(timestamp) - ageMillis;
    }

    /** Returns whether a file with this timestamp is older than the age. */
    public boolean isOlder(long timestamp, long ageMillis) {
        return ageMillis != SweepRule.NO_LIMIT && timestamp < referenceTime(timestamp) - ageMillis;
    }
}
