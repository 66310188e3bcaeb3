package io.aion.sweeper.rules;

import io.aion.time.TrustedClock;
import java.time.Duration;
import java.time.Instant;

/**
 * Computes the age of files for a sweep (one round of deleting old data), so that a wrong clock deletes nothing early.
 * A file's age is a reference time minus the file's timestamp. There are three reference times, and the timestamp
 * selects one. All times are epoch milliseconds, and ages are milliseconds.
 *
 * @param wall the current wall-clock time. It is the reference for files written after a jump of the clock
 * @param believed the trusted current time, which is the reference for most files. It ignores a large forward jump of
 *     the wall clock until the jump has lasted for a while; see {@link TrustedClock}
 * @param jumped the wall-clock time at which the clock jumped ahead of the trusted time; {@link Long#MAX_VALUE} without
 *     a jump
 * @param first the reference for files dated before {@link TrustedClock#EARLIEST_PLAUSIBLE}. A device without a clock battery writes such
 *     files until its clock is set
 */
public record SweepTime(long wall, long believed, long jumped, long first) {

    private static final long MIN_VALID = TrustedClock.EARLIEST_PLAUSIBLE.toEpochMilli();

    /** Creates an instance from the wall clock and the trusted times. */
    public static SweepTime of(Instant wall, TrustedClock.TrustedTime now, Instant first) {
        return new SweepTime(
                wall.toEpochMilli(),
                now.time().toEpochMilli(),
                now.jumpedTo().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE),
                first.toEpochMilli());
    }

    /**
     * Returns the earliest timestamp that an age limit may delete. Data dated before {@link TrustedClock#EARLIEST_PLAUSIBLE} may only look
     * old because the clock was not set. Such data is excluded until the reference time {@link #first} has exceeded the
     * age limit.
     */
    public Instant oldest(long age) {
        return isOlder(0, age) ? Instant.EPOCH : TrustedClock.EARLIEST_PLAUSIBLE;
    }

    /** Returns whether the wall clock has jumped and is not yet trusted. */
    public boolean hasJumped() {
        return jumped != Long.MAX_VALUE;
    }

    /** The tolerance for future timestamps. Files are written during a sweep, which may take hours on a busy device. */
    private static final long FUTURE_TOLERANCE = Duration.ofHours(6).toMillis();

    private static final long MAX_KEY = (1L << Ranking.TIME_BITS) - 1;

    /** Returns whether a timestamp is so far in the future that the clock must have been set back since. */
    private boolean isFuture(long written) {
        return written > wall + FUTURE_TOLERANCE;
    }

    /**
     * Returns the key by which files are sorted from oldest to newest. It is normally the timestamp. A file dated in
     * the future sorts as the oldest, because it was written before the clock was set back. A file written while the
     * clock was unset sorts by its age relative to {@link #first}.
     */
    long sortKey(long written) {
        return isFuture(written) ? 0 : Math.clamp(written < MIN_VALID ? written + wall - first : written, 0, MAX_KEY);
    }

    /** Returns the reference time for a file with this timestamp. */
    private long reference(long written) {
        return written < MIN_VALID ? first : written < jumped ? believed : wall;
    }

    /** Returns whether a file with this timestamp is younger than the age. */
    public boolean isYounger(long written, long age) {
        return !isFuture(written) && written > reference(written) - age;
    }

    /** Returns whether a file with this timestamp is older than the age. */
    public boolean isOlder(long written, long age) {
        return age != SweepRule.NONE && written < reference(written) - age;
    }
}
