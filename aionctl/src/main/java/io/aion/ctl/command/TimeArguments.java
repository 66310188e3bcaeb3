package io.aion.ctl.command;

import io.aion.ctl.CommandFailedException;
import io.aion.text.TimeSpans;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;

/** Parses points in time on the command line. */
public final class TimeArguments {

    private TimeArguments() {}

    /**
     * Parses an age such as {@code 15m}, or an ISO 8601 time with an offset.
     *
     * @throws CommandFailedException if the text is neither
     */
    public static Instant parse(String option, String text, Instant now) {
        // A text without a validation problem is a time span, which is read as an age.
        if (TimeSpans.FORMAT.problem(text).isEmpty()) {
            return now.minus(TimeSpans.parse(text));
        }
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException e) {
            throw CommandFailedException.usage(
                    option + " must be an age (90s, 15m, 2h, 7d) or a time (2026-01-31T10:20:30Z), not '" + text + "'");
        }
    }
}
