package io.aion.rules;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the tags (named values) of one machine and sender between readings, because a reading may have only some of
 * them. An alarm needs this when a limit takes its condition or a bound from another tag.
 *
 * <p>One instance serves one reading. It fills {@link #lastValues} and {@link #arrivalTimes}, which the caller stores
 * in the next {@link LastReading}.
 */
final class TagMemory {

    /**
     * The last value of each tag, kept only for the limits that take a condition or a bound from another tag. An
     * invalid value is stored as a string that says why it is invalid.
     */
    final Map<String, @Nullable Object> lastValues = new HashMap<>();

    /** When each tag last arrived. Empty if values never go stale. */
    final Map<String, @Nullable Object> arrivalTimes = new HashMap<>();

    private final LastReading previous;
    private final Map<String, @Nullable Object> values;
    private final Map<String, @Nullable Object> faults;
    private final long arrivedAt;
    private final long maxAgeMillis;
    /** Whether the reading has all tags, so that a missing tag must not be filled in from memory. */
    private final boolean isFullReading;

    /**
     * Creates the memory for one reading.
     *
     * @param values the fields of the reading
     * @param faults the quality problems that the connector reported, by tag
     * @param maxAgeMillis the milliseconds after which a tag's value is stale; 0 for never
     */
    TagMemory(
            LastReading previous,
            Map<String, @Nullable Object> values,
            Map<String, @Nullable Object> faults,
            long arrivedAt,
            long maxAgeMillis) {
        this.previous = previous;
        this.values = values;
        this.faults = faults;
        this.arrivedAt = arrivedAt;
        isFullReading = PartialReadings.isFull(values);
        // Only tags that arrive separately, as over MQTT, can go stale. In a reading from a machine connector, an
        // omitted tag is merely unchanged.
        this.maxAgeMillis = isFullReading || MachineId.isReading(values) ? 0 : maxAgeMillis;
    }

    /** Records whether the tag has arrived, and returns whether its last value is stale. */
    boolean recordArrival(TagPath path, boolean isPresent) {
        if (maxAgeMillis == 0) {
            return false;
        }
        long time = isPresent ? arrivedAt : Metadata.getLong(previous.arrivalTimes(), path.tag(), arrivedAt);
        arrivalTimes.put(path.tag(), time);
        return Math.abs(arrivedAt - time) > maxAgeMillis;
    }

    /**
     * Returns the tag's current value, and stores it for the next reading. The value is a number, a boolean, a
     * {@link Limit.Unknown}, or null if there is none.
     */
    @Nullable
    Object updateValue(TagPath path) {
        Object value = path.valueIn(values);
        boolean isStale = recordArrival(path, value != null);
        if (value == null) {
            value = isFullReading || isStale ? null : previous.lastValues().get(path.tag());
        } else if (path.faultIn(faults) instanceof Object fault) {
            value = AlarmSettings.truncate(fault.toString());
        } else if (Double.isNaN(Limit.toDouble(value))) {
            value = value instanceof Limit.Unknown(String reason) ? reason : "it is not a number";
        }
        lastValues.put(path.tag(), value);
        return value instanceof String reason ? new Limit.Unknown(reason) : value;
    }

    /**
     * Returns a limit with the bounds that apply now. The bounds are infinite while the limit's condition is not met,
     * and NaN if they are unknown.
     */
    Limit resolve(Limit limit) {
        LimitTerms terms = limit.terms();
        double low = numericValue(terms.lowTag(), limit.low());
        double high = numericValue(terms.highTag(), limit.high());
        // 0 is false, and any other number is true. A row without a condition always applies.
        double condition = numericValue(terms.condition(), 1);
        if (Double.isNaN(condition)) {
            return limit.withBounds(Double.NaN, Double.NaN);
        }
        // The limit applies if the condition is true, or if it is false and negated.
        return (condition == 0) == terms.negated()
                ? limit.withBounds(low, high)
                : limit.withBounds(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
    }

    private double numericValue(@Nullable TagPath path, double fallback) {
        return path == null ? fallback : Limit.toDouble(updateValue(path));
    }
}
