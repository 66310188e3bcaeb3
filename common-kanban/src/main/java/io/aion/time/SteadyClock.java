package io.aion.time;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * A monotonic clock for pauses, deadlines and ages. It ignores changes of the wall clock, which can be years on a
 * device without a clock battery. Compare its instants only with each other, and convert them with {@link #dates}.
 */
public final class SteadyClock {

    private final Clock wall;
    private final LongSupplier nanos;
    private final Instant origin;
    private final long originNanos;

    /** Starts at the time of this wall clock. */
    public SteadyClock(Clock wall) {
        this(wall, System::nanoTime);
    }

    /** Creates a clock with another source of nanoseconds, for tests. */
    public SteadyClock(Clock wall, LongSupplier nanos) {
        this.wall = wall;
        this.nanos = nanos;
        this.origin = wall.instant();
        this.originNanos = nanos.getAsLong();
    }

    /** Returns the current monotonic instant. */
    public Instant now() {
        return origin.plusNanos(nanos.getAsLong() - originNanos);
    }

    /** Converts a wall-clock time to a monotonic instant. A time in the future becomes the current instant. */
    public Instant moment(Instant date) {
        Duration ago = Duration.between(date, wall.instant());
        return ago.isNegative() ? now() : now().minus(ago);
    }

    /** Returns a function that converts monotonic instants to wall-clock times, using the current clock setting. */
    public UnaryOperator<Instant> dates() {
        // Round the offset to 100 ms, so that repeated conversions give the same result.
        long shift = Math.round(Duration.between(now(), wall.instant()).toMillis() / 100.0) * 100;
        return moment -> moment.plusMillis(shift);
    }
}
