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
    private static final int CELL_INDEX_BITS = 19;

    private static final long[] HASH_MULTIPLIERS = {
        0x9e3779b97f4a7c15L, 0xc2b2ae3d27d4eb4fL, 0x165667b19e3779f9L, 0xd6e8feb86659fd93L
    };

    private static final long MINUTE_MILLIS = Duration.ofMinutes(1).toMillis();
    /** The uptime after which a device without a clock battery is assumed to have synchronized its clock. */
    static final long CLOCK_SYNC_UPTIME_MILLIS = 15 * MINUTE_MILLIS;
    /**
     * How long after a file's write its uses need not be recorded. It is a minute shorter than the grace period of the
     * rules, to allow for clock changes that are too small to detect.
     */
    private static final long GRACE_MILLIS = SweepRule.USE_GRACE_MILLIS - MINUTE_MILLIS;

    /** Each cell holds minutes since 1970, or 0 if it is unused. */
    private int[] cells = {};
    /** Every file counts as used until this time, because the files of some kanban are unknown. */
    private long allUsedUntil;

    /**
     * Records the end of a path's use.
     *
     * @param pathHash see {@link PathHash}; {@link WaitingKanbanIndex#ANY_PATH} if the path is unknown
     */
    public void recordUse(long pathHash, long time) {
        if (pathHash == WaitingKanbanIndex.ANY_PATH) {
            recordUseOfAll(time);
            return;
        }
        if (cells.length == 0) {
            cells = new int[1 << CELL_INDEX_BITS];
        }
        for (long multiplier : HASH_MULTIPLIERS) {
            int index = cellIndex(pathHash, multiplier);
            cells[index] = Math.max(cells[index], toCellValue(time));
        }
    }

    /** Records that every file may have been needed until the given time. */
    public void recordUseOfAll(long time) {
        allUsedUntil = Math.max(allUsedUntil, time);
    }

    /** Converts a time to a cell's value. Rounds up to a minute, and adds one more for undetected clock changes. */
    private static int toCellValue(long time) {
        return (int) (time / MINUTE_MILLIS) + 2;
    }

    private static int cellIndex(long pathHash, long multiplier) {
        // Multiplicative hashing: the top bits of the product are the index.
        return (int) (pathHash * multiplier >>> Long.SIZE - CELL_INDEX_BITS);
    }

    /** Returns the latest time at which a kanban may have needed a path, see {@link FilesInUse#lastUse}. */
    public long lastUse(long pathHash) {
        int earliestMinute = cells.length == 0 ? 0 : Integer.MAX_VALUE;
        for (int i = 0; i < HASH_MULTIPLIERS.length && earliestMinute > 0; i++) {
            earliestMinute = Math.min(earliestMinute, cells[cellIndex(pathHash, HASH_MULTIPLIERS[i])]);
        }
        return Math.max(allUsedUntil, earliestMinute * MINUTE_MILLIS);
    }

    /**
     * Returns how many milliseconds of a file's grace period remain. A use that ends within them need not be reported
     * to {@link #recordUse}.
     *
     * @param writtenAt when the file was written; 0 if unknown
     * @param uptimeMillis the system's uptime. Shortly after boot there is no grace period, because file timestamps may be
     *     wrong
     */
    public static long remainingGraceMillis(long writtenAt, long now, long uptimeMillis) {
        return uptimeMillis < CLOCK_SYNC_UPTIME_MILLIS
                ? 0
                : Math.clamp(writtenAt - now + GRACE_MILLIS, 0, GRACE_MILLIS);
    }

    /**
     * Handles a change of the wall clock. Uses that were recorded with a wrong time are moved to the present. If the
     * change happens shortly after boot, only the uses since boot have a wrong time.
     *
     * @param changeMillis the size of the change; negative if the clock was set back
     * @param uptimeMillis the system's uptime
     * @param now the time after the change
     */
    public void onClockChange(long changeMillis, long uptimeMillis, long now) {
        if (changeMillis > 0 && uptimeMillis >= CLOCK_SYNC_UPTIME_MILLIS) {
            // The jump makes every file look older, including those with unrecorded uses that are still going on. Treat
            // all files as used until the grace period ends.
            allUsedUntil = now + SweepRule.USE_GRACE_MILLIS;
        } else {
            // After a forward change, move the uses since boot; the boot time is computed by the old clock. After a
            // backward change, move the uses that now lie in the future.
            moveUses(changeMillis > 0 ? now - changeMillis - uptimeMillis : now, now);
        }
    }

    /** Moves all uses at or after {@code since} to {@code now}. */
    private void moveUses(long since, long now) {
        allUsedUntil = allUsedUntil >= since ? now + SweepRule.USE_GRACE_MILLIS : allUsedUntil;
        for (int i = 0; i < cells.length; i++) {
            if (cells[i] > 0 && cells[i] * MINUTE_MILLIS >= since) {
                cells[i] = toCellValue(now);
            }
        }
    }

    /** Serializes the recorded uses. */
    public void write(DataOutput out) throws IOException {
        out.writeLong(allUsedUntil);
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
     * @param now the current time, in case the clock was set back since
     */
    public void read(DataInput in, long now) throws IOException {
        allUsedUntil = in.readLong();
        int count = in.readInt();
        cells = new int[count == 0 ? 0 : 1 << CELL_INDEX_BITS];
        for (int remaining = count; remaining > 0; remaining--) {
            int index = in.readInt();
            if (index < 0 || index >= cells.length) {
                throw new IOException("there is no cell " + index);
            }
            cells[index] = in.readInt();
        }
        // A stored time is rounded up by at most two minutes. A use further in the future shows that the clock was set
        // back.
        moveUses(now + 2 * MINUTE_MILLIS, now);
    }
}
