package io.aion.status.board;

import java.util.Arrays;

/**
 * Tracks how long an instance has been idle while kanban wait for it, and after how long it counts as stuck. Times are
 * in microseconds.
 */
final class HandlerActivity {

    /** The minimum idle limit. Few microservices need longer for one kanban, and slower ones can report progress. */
    private static final long MIN_LIMIT = 60_000_000;
    /** An instance may take this many times as long as its slowest recent kanban took. */
    private static final int LIMIT_FACTOR = 3;

    private static final int SAMPLES = 32;

    /** A ring buffer of the most recent handler durations. */
    private final long[] durations = new long[SAMPLES];
    private int next;
    /** Whether the instance reports its handler durations. If not, they are estimated from the queue counts. */
    private boolean reportsTimes;
    private boolean active;
    private long waiting;
    private long dequeued;
    private long idleSince;
    private long idle;

    /** Records that the instance has handled a kanban or reported progress. */
    void markActive() {
        active = true;
    }

    /** Records how long the handler took for a kanban. */
    void recordWork(long micros) {
        reportsTimes = true;
        remember(micros);
    }

    /**
     * Records a new count of the instance's queue.
     *
     * @param newDequeued the number of kanban that have left the queue so far. For a program that writes no log
     *     entries, this is the only sign of activity
     */
    void recordCount(long newWaiting, long newDequeued, long now) {
        boolean acknowledged = newDequeued != dequeued || newWaiting < waiting;
        if (acknowledged && waiting > 0 && !reportsTimes) {
            remember(now - idleSince);
        }
        if (active || acknowledged || waiting == 0) {
            idleSince = now;
        }
        active = false;
        waiting = newWaiting;
        dequeued = newDequeued;
        idle = now - idleSince;
    }

    /**
     * Makes the idle time restart at the next count. Called after a gap in the counts, because no kanban can be handled
     * while RabbitMQ is down.
     */
    void interrupted() {
        waiting = 0;
    }

    /** Returns how long kanban had been waiting without any activity at the last count. */
    long idle() {
        return idle;
    }

    /** Returns the idle time after which the instance counts as stuck. */
    long limit() {
        return Math.max(MIN_LIMIT, LIMIT_FACTOR * Arrays.stream(durations).max().orElse(0));
    }

    private void remember(long micros) {
        durations[next] = micros;
        next = (next + 1) % SAMPLES;
    }
}
