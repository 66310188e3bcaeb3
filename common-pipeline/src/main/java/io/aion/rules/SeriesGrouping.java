package io.aion.rules;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Implements a rule's settings {@code by} and {@code time}. The setting {@code by} names a grouping field. Kanban with
 * the same value in that field form a <em>series</em>, which has its own entry in the rule's state. A <em>group</em> is
 * the one-entry map that identifies a series, such as {@code fridge=f07}.
 *
 * @param by the path of the grouping field, or empty for a single series
 * @param time the path of the field with the event time, or empty to use the start time of the kanban's flow
 * @param zone the time zone for times without an offset
 */
record SeriesGrouping(String by, String time, Optional<ZoneId> zone) {

    /**
     * The earliest time that is accepted as a number, in 1973. Epoch seconds stay below this number until the year
     * 5138, so they are rejected and not mistaken for milliseconds.
     */
    private static final long MIN_EPOCH_MILLIS = 100_000_000_000L;

    /** The latest accepted time, the end of the year 9999. Epoch microseconds exceed it, so they are rejected. */
    private static final long MAX_EPOCH_MILLIS = 253_402_300_799_999L;

    /** The format of local times. The year must come first, because 03/02/2026 is ambiguous. */
    private static final DateTimeFormatter LOCAL_TIME_FORMAT = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-M-d'T'H:mm[:ss]")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private static final Pattern WITHOUT_OFFSET = Pattern.compile("[0-9-]+T[0-9:.]+");

    /** The maximum length of a text that serves as a key in the state, such as the value of {@code by}. */
    static final int MAX_KEY_LENGTH = 256;

    static SeriesGrouping of(RuleSettings settings) {
        return new SeriesGrouping(settings.text("by"), settings.text("time"), settings.context.timeZone());
    }

    /** Adds the machine's identity to a reading, so that {@code by: machine.name} works for every kind of source. */
    RuleInput withIdentity(RuleInput input) {
        return by.equals(LimitTable.MACHINE_FIELD) ? OriginResolver.PLAIN.withName(input) : MachineId.withSource(input);
    }

    /** Returns the {@code by} field with its value, or an empty map without {@code by}. */
    Map<String, Object> groupIn(Map<String, @Nullable Object> metadata) {
        if (by.isEmpty()) {
            return Map.of();
        }
        Object value = Metadata.get(metadata, by);
        if (value == null || value instanceof Map || value instanceof List) {
            throw new RuleRefusalException(
                    by + " is " + Metadata.describeType(value) + ", but 'by' needs a text, a number, true or false");
        }
        if (value instanceof String text && text.length() > MAX_KEY_LENGTH) {
            throw new RuleRefusalException(
                    by + " has more than " + MAX_KEY_LENGTH + " characters, which is the maximum for a 'by' field");
        }
        return Map.of(by, value);
    }

    /**
     * Returns the entry name of a group. The numbers 7 and 7.0 give the same name, because senders differ in their
     * number types. The string "7" gives a different name.
     */
    String entryName(Map<String, Object> group) {
        return entryPrefix()
                + switch (group.get(by)) {
                    case null -> "";
                    case String text -> '"' + text;
                    case Object other -> Metadata.toText(other);
                };
    }

    /** Recovers the group from a {@link #entryName}, regardless of the current settings. */
    static Map<String, Object> groupOfEntry(String name) {
        // The lines of a name are 'by', 'time' and the value. A string value starts with a quote.
        String[] parts = name.split("\n", 3);
        // An alarm without 'by' may still keep one series for each machine. The value is then the machine's name.
        String by = parts[0].isEmpty() ? LimitTable.MACHINE_FIELD : parts[0];
        String value = parts[2];
        if (value.isEmpty()) {
            return Map.of();
        }
        if (value.startsWith("\"")) {
            return Map.of(by, value.substring(1));
        }
        // The remaining values are booleans, which start with a letter, and numbers.
        return Map.of(
                by,
                Character.isLetter(value.charAt(0))
                        ? Boolean.valueOf(value)
                        : Decimals.toNumber(new BigDecimal(value)));
    }

    /**
     * Returns the prefix of all entry names. It contains both settings, so a rule with different settings starts new
     * series.
     */
    String entryPrefix() {
        return by + '\n' + time + '\n';
    }

    /**
     * Returns the event time of a kanban.
     *
     * @param latestEventTime the latest time of its series, which resolves the repeated hour when daylight saving time ends
     */
    long eventTime(RuleInput input, long latestEventTime) {
        if (time.isEmpty()) {
            return input.time();
        }
        long parsed = switch (Metadata.get(input.metadata(), time)) {
            case Number millis when millis.doubleValue() >= MIN_EPOCH_MILLIS -> (long) millis.doubleValue();
            case String text -> parseTime(text.replace(' ', 'T').replace('/', '-'), latestEventTime);
            case null, default -> throw invalidTime();
        };
        if (parsed < 0 || parsed > MAX_EPOCH_MILLIS) {
            throw invalidTime();
        }
        return parsed;
    }

    private long parseTime(String text, long latestEventTime) {
        try {
            if (zone.isEmpty() || !WITHOUT_OFFSET.matcher(text).matches()) {
                return OffsetDateTime.parse(text).toInstant().toEpochMilli();
            }
            ZonedDateTime localTime =
                    LocalDateTime.parse(text, LOCAL_TIME_FORMAT).atZone(zone.get());
            long firstOccurrence = localTime.toInstant().toEpochMilli();
            // When daylight saving time ends, a local time occurs twice. Choose the second occurrence if the series has
            // clearly passed the first.
            return firstOccurrence + SourceClock.MAX_REORDER_MILLIS < latestEventTime
                    ? localTime.withLaterOffsetAtOverlap().toInstant().toEpochMilli()
                    : firstOccurrence;
        } catch (DateTimeException | ArithmeticException e) {
            throw invalidTime();
        }
    }

    private RuleRefusalException invalidTime() {
        return new RuleRefusalException(time
                + " is not a valid time. Use milliseconds since 1970, or a time with an offset such as 2026-03-02T08:15:07+09:00"
                + (zone.isEmpty()
                        ? ". A time without an offset needs 'timeZone' at the top of services.yml"
                        : ", or a local time such as 2026-03-02 08:15:07"));
    }
}
