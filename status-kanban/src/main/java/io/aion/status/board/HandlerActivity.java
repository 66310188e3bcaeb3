package io.aion.status.board;

import java.util.Arrays;

/**
 * Tracks how long an instance has been idle while kanban wait for it, and after how long it counts as stuck. Times are
 * in microseconds.
 */
final class HandlerActivity {

    /** The minimum idle limit. Few microservices need longer for one kanban, and slower ones can report progress. */
    private static final long MIN_IDLE_LIMIT_MICROS = 60_000_000;
    /** An instance may take this many times as long as its slowest recent kanban took. */
    private static final int IDLE_LIMIT_FACTOR = 3;

    private static final int MAX_DURATIONS = 32;

    /** A ring buffer of the most recent handler durations. */
    private final long[] durations = new long[MAX_DURATIONS];

    private int nextIndex;
    /** Whether the instance reports its handler durations. If not, they are estimated from the queue counts. */
    private boolean reportsDurations;

    private boolean wasActiveSinceLastCount;
    private long lastWaiting;
    private long lastDequeued;
    private long idleSince;
    private long idleMicros;

    /** Records that the instance has handled a kanban or reported progress. */
    void markActive() {
        wasActiveSinceLastCount = true;
    }

    /** Records how long the handler took for a kanban. */
    void recordWork(long micros) {
        reportsDurations = true;
        addDuration(micros);
    }

    /**
     * Records a new count of the instance's queue.
     *
     * @param newDequeued the number of kanban that have left the queue so far. For a program that writes no log
     *     entries, this is the only sign of activity
     */
    void recordCount(long newWaiting, long newDequeued, long now) {
        boolean hasAcknowledged = newDequeued != lastDequeued || newWaiting < lastWaiting;
        if (hasAcknowledged && lastWaiting > 0 && !reportsDurations) {
            addDuration(now - idleSince);
        }
        if (wasActiveSinceLastCount || hasAcknowledged || lastWaiting == 0) {
            idleSince = now;
        }
        wasActiveSinceLastCount = false;
        lastWaiting = newWaiting;
        lastDequeued = newDequeued;
        idleMicros = now - idleSince;
    }

    /**
     * Makes the idle time restart at the next count. Called after a gap in the counts, because no kanban can be handled
     * while RabbitMQ is down.
     */
    void resetIdleTime() {
        lastWaiting = 0;
    }

    /** Returns how long kanban had been waiting without any activity at the last count. */
    long idleMicros() {
        return idleMicros;
    }

    /** Returns the idle time after which the instance counts as stuck. */
    long idleLimitMicros() {
        return Math.max(
                MIN_IDLE_LIMIT_MICROS,
                IDLE_LIMIT_FACTOR * Arrays.stream(durations).max().orElse(0));
    }

    private void addDuration(long micros) {
        durations[nextIndex] = micros;
        nextIndex = (nextIndex + 1) % MAX_DURATIONS;
    }
}
