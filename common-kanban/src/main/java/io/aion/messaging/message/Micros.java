package io.aion.messaging.message;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Converts to and from epoch microseconds, the time unit in AION's headers. */
public final class Micros {

    private static final long MICROS_PER_SECOND = 1_000_000;

    private Micros() {}

    /** Returns the current time. */
    public static long now(Clock clock) {
        return of(clock.instant());
    }

    /** Converts an instant, truncating it to microseconds. */
    public static long of(Instant instant) {
        return instant.getEpochSecond() * MICROS_PER_SECOND + instant.getNano() / 1_000;
    }

    /** Converts epoch microseconds to an instant. */
    public static Instant toInstant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
