package io.aion.rules;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A five-field cron expression as described in crontab(5). Times are in epoch milliseconds. */
final class Cron {

    private static final String FORMAT_HINT = "minute, hour, day, month and weekday, as in: \"0 6 * * mon-fri\"";
    private static final Pattern WORD = Pattern.compile("\\S+");
    /**
     * Matches {@code *}, {@code 5} or {@code mon-fri}, with an optional step such as {@code /2}. The groups are start,
     * end and step.
     */
    private static final Pattern RANGE = Pattern.compile("(?:\\*|(\\w{1,9})(?:-(\\w{1,9}))?)(?:/([1-9][0-9]?))?");

    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final List<String> WEEKDAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");
    private static final int SUNDAY = 7;
    /** The start of the 28 years that are searched for a matching day. Dates and weekdays repeat after that time. */
    private static final LocalDate CALENDAR_CYCLE_START = LocalDate.of(2000, 1, 1);

    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;
    /** Whether both the day and the weekday are restricted, in which case either may match. */
    private final boolean matchesDayOrWeekday;

    /**
     * Parses a cron expression.
     *
     * @throws InvalidTextException if it is malformed or matches no existing day
     */
    Cron(String line) {
        List<MatchResult> fields = WORD.matcher(line).results().toList();
        if (fields.size() != 5) {
            throw new InvalidTextException(0, "needs 5 fields, but has " + fields.size(), FORMAT_HINT);
        }
        minutes = parseField(fields.get(0), "minute", 0, 59, List.of());
        hours = parseField(fields.get(1), "hour", 0, 23, List.of());
        days = parseField(fields.get(2), "day", 1, 31, List.of());
        months = parseField(fields.get(3), "month", 1, 12, MONTHS);
        weekdays = parseField(fields.get(4), "weekday", 0, SUNDAY, WEEKDAYS);
        // Cron allows 0 and 7 for Sunday, while java.time uses only 7.
        weekdays.set(SUNDAY, weekdays.get(0) || weekdays.get(SUNDAY));
        matchesDayOrWeekday =
                !fields.get(2).group().startsWith("*") && !fields.get(4).group().startsWith("*");
        if (CALENDAR_CYCLE_START.datesUntil(CALENDAR_CYCLE_START.plusYears(28)).noneMatch(this::matches)) {
            throw new InvalidTextException(
                    fields.get(2).start(), "specifies a day that does not exist in the given month", "");
        }
    }

    /** Returns the first scheduled time after the given one. */
    long next(long after, ZoneId zone) {
        for (LocalDate day = toDate(after, zone).minusDays(1); ; day = day.plusDays(1)) {
            Long time = timesOn(day, zone).higher(after);
            if (time != null) {
                return time;
            }
        }
    }

    /** Returns the last scheduled time at or before the given one. */
    long latest(long until, ZoneId zone) {
        for (LocalDate day = toDate(until, zone).plusDays(1); ; day = day.minusDays(1)) {
            Long time = timesOn(day, zone).floor(until);
            if (time != null) {
                return time;
            }
        }
    }

    /**
     * Returns the scheduled times of a day. A time skipped by daylight saving fires at the transition. A repeated time
     * fires once, unless the expression matches every hour.
     */
    private NavigableSet<Long> timesOn(LocalDate day, ZoneId zone) {
        NavigableSet<Long> times = new TreeSet<>();
        if (!matches(day)) {
            return times;
        }
        hours.stream()
                .forEach(hour -> minutes.stream().forEach(minute -> {
                    LocalDateTime localTime = day.atTime(hour, minute);
                    ZoneOffsetTransition transition = zone.getRules().getTransition(localTime);
                    if (transition != null && transition.isGap()) {
                        times.add(transition.getInstant().toEpochMilli());
                        return;
                    }
                    times.add(localTime.atZone(zone).toInstant().toEpochMilli());
                    if (transition != null && hours.cardinality() == 24) {
                        ZoneOffset laterOffset = transition.getOffsetAfter();
                        times.add(localTime.toInstant(laterOffset).toEpochMilli());
                    }
                }));
        return times;
    }

    private boolean matches(LocalDate date) {
        boolean dayMatches = days.get(date.getDayOfMonth());
        boolean weekdayMatches = weekdays.get(date.getDayOfWeek().getValue());
        return months.get(date.getMonthValue())
                && (matchesDayOrWeekday ? dayMatches || weekdayMatches : dayMatches && weekdayMatches);
    }

    private static LocalDate toDate(long time, ZoneId zone) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
    }

    /**
     * Parses a comma-separated list of ranges into its values. A start with a step but no end runs up to the maximum.
     */
    private static BitSet parseField(MatchResult field, String fieldName, int min, int max, List<String> names) {
        BitSet values = new BitSet();
        int offset = field.start();
        for (String part : field.group().split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            // -1 marks an invalid part, which fails the range check below.
            int from = -1;
            int to = -1;
            if (range.matches()) {
                from = range.group(1) == null ? min : parseValue(range.group(1), min, names);
                boolean isSingleValue = range.group(1) != null && range.group(3) == null;
                // Without an end, a single value ends at itself. "*" and a start with a step run up to the maximum.
                to = range.group(2) != null ? parseValue(range.group(2), min, names) : isSingleValue ? from : max;
                // Sunday ends a range such as "fri-sun".
                to = max == SUNDAY && to == 0 && from > 0 ? SUNDAY : to;
            }
            if (from < min || to > max || to < from) {
                throw new InvalidTextException(
                        offset,
                        "has '" + part + "' as " + fieldName + ", but the allowed range is " + min + " to " + max,
                        FORMAT_HINT);
            }
            int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
            if (step > max) {
                throw new InvalidTextException(
                        offset,
                        "has a step of " + step + ", but the " + fieldName + " field only goes up to " + max,
                        "");
            }
            for (int value = from; value <= to; value += step) {
                values.set(value);
            }
            offset += part.length() + 1;
        }
        return values;
    }

    /** Parses a number or name, or returns -1 if the word is neither. */
    private static int parseValue(String word, int min, List<String> names) {
        int index = names.indexOf(word.toLowerCase(Locale.ROOT));
        return index >= 0 ? min + index : word.matches("[0-9]+") ? Integer.parseInt(word) : -1;
    }
}
