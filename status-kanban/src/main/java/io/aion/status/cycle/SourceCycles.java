package io.aion.status.cycle;

import java.util.function.LongFunction;

/**
 * Counts the on-time and missed cycles of a source, a microservice that must send a kanban in every period (cycle) of
 * its own timer. All times are in microseconds.
 *
 * <p>The kanban log does not record when a kanban was due, so the first kanban sets the cycle boundaries. A kanban that
 * is sent before the next cycle begins is early, and that cycle then begins at its send time. A gap of more than one
 * cycle plus {@link #STANDSTILL_MICROS} counts as a standstill.
 */
final class SourceCycles implements CycleCounter {

    /** The time within which a kanban appears in the log, even on a busy device. */
    private static final long MAX_LOG_LAG_MICROS = 5_000_000;
    /** The time that a program gets to start and send its first kanban. */
    private static final long STARTUP_GRACE_MICROS = 30_000_000;
    /**
     * The missed cycles of a long gap are recorded in at most this many groups. All cycles of a group get the same
     * delay in the statistics.
     */
    private static final int MAX_GROUPS = 32;

    private final long cycleMicros;
    private final long measuringSince;
    private final LongFunction<CycleTally> tallyAt;
    /** When the next cycle that needs a kanban begins; 0 until the cycle boundaries are set. */
    private long nextCycleStart;
    /** When the first cycle after the last kanban began. */
    private long gapStart;
    /**
     * The sum of the intervals that ended with an early kanban and have not been counted yet. Whenever the sum reaches
     * a full cycle, one on-time cycle is counted. For example, a source that sends ten times per cycle gets one on-time
     * cycle, not ten. The sum starts at half a cycle, so that the count is rounded to the nearest number.
     */
    private long uncountedMicros;

    /**
     * Creates a counter.
     *
     * @param tallyAt returns the counts of the second that contains a given time
     */
    SourceCycles(long cycleMicros, long measuringSince, LongFunction<CycleTally> tallyAt) {
        this.cycleMicros = cycleMicros;
        this.measuringSince = measuringSince;
        this.tallyAt = tallyAt;
        this.uncountedMicros = cycleMicros / 2;
    }

    void recordSent(long sentAt) {
        if (nextCycleStart == 0) {
            nextCycleStart = sentAt;
            gapStart = sentAt;
        }
        // Ignore a kanban from before the last counted cycle.
        if (sentAt <= nextCycleStart - cycleMicros) {
            return;
        }
        if (sentAt < nextCycleStart) {
            uncountedMicros += sentAt + cycleMicros - nextCycleStart;
            if (uncountedMicros >= cycleMicros) {
                uncountedMicros -= cycleMicros;
                tallyAt.apply(sentAt).recordOnTime(0, sentAt);
            }
            nextCycleStart = sentAt;
        } else {
            boolean isStandstill = sentAt - gapStart > cycleMicros + STANDSTILL_MICROS;
            countMissed(sentAt, isStandstill ? DelayCause.STANDSTILL : DelayCause.PROGRAM);
            // After a standstill the program may have restarted, so this kanban sets new cycle boundaries.
            nextCycleStart = isStandstill ? sentAt : nextCycleStart;
            tallyAt.apply(sentAt).recordOnTime(sentAt - nextCycleStart, sentAt);
        }
        nextCycleStart += cycleMicros;
        gapStart = nextCycleStart;
    }

    @Override
    public void countMissing(long readUntil) {
        long until = readUntil - MAX_LOG_LAG_MICROS;
        if (nextCycleStart == 0 && until > measuringSince + STARTUP_GRACE_MICROS) {
            nextCycleStart = until;
            gapStart = until;
        }
        if (nextCycleStart != 0 && until - gapStart > cycleMicros + STANDSTILL_MICROS) {
            countMissed(until, DelayCause.STANDSTILL);
        }
    }

    /** Counts the cycles that ended before this time as missed. */
    private void countMissed(long until, DelayCause cause) {
        long missedCycles = Math.max(0, (until - nextCycleStart - 1) / cycleMicros);
        if (missedCycles == 0) {
            return;
        }
        CycleTally tally = tallyAt.apply(until);
        tally.lostMicros += missedCycles * cycleMicros;
        long groupSize = Math.ceilDiv(missedCycles, MAX_GROUPS);
        for (long counted = 0; counted < missedCycles; counted += groupSize) {
            tally.recordLate(
                    cause,
                    until - gapStart - counted * cycleMicros,
                    Math.min(groupSize, missedCycles - counted),
                    until);
        }
        nextCycleStart += missedCycles * cycleMicros;
    }
}
