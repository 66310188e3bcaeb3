package io.aion.sweeper.rules;

import io.aion.time.Dates;
import java.time.Duration;
import java.time.Instant;

/**
 * When a decision is made, in milliseconds since 1970.
 *
 * @param wall what the wall clock says, by which files get their dates now
 * @param believed the date by which ages count, see {@link Dates}
 * @param jumped when the wall clock jumped ahead of that date, by the wall clock: files with a later date were written since
 * @param first the date by which ages of files count that are dated before {@link Dates#FIRST}: a device without a battery wrote them
 *     before a time server answered
 */
public record SweepTime(long wall, long believed, long jumped, long first) {

    private static final long FIRST = Dates.FIRST.toEpochMilli();

    /** This moment, by what the wall clock says and the dates that are believed. */
    public static SweepTime of(Instant wall, Dates.Believed now, Instant first) {
        return new SweepTime(
                wall.toEpochMilli(),
                now.date().toEpochMilli(),
                now.jumped().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE),
                first.toEpochMilli());
    }

    /** The first date of what may be older than that, in milliseconds. Something dated before it may be younger than it looks. */
    public Instant oldest(long age) {
        return older(0, age) ? Instant.EPOCH : Dates.FIRST;
    }

    /** Whether ages count by another date than that of the wall clock. */
    public boolean doubtful() {
        return jumped != Long.MAX_VALUE;
    }

    /** Files are written while a sweep goes on, which may take hours on a busy device. */
    private static final long AHEAD = Duration.ofHours(6).toMillis();

    private static final long LAST = (1L << Ranking.TIME_BITS) - 1;

    /** Whether a file is dated so far ahead that it was written before the clock was set back. */
    private boolean ahead(long written) {
        return written > wall + AHEAD;
    }

    /**
     * The time by which files are put in order. What was written before the clock was set back is older than the rest. What a device
     * wrote before a time server answered is not, as long as its age counts by {@link #first}.
     */
    long order(long written) {
        return ahead(written) ? 0 : Math.clamp(written < FIRST ? written + wall - first : written, 0, LAST);
    }

    /** The date by which the age of a file counts that was written then. */
    private long today(long written) {
        return written < FIRST ? first : written < jumped ? believed : wall;
    }

    /** Whether a file that was written then is not that old yet, in milliseconds. */
    public boolean younger(long written, long age) {
        return !ahead(written) && written > today(written) - age;
    }

    /** Whether a file that was written then is older than that, in milliseconds. */
    public boolean older(long written, long age) {
        return age != SweepRule.NONE && written < today(written) - age;
    }
}
