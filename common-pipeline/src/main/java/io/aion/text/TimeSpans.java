package io.aion.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats every length of time in AION's files, lists, options and query parameters. A length is a number
 * and a unit in any case, such as {@code 500ms}, {@code 1.5s}, {@code 2,5 min} or {@code 7 days}.
 */
public final class TimeSpans {

    private static final Map<String, Long> MICROS_BY_UNIT = new HashMap<>();

    static {
        Map.of(
                        "us", 1L,
                        "ms msec msecs msecond mseconds ミリ秒", 1_000L,
                        "s sec secs second seconds sek sekunden 秒", 1_000_000L,
                        "m min mins minute minutes minuten 分", 60_000_000L,
                        "h hour hours", 3_600_000_000L,
                        "d day days", 86_400_000_000L)
                .forEach((units, micros) ->
                        Pattern.compile(" ").splitAsStream(units).forEach(unit -> MICROS_BY_UNIT.put(unit, micros)));
    }

    /** A comma before three digits may separate thousands, so it is not a decimal mark. */
    private static final String NUMBER = "[0-9]{1,9}(?:\\.[0-9]{1,9}|,[0-9]{1,2})?";

    /** The grammar as a regular expression. It spells out both cases, because JSON Schema has no flags. */
    public static final String REGEX = "(" + NUMBER + ") ?("
            + Pattern.compile("[a-z]")
                    .matcher(String.join("|", new TreeSet<>(MICROS_BY_UNIT.keySet())))
                    .replaceAll(letter -> "[$0" + letter.group().toUpperCase(Locale.ROOT) + "]")
            + ")";

    /** The rule for a value that needs a unit. It refuses {@code 6M}, which as a retention period may mean months. */
    public static final TextRule FORMAT = TextRule.of(
                    "(?!.*[0-9 ]M$)" + REGEX, 32, "a length of time", "90s, 30m, 12h or 7d")
            .withReason(text -> text.matches(NUMBER) ? "has no unit" : "");

    /** Like {@link #FORMAT}, but refuses 0. */
    public static final TextRule POSITIVE_FORMAT = TextRule.of(
                    "(?=.*[1-9])" + FORMAT.pattern(),
                    FORMAT.maxLength(),
                    "a length of time above 0",
                    "500us, 1ms or 2.5s")
            .withReason(FORMAT.reasonFinder());

    private static final Pattern PATTERN = Pattern.compile(REGEX);

    private TimeSpans() {}

    /**
     * Parses a length of time, rounded down to microseconds. Returns empty for any other text.
     *
     * @param defaultUnit the unit of a bare number, or an empty text to refuse a bare number
     */
    public static Optional<Duration> tryParse(String text, String defaultUnit) {
        boolean isBare = !text.isEmpty() && Character.isDigit(text.charAt(text.length() - 1));
        Matcher parts = PATTERN.matcher(isBare ? text + " " + defaultUnit : text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long unitMicros = MICROS_BY_UNIT.getOrDefault(parts.group(2).toLowerCase(Locale.ROOT), 0L);
        BigDecimal seconds =
                new BigDecimal(parts.group(1).replace(',', '.')).multiply(BigDecimal.valueOf(unitMicros, 6));
        long micros = seconds.remainder(BigDecimal.ONE).movePointRight(6).longValue();
        return Optional.of(Duration.ofSeconds(seconds.longValue(), micros * 1_000));
    }

    /** Parses a text that matches {@link #FORMAT}. */
    public static Duration parse(String text) {
        return tryParse(text, "").orElseThrow();
    }

    /** Formats a duration in the largest unit that divides it, down to milliseconds. */
    public static String format(Duration duration) {
        long seconds = duration.toSeconds();
        if (duration.toMillisPart() != 0) {
            return duration.toMillis() + "ms";
        }
        if (seconds % 86_400 == 0 && seconds > 0) {
            return seconds / 86_400 + "d";
        }
        return seconds % 3_600 == 0 && seconds > 0
                ? seconds / 3_600 + "h"
                : seconds % 60 == 0 && seconds > 0 ? seconds / 60 + "m" : seconds + "s";
    }
}
