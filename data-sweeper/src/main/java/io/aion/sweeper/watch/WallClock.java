package io.aion.sweeper.watch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** Detects changes of the system clock. All times are in milliseconds. Not thread-safe. */
final class WallClock {

    /** The smallest change that is reported. No rule is more precise than a minute. */
    private static final long MIN_JUMP = 60_000;
    /** Small changes add up only within this period, so that nightly corrections do not accumulate into a jump. */
    private static final long DRIFT_WINDOW = 3_600_000;

    private static final Path UPTIME = Path.of("/proc/uptime");

    private final LongSupplier wall;
    private final LongSupplier awake;
    private final LongSupplier up;
    /** The expected difference between the wall clock and the monotonic clock. */
    private long offset;
    private long windowStart;
    /** The uptime minus the monotonic time. It grows while the system is suspended. */
    private long suspended;

    /**
     * Starts watching.
     *
     * @param wall the wall clock
     * @param awake a monotonic clock that stops while the system is suspended
     * @param up the system's uptime, including suspension
     */
    WallClock(LongSupplier wall, LongSupplier awake, LongSupplier up) {
        this.wall = wall;
        this.awake = awake;
        this.up = up;
        windowStart = awake.getAsLong();
        offset = wall.getAsLong() - windowStart;
        suspended = up.getAsLong() - awake.getAsLong();
    }

    /**
     * Returns how far the wall clock has jumped since the last reported jump: positive for forward, negative for back,
     * or 0. The call is cheap.
     */
    long takeJump() {
        long moved = wall.getAsLong() - awake.getAsLong() - offset;
        if (Math.abs(moved) < MIN_JUMP) {
            if (awake.getAsLong() - windowStart > DRIFT_WINDOW) {
                windowStart = awake.getAsLong();
                offset += moved;
            }
            return 0;
        }
        // A suspension also moves the wall clock against the monotonic one, but is not a change of the clock.
        long slept = up.getAsLong() - awake.getAsLong() - suspended;
        offset += moved;
        suspended += slept;
        return Math.abs(moved - slept) < MIN_JUMP ? 0 : moved - slept;
    }

    /** Returns the system's uptime. */
    long uptimeMillis() {
        return awake.getAsLong() + suspended;
    }

    /** Reads the uptime from Linux. Falls back to the JVM's monotonic time on other systems. */
    static long uptime() {
        try {
            String text = Files.readString(UPTIME);
            return (long) (Double.parseDouble(text.substring(0, text.indexOf(' '))) * 1_000);
        } catch (IOException | RuntimeException e) {
            return QueuedKanbanState.now();
        }
    }
}
