package io.aion.rules;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings {@code by} and {@code time}: to which series a kanban belongs, and where in it.
 *
 * @param by path of a field; empty for one series
 * @param time path of a field; empty for the start of the flow
 */
record Series(String by, String time) {

    /** In 1973. Seconds since 1970 stay below it until the year 5138, so they are never taken for milliseconds. */
    private static final long EARLIEST = 100_000_000_000L;

    /** One time in the far future would make all later kanban late. A day allows for a clock in the wrong zone. */
    private static final long MAX_AHEAD = Duration.ofDays(1).toMillis();

    private static final int MAX_TEXT = 256;

    static Series of(RuleSettings settings) {
        return new Series(settings.text("by"), settings.text("time"));
    }

    /** The field of {@code by} with its value; empty without {@code by}. */
    Map<String, Object> group(Map<String, @Nullable Object> metadata) {
        if (by.isEmpty()) {
            return Map.of();
        }
        Object value = Metadata.get(metadata, by);
        if (value == null || value instanceof Map || value instanceof List) {
            throw new Refusal(
                    by + " is " + Metadata.describe(value) + ", but 'by' needs a text, a number, true or false");
        }
        if (value instanceof String text && text.length() > MAX_TEXT) {
            throw new Refusal(by + " has more than " + MAX_TEXT + " characters, which is the limit of 'by'");
        }
        return Map.of(by, value);
    }

    /** The name of a group in the state. 7 and 7.0 have one name, as senders differ in that, but "7" has another. */
    String name(Map<String, Object> group) {
        return prefix()
                + switch (group.get(by)) {
                    case null -> "";
                    case String text -> '"' + text;
                    case Double number ->
                        BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
                    case Object other -> other.toString();
                };
    }

    /** How all names begin, so that a rule with other settings does not continue these series. */
    String prefix() {
        return by + '\n' + time + '\n';
    }

    /** The own time of a kanban whose flow began then. */
    long ownTime(Map<String, @Nullable Object> metadata, long flowStart) {
        if (time.isEmpty()) {
            return flowStart;
        }
        long read = read(Metadata.get(metadata, time));
        if (read < EARLIEST) {
            throw noTime();
        }
        if (read - MAX_AHEAD > flowStart) {
            throw new Refusal(time + " is more than a day in the future; check the clock of its source");
        }
        return read;
    }

    private long read(@Nullable Object value) {
        try {
            return switch (value) {
                case Number millis -> (long) millis.doubleValue();
                case String text ->
                    OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toEpochMilli();
                case null, default -> throw noTime();
            };
        } catch (DateTimeException | ArithmeticException e) {
            throw noTime();
        }
    }

    private Refusal noTime() {
        return new Refusal(time + " is not a time with an offset, as in 2026-03-02T08:15:07+09:00,"
                + " nor milliseconds since 1970");
    }
}
