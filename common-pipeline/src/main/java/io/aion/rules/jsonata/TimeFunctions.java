package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Functions;
import java.text.ParseException;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replacements for JSONata's time functions. They use the kanban's event time and support ISO weeks and time zone
 * names. Null stands for undefined. A picture is JSONata's format pattern, such as {@code [Y]-[M01]-[D01]}.
 */
public final class TimeFunctions {

    /**
     * Matches an escaped bracket, or a picture's marker for the year of a week (X), the month of a week (x) or the week
     * of the month (w).
     */
    private static final Pattern WEEK_MARKER = Pattern.compile("\\[\\[|\\[\\s*([Xxw])([^]]*)]");

    /** Matches a picture's marker for the fraction of a second, such as {@code [f001]}. */
    private static final Pattern FRACTION_MARKER = Pattern.compile("\\[f[^]]*]");

    private static final Pattern FRACTION_DIGITS = Pattern.compile("(?<=[.,:])[0-9]+");
    private static final Pattern ISO_TIME_WITH_OFFSET = Pattern.compile("(?i)T.*[-+Z]");

    /** The maximum number of digit groups that are tried as the fraction of a second. */
    private static final int MAX_FRACTION_CANDIDATES = 10;

    private static final long YEAR_100_MILLIS =
            Instant.parse("0100-01-01T00:00:00Z").toEpochMilli();

    private TimeFunctions() {}

    /** Implements {@code $millis}. */
    public static long millis() {
        return CallContext.current().eventTime;
    }

    /** Implements {@code $now}. */
    public static @Nullable String now(@Nullable String picture, @Nullable String zone) {
        return fromMillis(millis(), picture, zone);
    }

    /** Implements {@code $fromMillis}. With a picture, the time zone defaults to that of services.yml. */
    public static @Nullable String fromMillis(
            @Nullable Number millis, @Nullable String picture, @Nullable String zone) {
        if (millis == null) {
            return null;
        }
        ZoneId defaultZone = picture == null ? ZoneOffset.UTC : CallContext.current().zone;
        ZonedDateTime time =
                Instant.ofEpochMilli(millis.longValue()).atZone(zone == null ? defaultZone : parseZone(zone));
        // The library takes the offset as a number in the form HHMM, such as 530 for +05:30.
        int offsetMinutes = time.getOffset().getTotalSeconds() / 60;
        return Functions.dateTimeFromMillis(
                millis,
                picture == null ? null : resolveWeekMarkers(picture, time.toLocalDate()),
                Integer.toString(offsetMinutes / 60 * 100 + offsetMinutes % 60));
    }

    /** Implements {@code $toMillis}. A time without an offset is read in the time zone of services.yml. */
    public static @Nullable Long toMillis(@Nullable String text, @Nullable String picture) throws ParseException {
        if (text == null) {
            return null;
        }
        if (picture != null) {
            // Take omitted leading parts from the event time, such as the date for a text with only a time of day.
            String prefixPicture = missingDateParts(picture);
            Long parsed = parseWithFraction(now(prefixPicture, null) + text, prefixPicture + picture);
            // Reject a two-digit year, as in [Y01][M01][D01], because its century is unknown.
            if (picture.contains("[Y01][") || (parsed != null && parsed < YEAR_100_MILLIS)) {
                throw new UncomputableException(
                        "$toMillis needs a year of four digits; add the century to the text, as in: '20' & day");
            }
            return picture.contains("[Z") || picture.contains("[z") ? parsed : toLocalZone(parsed);
        }
        if (text.matches("[0-9]{5,}")) {
            throw new UncomputableException(
                    "$toMillis needs a format string such as '[Y0001][M01][D01]' to parse a text that has only digits");
        }
        // Without a picture, the text is in ISO 8601. If it has no offset, parse it as UTC and then reinterpret it.
        try {
            return CallContext.current().zone.equals(ZoneOffset.UTC)
                            || ISO_TIME_WITH_OFFSET.matcher(text).find()
                    ? Functions.dateTimeToMillis(text, null)
                    : toLocalZone(Functions.dateTimeToMillis(text.contains("T") ? text + "Z" : text, null));
        } catch (DateTimeException e) {
            throw new UncomputableException(
                    "$toMillis needs a time such as 2026-03-02T08:15:07Z, or a format string such as '[D].[M].[Y] [H]:[m]'");
        }
    }

    /**
     * Parses a time zone.
     *
     * @throws UncomputableException if it is neither a zone name nor an offset
     */
    static ZoneId parseZone(String name) {
        try {
            if (name.matches("[-+]?[0-9]{1,4}")) {
                // The number has the form HHMM, such as 530 for +05:30.
                int offset = Integer.parseInt(name);
                return ZoneOffset.ofHoursMinutes(offset / 100, offset % 100);
            }
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new UncomputableException("'" + name + "' is not a time zone such as Europe/Berlin or +0900");
        }
    }

    /**
     * Resolves the week markers of a picture. A week belongs to the year and month of its Thursday, which the library
     * ignores.
     */
    private static String resolveWeekMarkers(String picture, LocalDate day) {
        LocalDate thursday = day.with(DayOfWeek.THURSDAY);
        return WEEK_MARKER
                .matcher(picture)
                .replaceAll(marker -> Matcher.quoteReplacement(
                        switch (marker.group(1)) {
                            case null -> marker.group();
                            case "X" -> formatMarker(thursday, "Y" + marker.group(2));
                            case "x" -> formatMarker(thursday, "M" + marker.group(2));
                            default ->
                                // "w": format the week's number in the month as if it were a day of the month.
                                formatMarker(
                                        thursday.withDayOfMonth(Math.ceilDiv(thursday.getDayOfMonth(), 7)),
                                        "D" + marker.group(2));
                        }));
    }

    private static String formatMarker(LocalDate day, String marker) {
        return Functions.dateTimeFromMillis(Duration.ofDays(day.toEpochDay()).toMillis(), "[" + marker + "]", null);
    }

    /**
     * Returns a picture for the leading date parts that the given picture omits. The library would take them from the
     * system clock, so a dry run would give different results.
     */
    private static String missingDateParts(String picture) {
        StringBuilder missing = new StringBuilder();
        // The marker letters for year, month (or day of the year), day, hour, minute and second.
        for (String letters : List.of("YX", "Md", "D", "Hh", "m", "s")) {
            if (letters.chars().anyMatch(letter -> picture.contains("[" + (char) letter))) {
                return missing.toString();
            }
            missing.append('[').append(letters.charAt(0)).append("] ");
        }
        return "";
    }

    /**
     * Parses a time that may have a fraction of a second. The library would read .5 as 5 ms. Therefore the fraction's
     * digits replace its marker in the picture, as literal text, and the milliseconds are added afterwards.
     */
    private static @Nullable Long parseWithFraction(String text, String picture) throws ParseException {
        Matcher marker = FRACTION_MARKER.matcher(picture);
        if (marker.find()) {
            for (String digits : FRACTION_DIGITS
                    .matcher(text)
                    .results()
                    .limit(MAX_FRACTION_CANDIDATES)
                    .map(MatchResult::group)
                    .toList()) {
                if (Functions.dateTimeToMillis(text, marker.replaceFirst(digits)) instanceof Long withoutFraction) {
                    // Pad or cut the fraction to three digits: .5 is 500 ms.
                    return withoutFraction + Long.parseLong((digits + "00").substring(0, 3));
                }
            }
        }
        return Functions.dateTimeToMillis(text, picture);
    }

    /** Reinterprets a time that was parsed as UTC as a local time in the time zone of services.yml. */
    private static @Nullable Long toLocalZone(@Nullable Long asUtc) {
        return asUtc == null
                ? null
                : LocalDateTime.ofInstant(Instant.ofEpochMilli(asUtc), ZoneOffset.UTC)
                        .atZone(CallContext.current().zone)
                        .toInstant()
                        .toEpochMilli();
    }
}
