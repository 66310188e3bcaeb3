package io.aion.ctl.command;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.services.TimeSpans;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;

/** A time on the command line: a date, or how long ago. */
public final class Moments {

    private Moments() {}

    /** @throws Failure if it is neither */
    public static Instant parse(String option, String text, Instant now) {
        if (TimeSpans.RULE.wrong(text).isEmpty()) {
            return now.minus(TimeSpans.read(text));
        }
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException e) {
            throw new Failure(
                    ExitCode.USAGE,
                    option + " must be an age (90s, 15m, 2h, 7d) or a time (2026-01-31T10:20:30Z), not '" + text + "'");
        }
    }
}
