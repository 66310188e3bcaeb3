package io.aion.ctl.output;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** Formats times and durations for display. */
public final class TimeText {

    private TimeText() {}

    /** Formats the age of an ISO 8601 time, such as {@code 12s} or {@code 3h}. Returns invalid input unchanged. */
    public static String age(String isoTime, Instant now) {
        if (isoTime.isEmpty()) {
            return "";
        }
        try {
            return duration(Duration.between(Instant.parse(isoTime), now));
        } catch (DateTimeException e) {
            return isoTime;
        }
    }

    /** Extracts {@code HH:mm:ss.SSS} from an ISO 8601 time, without zone conversion. Returns other input unchanged. */
    public static String timeOfDay(String isoTime) {
        int separatorIndex = isoTime.indexOf('T');
        // The "T" and the 12 characters of HH:mm:ss.SSS add up to 13.
        return separatorIndex >= 0 && isoTime.length() >= separatorIndex + 13
                ? isoTime.substring(separatorIndex + 1, separatorIndex + 13)
                : isoTime;
    }

    /** Returns the milliseconds between two ISO 8601 times, or {@code NaN} if either is missing or invalid. */
    public static double millisBetween(String from, String to) {
        try {
            return from.isEmpty() || to.isEmpty()
                    ? Double.NaN
                    : Duration.between(Instant.parse(from), Instant.parse(to)).toNanos() / 1e6;
        } catch (DateTimeException e) {
            return Double.NaN;
        }
    }

    /**
     * Formats a duration in the largest unit in which it is at least 2, rounded down. For example: {@code 119s},
     * {@code 2m}, {@code 47h}, {@code 2d}.
     */
    public static String duration(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        if (seconds < 120) {
            return seconds + "s";
        }
        // 7,200 s are two hours, and 172,800 s are two days.
        return seconds < 7_200
                ? seconds / 60 + "m"
                : seconds < 172_800 ? seconds / 3_600 + "h" : seconds / 86_400 + "d";
    }

    /** Formats milliseconds with up to two decimals, or as {@code -} for {@code NaN}. */
    public static String millis(double millis) {
        if (Double.isNaN(millis)) {
            return "-";
        }
        return String.format(Locale.ROOT, millis < 10 ? "%.2f" : millis < 100 ? "%.1f" : "%.0f", millis);
    }
}
