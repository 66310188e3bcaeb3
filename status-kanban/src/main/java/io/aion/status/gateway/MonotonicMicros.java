package io.aion.status.gateway;

import io.aion.kanban.Trail;
import io.aion.messaging.message.Micros;
import java.time.Clock;

/**
 * A monotonic microsecond clock for the gateway's timeouts. A device without a clock battery sets its wall clock while
 * it runs. That jump must not make a timeout expire late or early.
 */
final class MonotonicMicros {

    private final Clock wallClock;
    private final long originMicros;
    private final long originNanos = System.nanoTime();

    MonotonicMicros(Clock wallClock) {
        this.wallClock = wallClock;
        originMicros = Micros.now(wallClock);
    }

    /** Returns the current monotonic time, which is comparable only with other values from this object. */
    long now() {
        return originMicros + (System.nanoTime() - originNanos) / 1_000;
    }

    /** Converts a monotonic time to epoch microseconds, using the current setting of the wall clock. */
    long toWallTime(long monotonicMicros) {
        return monotonicMicros + wallClockOffset();
    }

    /**
     * Converts the handler's start time ({@link Trail#entered}) and end time ({@link Trail#left}) to wall-clock time. A
     * trail holds a kanban's IDs and timestamps. Returns the trail unchanged if its start time is 0, which means
     * absent.
     */
    Trail withWallTimes(Trail trail) {
        if (trail.entered() == 0) {
            return trail;
        }
        long offset = wallClockOffset();
        return new Trail(
                trail.id(),
                trail.flow(),
                trail.parents(),
                trail.service(),
                trail.number(),
                trail.sent(),
                trail.entered() + offset,
                trail.left() + offset,
                trail.traceparent());
    }

    private long wallClockOffset() {
        return Micros.now(wallClock) - now();
    }
}
