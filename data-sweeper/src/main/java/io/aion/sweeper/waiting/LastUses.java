package io.aion.sweeper.waiting;

import io.aion.sweeper.rules.SweepRule;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;

/**
 * Records when a kanban last needed each file, for sweep rules that count a file's age from its last use. Times are
 * wall-clock epoch milliseconds, like file timestamps.
 *
 * <p>Memory use is constant, as in a count-min sketch. A path hashes to four cells, each cell keeps its latest time,
 * and a lookup returns the earliest of the four. A collision can therefore only delay a file's deletion. Most uses end
 * within {@link SweepRule#USE_GRACE_MILLIS} of the file's write, and need not be recorded.
 */
public final class LastUses {

    /** The cells take 2 MB. With 50,000 recorded files, collisions keep about 1% of the other files longer. */
    private static final int BITS = 19;

    private static final long[] MULTIPLIERS = {
        0x9e3779b97f4a7c15L, 0xc2b2ae3d27d4eb4fL, 0x165667b19e3779f9L, 0xd6e8feb86659fd93L
    };

    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    /** The uptime after which a device without a clock battery is assumed to have synchronized its clock. */
    static final long SYNCED_UPTIME = 15 * MINUTE;
    /**
     * How long after a file's write its uses need not be recorded. It is a minute shorter than the grace period of the
     * rules, to allow for clock changes that are too small to detect.
     */
    private static final long GRACE = SweepRule.USE_GRACE_MILLIS - MINUTE;

    /** Each cell holds minutes since 1970, or 0 if it is unused. */
    private int[] cells = {};
    /** Every file counts as used until this time, because the files of some kanban are unknown. */
    private long anyUsedUntil;

    /**
     * Records the end of a path's use.
     *
     * @param path see {@link PathHash}; {@link WaitingKanbanIndex#ANY} if the path is unknown
     */
    public void released(long path, long date) {
        if (path == WaitingKanbanIndex.ANY) {
            anyReleased(date);
            return;
        }
        if (cells.length == 0) {
            cells = new int[1 << BITS];
        }
        for (long multiplier : MULTIPLIERS) {
            int cell = cell(path, multiplier);
            cells[cell] = Math.max(cells[cell], minute(date));
        }
    }

    /** Records that every file may have been needed until the given time. */
    public void anyReleased(long date) {
        anyUsedUntil = Math.max(anyUsedUntil, date);
    }

    /** Converts a time to a cell's value. Rounds up to a minute, and adds one more for undetected clock changes. */
    private static int minute(long date) {
        return (int) (date / MINUTE) + 2;
    }

    private static int cell(long path, long multiplier) {
        // Multiplicative hashing: the top bits of the product are the index.
        return (int) (path * multiplier >>> Long.SIZE - BITS);
    }

    /** Returns the latest time at which a kanban may have needed a path, see {@link FilesInUse#lastUse}. */
    public long lastUse(long path) {
        int last = cells.length == 0 ? 0 : Integer.MAX_VALUE;
        for (int i = 0; i < MULTIPLIERS.length && last > 0; i++) {
            last = Math.min(last, cells[cell(path, MULTIPLIERS[i])]);
        }
        return Math.max(anyUsedUntil, last * MINUTE);
    }

    /**
     * Returns how many milliseconds of a file's grace period remain. A use that ends within them need not be reported
     * to {@link #released}.
     *
     * @param written when the file was written; 0 if unknown
     * @param uptime the system's uptime. Shortly after boot there is no grace period, because file timestamps may be
     *     wrong
     */
    public static long graceLeft(long written, long date, long uptime) {
        return uptime < SYNCED_UPTIME ? 0 : Math.clamp(written - date + GRACE, 0, GRACE);
    }

    /**
     * Handles a change of the wall clock. Uses that were recorded with a wrong time are moved to the present. If the
     * change happens shortly after boot, only the uses since boot have a wrong time.
     *
     * @param change the size of the change; negative if the clock was set back
     * @param uptime the system's uptime
     * @param date the time after the change
     */
    public void onClockChange(long change, long uptime, long date) {
        if (change > 0 && uptime >= SYNCED_UPTIME) {
            // The jump makes every file look older, including those with unrecorded uses that are still going on. Treat
            // all files as used until the grace period ends.
            anyUsedUntil = date + SweepRule.USE_GRACE_MILLIS;
        } else {
            // After a forward change, move the uses since boot, whose time is computed by the old clock. After a
            // backward change, move the uses that now lie in the future.
            moveUses(change > 0 ? date - change - uptime : date, date);
        }
    }

    /** Moves all uses at or after {@code since} to {@code date}. */
    private void moveUses(long since, long date) {
        anyUsedUntil = anyUsedUntil >= since ? date + SweepRule.USE_GRACE_MILLIS : anyUsedUntil;
        for (int i = 0; i < cells.length; i++) {
            if (cells[i] > 0 && cells[i] * MINUTE >= since) {
                cells[i] = minute(date);
            }
        }
    }

    /** Serializes the recorded uses. */
    public void write(DataOutput out) throws IOException {
        out.writeLong(anyUsedUntil);
        out.writeInt((int) Arrays.stream(cells).filter(cell -> cell > 0).count());
        for (int i = 0; i < cells.length; i++) {
            if (cells[i] > 0) {
                out.writeInt(i);
                out.writeInt(cells[i]);
            }
        }
    }

    /**
     * Restores the recorded uses.
     *
     * @param date the current time, in case the clock was set back since
     */
    public void read(DataInput in, long date) throws IOException {
        anyUsedUntil = in.readLong();
        int count = in.readInt();
        cells = new int[count == 0 ? 0 : 1 << BITS];
        for (int left = count; left > 0; left--) {
            int cell = in.readInt();
            if (cell < 0 || cell >= cells.length) {
                throw new IOException("there is no cell " + cell);
            }
            cells[cell] = in.readInt();
        }
        // A stored time is rounded up by at most two minutes. A use further in the future shows that the clock was set
        // back.
        moveUses(date + 2 * MINUTE, date);
    }
}
