package io.aion.spring;

import io.aion.text.TimeSpans;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Parses a time in a query parameter: either a timestamp, or a duration before now. */
public final class TimeParameter {

    /** Describes the accepted formats, for error messages. */
    public static final String FORMATS = "a time such as 2026-01-31T10:20:30Z (write the + of a UTC offset as %2B),"
            + " or a duration before now such as 90s, 15m, 2h or 7d";

    private TimeParameter() {}

    /** Parses a value, or returns empty if it is invalid. */
    public static Optional<Instant> parse(String value, Instant now) {
        if (TimeSpans.FORMAT.problem(value).isEmpty()) {
            return Optional.of(now.minus(TimeSpans.parse(value)));
        }
        try {
            return Optional.of(OffsetDateTime.parse(value).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Parses a value, and rejects the request if it is invalid. */
    public static Instant parseOrReject(String parameterName, String value, Instant now) {
        return parse(value, now)
                .orElseThrow(() ->
                        ProblemException.badRequest(parameterName + " must be " + FORMATS + "; not \"" + value + "\""));
    }
}
