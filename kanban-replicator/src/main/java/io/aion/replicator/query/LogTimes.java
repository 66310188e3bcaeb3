package io.aion.replicator.query;

import io.aion.messaging.message.Micros;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats the log's times, which are in epoch microseconds. */
final class LogTimes {

    private static final double MICROS_PER_MILLI = 1_000;
    private static final DateTimeFormatter ISO_FORMAT = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private LogTimes() {}

    /** Formats a time as ISO 8601 in UTC with microseconds, or returns {@code null} for 0. */
    static @Nullable String format(long micros) {
        return micros == 0 ? null : ISO_FORMAT.format(Micros.toInstant(micros));
    }

    /**
     * Returns the milliseconds between two times, or {@code null} if either is 0 (unknown). Clock skew can make the
     * result negative.
     */
    static @Nullable Double millisBetween(long fromMicros, long toMicros) {
        return fromMicros == 0 || toMicros == 0 ? null : (toMicros - fromMicros) / MICROS_PER_MILLI;
    }
}
