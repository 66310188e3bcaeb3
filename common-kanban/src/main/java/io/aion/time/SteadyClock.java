package io.aion.time;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * A monotonic clock for pauses, deadlines and ages. It ignores changes of the wall clock, which can be years on a
 * device without a clock battery. Compare its instants only with each other, and convert them with {@link #wallTimeConverter}.
 */
public final class SteadyClock {

    private final Clock wallClock;
    private final LongSupplier nanoClock;
    private final Instant origin;
    private final long originNanos;

    /** Starts at the time of this wall clock. */
    public SteadyClock(Clock wallClock) {
        this(wallClock, System::nanoTime);
    }

    /** Creates a clock with another source of nanoseconds, for tests. */
    public SteadyClock(Clock wallClock, LongSupplier nanoClock) {
        this.wallClock = wallClock;
        this.nanoClock = nanoClock;
        this.origin = wallClock.instant();
        this.originNanos = nanoClock.getAsLong();
    }

    /** Returns the current monotonic instant. */
    public Instant now() {
        return origin.plusNanos(nanoClock.getAsLong() - originNanos);
    }

    /** Converts a wall-clock time to a monotonic instant. A time in the future becomes the current instant. */
    public Instant toMonotonic(Instant wallTime) {
        Duration age = Duration.between(wallTime, wallClock.instant());
        return age.isNegative() ? now() : now().minus(age);
    }

    /** Returns a function that converts monotonic instants to wall-clock times, using the current clock setting. */
    public UnaryOperator<Instant> wallTimeConverter() {
        // Round the offset to 100 ms, so that repeated conversions give the same result.
        long offsetMillis =
                Math.round(Duration.between(now(), wallClock.instant()).toMillis() / 100.0) * 100;
        return instant -> instant.plusMillis(offsetMillis);
    }
}
