package io.aion.ctl.command;

import io.aion.text.TimeSpans;
import java.time.Duration;
import picocli.CommandLine.TypeConversionException;

/** Parses durations such as {@code 500ms}, {@code 20s}, {@code 5m} and {@code 2h}. A plain number means seconds. */
public final class Durations {

    private Durations() {}

    public static Duration parse(String text) {
        return TimeSpans.tryParse(text, "s")
                .orElseThrow(() -> new TypeConversionException(
                        "'" + text + "' is not a valid duration. Use a value such as 500ms, 20s, 5m or 2h"));
    }
}
