package io.aion.status.cycle;

import java.util.function.LongFunction;

/**
 * Counts the on-time and missed cycles of a source, a microservice that must send a kanban in every period (cycle) of
 * its own timer. All times are in microseconds.
 *
 * <p>The kanban log does not record when a kanban was due, so the first kanban sets the cycle boundaries. A kanban that
 * is sent before the next cycle begins is early, and that cycle then begins at its send time. A gap of more than one
 * cycle plus {@link #STANDSTILL} counts as a standstill.
 */
final class SourceCycles implements CycleCounter {

    /** The time within which a kanban appears in the log, even on a busy device. */
    private static final long LOG_LAG = 5_000_000;
    /** The time that a program gets to start and send its first kanban. */
    private static final long STARTUP_GRACE = 30_000_000;
    /** The missed cycles of a long gap are added to the histogram in at most this many groups. */
    private static final int MAX_GROUPS = 32;

    private final long cycle;
    private final long since;
    private final LongFunction<CycleTally> tallies;
    /** When the next cycle that needs a kanban begins; 0 until the cycle boundaries are set. */
    private long due;
    /** When the first cycle after the last kanban began. */
    private long gapStart;
    /**
     * The sum of the intervals that ended with an early kanban and have not been counted yet. Whenever the sum reaches
     * a full cycle, one on-time cycle is counted. For example, a source that sends ten times per cycle gets one on-time
     * cycle, not ten. The sum starts at half a cycle, so that the count is rounded to the nearest number.
     */
    private long covered;

    /**
     * Creates a counter.
     *
     * @param tallies returns the counts of the second that contains a given time
     */
    SourceCycles(long cycle, long since, LongFunction<CycleTally> tallies) {
        this.cycle = cycle;
        this.since = since;
        this.tallies = tallies;
        this.covered = cycle / 2;
    }

    void sent(long at) {
        if (due == 0) {
            due = at;
            gapStart = at;
        }
        // Ignore a kanban from before the last counted cycle.
        if (at <= due - cycle) {
            return;
        }
        if (at < due) {
            covered += at + cycle - due;
            if (covered >= cycle) {
                covered -= cycle;
                tallies.apply(at).onTime(0, at);
            }
            due = at;
        } else {
            boolean stalled = at - gapStart > cycle + STANDSTILL;
            countMissed(at, stalled ? DelayCause.STANDSTILL : DelayCause.PROGRAM);
            // After a standstill the program may have restarted, so this kanban sets new cycle boundaries.
            due = stalled ? at : due;
            tallies.apply(at).onTime(at - due, at);
        }
        due += cycle;
        gapStart = due;
    }

    @Override
    public void countMissing(long readUntil) {
        long until = readUntil - LOG_LAG;
        if (due == 0 && until > since + STARTUP_GRACE) {
            due = until;
            gapStart = until;
        }
        if (due != 0 && until - gapStart > cycle + STANDSTILL) {
            countMissed(until, DelayCause.STANDSTILL);
        }
    }

    /** Counts the cycles that ended before this time as missed. */
    private void countMissed(long at, DelayCause cause) {
        long missed = Math.max(0, (at - due - 1) / cycle);
        if (missed == 0) {
            return;
        }
        CycleTally tally = tallies.apply(at);
        tally.lostMicros += missed * cycle;
        long group = Math.ceilDiv(missed, MAX_GROUPS);
        for (long done = 0; done < missed; done += group) {
            tally.late(cause, at - gapStart - done * cycle, Math.min(group, missed - done), at);
        }
        due += missed * cycle;
    }
}
