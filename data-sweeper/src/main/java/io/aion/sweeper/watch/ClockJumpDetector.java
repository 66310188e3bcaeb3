package io.aion.sweeper.watch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** Detects changes of the system clock. All times are in milliseconds. Not thread-safe. */
final class ClockJumpDetector {

    /** The smallest change that is reported. No deletion rule is more precise than a minute. */
    private static final long MIN_JUMP_MILLIS = 60_000;
    /** Small changes add up only within this period, so that nightly corrections do not accumulate into a jump. */
    private static final long DRIFT_WINDOW_MILLIS = 3_600_000;

    private static final Path UPTIME_FILE = Path.of("/proc/uptime");

    private final LongSupplier wallClock;
    private final LongSupplier monotonicClock;
    private final LongSupplier uptimeClock;
    /** The expected difference between the wall clock and the monotonic clock. */
    private long wallClockOffset;

    private long windowStart;
    /** The uptime minus the monotonic time. It grows while the system is suspended. */
    private long suspendedMillis;

    /**
     * Starts watching.
     *
     * @param wallClock the wall clock
     * @param monotonicClock a monotonic clock that stops while the system is suspended
     * @param uptimeClock the system's uptime, including suspension
     */
    ClockJumpDetector(LongSupplier wallClock, LongSupplier monotonicClock, LongSupplier uptimeClock) {
        this.wallClock = wallClock;
        this.monotonicClock = monotonicClock;
        this.uptimeClock = uptimeClock;
        windowStart = monotonicClock.getAsLong();
        wallClockOffset = wallClock.getAsLong() - windowStart;
        suspendedMillis = uptimeClock.getAsLong() - monotonicClock.getAsLong();
    }

    /**
     * Returns how far the wall clock has jumped since the last reported jump: positive for forward, negative for back,
     * or 0. The call is cheap.
     */
    long pollJump() {
        long offsetChange = wallClock.getAsLong() - monotonicClock.getAsLong() - wallClockOffset;
        if (Math.abs(offsetChange) < MIN_JUMP_MILLIS) {
            if (monotonicClock.getAsLong() - windowStart > DRIFT_WINDOW_MILLIS) {
                windowStart = monotonicClock.getAsLong();
                wallClockOffset += offsetChange;
            }
            return 0;
        }
        // While the system is suspended, the wall clock also advances relative to the monotonic clock. That is not a
        // jump, so subtract the suspended time.
        long newlySuspended = uptimeClock.getAsLong() - monotonicClock.getAsLong() - suspendedMillis;
        wallClockOffset += offsetChange;
        suspendedMillis += newlySuspended;
        return Math.abs(offsetChange - newlySuspended) < MIN_JUMP_MILLIS ? 0 : offsetChange - newlySuspended;
    }

    /** Returns the system's uptime. */
    long uptimeMillis() {
        return monotonicClock.getAsLong() + suspendedMillis;
    }

    /** Reads the uptime from Linux. Falls back to the JVM's monotonic time on other systems. */
    static long readUptime() {
        try {
            String text = Files.readString(UPTIME_FILE);
            return (long) (Double.parseDouble(text.substring(0, text.indexOf(' '))) * 1_000);
        } catch (IOException | RuntimeException e) {
            return QueuedKanbanState.monotonicMillis();
        }
    }
}
