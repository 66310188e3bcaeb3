package io.aion.avis.logs.forward;

import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the timestamps that Fluentd and logging libraries write into a record's fields. */
final class RecordTimestamps {

    /**
     * Matches ISO 8601 and common {@code strftime} variants: a space for the T, a decimal comma, an offset without a
     * colon. Groups 1 to 3 are the date, 4 is the time, and 5 and 6 are the offset's hours and minutes.
     */
    private static final Pattern DATE_TIME = Pattern.compile(
            "(\\d{4})[-/](\\d\\d)[-/](\\d\\d)[T ](\\d\\d:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?) ?(?:Z|UTC|GMT|([+-]\\d\\d):?(\\d\\d)?(?: [A-Z]+)?)",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern NUMBER = Pattern.compile("\\d{1,19}(\\.\\d{1,20})?([eE]\\+?\\d{1,2})?");

    /** The earliest accepted numeric timestamp: September 2001. A smaller number is more likely a duration. */
    private static final double MIN_EPOCH_SECONDS = 1e9;
    /** The upper limit for a numeric timestamp: the year 2286. */
    private static final double MAX_EPOCH_SECONDS = 1e10;

    private RecordTimestamps() {}

    /**
     * Parses a timestamp into epoch milliseconds. Returns empty for an invalid value. Also returns empty for a time
     * without a zone, because a container's zone often differs from the device's.
     */
    static OptionalLong parseMillis(String value) {
        Matcher matcher = DATE_TIME.matcher(value);
        if (matcher.matches()) {
            return fromDateTime(matcher);
        }
        return NUMBER.matcher(value).matches() ? fromNumber(Double.parseDouble(value)) : OptionalLong.empty();
    }

    private static OptionalLong fromDateTime(Matcher matcher) {
        String zone = matcher.group(5) == null
                ? "Z"
                : matcher.group(5) + ":" + (matcher.group(6) == null ? "00" : matcher.group(6));
        String iso = matcher.group(1) + "-" + matcher.group(2) + "-" + matcher.group(3) + "T"
                + matcher.group(4).replace(',', '.') + zone;
        try {
            return OptionalLong.of(OffsetDateTime.parse(iso).toInstant().toEpochMilli());
        } catch (DateTimeParseException e) {
            return OptionalLong.empty();
        }
    }

    /** Infers the unit (seconds, milliseconds, microseconds or nanoseconds) from the number's magnitude. */
    private static OptionalLong fromNumber(double number) {
        for (double unitsPerSecond = 1; unitsPerSecond <= 1e9; unitsPerSecond *= 1_000) {
            double seconds = number / unitsPerSecond;
            if (seconds >= MIN_EPOCH_SECONDS && seconds < MAX_EPOCH_SECONDS) {
                return OptionalLong.of(Math.round(seconds * 1_000));
            }
        }
        return OptionalLong.empty();
    }
}
