package io.aion.send.outgoing;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Throttles the backlog of one queue. When a device reconnects, a million old kanban (messages) may be waiting. They
 * are sent slowly to leave processor time for local kanban, but always faster than they were produced, so that the
 * queue drains.
 *
 * <p>A <em>schedule</em> assigns a due time to each kanban of the backlog, counted from the first one. Not thread-safe.
 */
final class BacklogPacer {

    /** A kanban counts as backlog from this age on. */
    private static final long BACKLOG_AGE_MICROS = TimeUnit.SECONDS.toMicros(10);
    /**
     * The normal interval between backlog kanban, which gives 500 a second. The backlog is sent faster if
     * {@link #MIN_SPEEDUP} requires that. In {@code benchmarks/away}, 1,000 a second made a local delivery take 1.4
     * times as long.
     */
    private static final long NANOS_PER_KANBAN = Duration.ofMillis(2).toNanos();
    /** The minimum ratio of sending rate to production rate. */
    private static final int MIN_SPEEDUP = 3;
    /** The backlog is sent in bursts this far apart, so that local kanban are undisturbed most of the time. */
    private static final long BURST_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

    /** The start of the current schedule, on the monotonic clock. */
    private long startNanos;
    /** The time at which a microservice sent the first kanban of the current schedule, in epoch microseconds. */
    private long firstSentMicros;
    /**
     * The number of kanban in the current schedule. A count of 0 makes the next backlog kanban start a new schedule.
     */
    private long pacedCount;

    /**
     * Returns how long the next kanban must wait, in nanoseconds.
     *
     * @param sentMicros when its microservice sent it, in epoch microseconds
     * @param nowMicros the wall clock, in epoch microseconds
     * @param nowNanos the monotonic clock, in nanoseconds
     */
    long nextDelayNanos(long sentMicros, long nowMicros, long nowNanos) {
        if (nowMicros - sentMicros < BACKLOG_AGE_MICROS) {
            pacedCount = 0;
            return 0;
        }
        if (pacedCount == 0) {
            startNanos = nowNanos;
            firstSentMicros = sentMicros;
        }
        pacedCount++;
        // The kanban is due at the earlier of two times: by the fixed rate, or by its original timing sped up
        // MIN_SPEEDUP times.
        long spedUpOffsetNanos = TimeUnit.MICROSECONDS.toNanos(Math.max(0, sentMicros - firstSentMicros)) / MIN_SPEEDUP;
        long dueInNanos = startNanos + Math.min(pacedCount * NANOS_PER_KANBAN, spedUpOffsetNanos) - nowNanos;
        if (dueInNanos < -BURST_INTERVAL_NANOS) {
            // The other device was slow. Restart the schedule instead of catching up.
            pacedCount = 0;
        }
        // Skip short waits, so that the kanban are sent in bursts.
        return dueInNanos > BURST_INTERVAL_NANOS ? dueInNanos : 0;
    }
}
