package io.aion.services;

import java.time.Duration;

/** Parses and formats the durations in AION's configuration files. */
public final class TimeSpans {

    /** The format of a duration. */
    public static final TextRule FORMAT = TextRule.of("[0-9]{1,6}[smhd]", 7, "a length of time", "90s, 30m, 12h or 7d")
            .withReason(text -> text.matches("[0-9]+") ? "has no unit" : "");

    private TimeSpans() {}

    /** Parses a duration that matches {@link #FORMAT}. */
    public static Duration parse(String text) {
        long amount = Long.parseLong(text.substring(0, text.length() - 1));
        return switch (text.charAt(text.length() - 1)) {
            case 's' -> Duration.ofSeconds(amount);
            case 'm' -> Duration.ofMinutes(amount);
            case 'h' -> Duration.ofHours(amount);
            default -> Duration.ofDays(amount);
        };
    }

    /** Formats a duration in the largest unit that divides it. */
    public static String format(Duration duration) {
        long seconds = duration.toSeconds();
        if (seconds % 86_400 == 0 && seconds > 0) {
            return seconds / 86_400 + "d";
        }
        return seconds % 3_600 == 0 && seconds > 0
                ? seconds / 3_600 + "h"
                : seconds % 60 == 0 && seconds > 0 ? seconds / 60 + "m" : seconds + "s";
    }
}
