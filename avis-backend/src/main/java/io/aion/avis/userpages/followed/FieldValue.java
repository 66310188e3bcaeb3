package io.aion.avis.userpages.followed;

import io.aion.rules.PartialReadings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The latest value of a kanban field that a dashboard shows.
 *
 * @param json the value as JSON text, because a browser would round a large integer
 * @param at the kanban's event time, in epoch milliseconds
 * @param pause the update interval: the milliseconds since the previous value, or 0 for the first value
 * @param previousPause the {@code pause} of the previous value; null if it is unknown
 */
public record FieldValue(
        String json, long at, long pause, @Nullable Long previousPause) {

    private static final int MAX_JSON_LENGTH = 1_000;
    private static final long MIN_STALE_AGE_MILLIS = 5_000;
    private static final long MAX_STALE_AGE_MILLIS = 60_000;

    /** The result of a successful search for a field. The wrapper distinguishes a null value from a missing field. */
    record FoundValue(@Nullable Object value) {

        /** Returns the value for a chart. Booleans become 1 and 0. */
        Optional<Double> toNumber() {
            return switch (value) {
                case Number number -> Optional.of(number.doubleValue());
                case Boolean bool -> Optional.of(bool ? 1.0 : 0.0);
                case null, default -> Optional.empty();
            };
        }
    }

    /** Creates the field's next value. Replaces an overlong value with a truncated string. */
    static FieldValue of(FoundValue found, long eventTime, @Nullable FieldValue previous) {
        String json = JsonMapper.shared().writeValueAsString(found.value());
        if (json.length() > MAX_JSON_LENGTH) {
            String text = found.value() instanceof String string ? string : json;
            json = JsonMapper.shared()
                    .writeValueAsString(text.substring(0, Math.min(text.length(), MAX_JSON_LENGTH / 2)) + "…");
        }
        return previous == null
                ? new FieldValue(json, eventTime, 0, null)
                : new FieldValue(json, eventTime, Math.max(0, eventTime - previous.at), previous.pause);
    }

    /**
     * Finds a field in a kanban. Some connectors send only the fields that have changed. If the field was omitted for
     * that reason, returns the previous value, unless that value is newer than the kanban.
     */
    static Optional<FoundValue> find(
            Map<String, @Nullable Object> metadata, String path, Optional<FieldValue> previous, long eventTime) {
        if (!PartialReadings.isUnchanged(metadata, path)) {
            return find(metadata, path);
        }
        return previous.filter(value -> value.at <= eventTime)
                .map(value -> new FoundValue(JsonMapper.shared().readValue(value.json, Object.class)));
    }

    /** Finds a value by its dotted path. A key may itself contain dots, as in {@code DB1.speed}. */
    static Optional<FoundValue> find(@Nullable Object node, String path) {
        if (node instanceof List<?> list && isIndexBeyondEnd(list, path.split("\\.", 2)[0])) {
            return Optional.of(new FoundValue(null));
        }
        // Try the whole path as a key first, and then ever shorter prefixes that end before a dot.
        for (int end = path.length(); end > 0; end = path.lastIndexOf('.', end - 1)) {
            Optional<FoundValue> child = child(node, path.substring(0, end));
            if (child.isPresent()) {
                return end == path.length() ? child : find(child.get().value(), path.substring(end + 1));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether the key is an index beyond the list's end. Such an index reads as null, so that an empty query
     * result clears the previous row from the screen.
     */
    private static boolean isIndexBeyondEnd(List<?> list, String key) {
        return key.matches("[0-9]{1,9}") && Integer.parseInt(key) >= list.size();
    }

    private static Optional<FoundValue> child(@Nullable Object node, String key) {
        if (node instanceof Map<?, ?> map && map.containsKey(key)) {
            return Optional.of(new FoundValue(map.get(key)));
        }
        if (node instanceof List<?> list && key.matches("[0-9]{1,9}")) {
            return Optional.of(new FoundValue(list.get(Integer.parseInt(key))));
        }
        return Optional.empty();
    }

    /**
     * Returns whether a value with the time {@code otherTime} replaces this value. A newer value always does. An older
     * value does only if this value's time lies in the future, which means that the clock was set back.
     */
    boolean isReplacedBy(long otherTime, long now) {
        return otherTime >= at || at > now;
    }

    /**
     * Returns a copy whose update interval ({@code pause}) is at least 80 % of the previous interval. Otherwise, after
     * a burst from a slow sensor, its next normal interval would look like an outage.
     */
    FieldValue withSmoothedPause(@Nullable FieldValue previous) {
        return previous == null ? this : new FieldValue(json, at, Math.max(pause, previous.pause * 4 / 5), null);
    }

    /**
     * Returns whether the value is older than three update intervals, and older than 5 s. Unlike {@link #isStale}, this
     * check has no one-minute cap, so it suits a sensor that sends every five minutes. A first value, whose interval is
     * unknown, is overdue after a minute. A time in the future counts like a time equally far in the past.
     */
    public boolean isOverdue(long now) {
        return Math.abs(now - at) > (pause == 0 ? MAX_STALE_AGE_MILLIS : Math.max(3 * pause, MIN_STALE_AGE_MILLIS));
    }

    /**
     * Returns whether the value is older than three update intervals. That age limit is at least 5 s. It exceeds a
     * minute only if the last two intervals were both long, because a single long pause may have been an outage. A first
     * value is stale after a minute. A time in the future counts like a time equally far in the past.
     */
    public boolean isStale(long now) {
        long cap = Math.max(MAX_STALE_AGE_MILLIS, previousPause == null ? 0 : 3 * previousPause);
        return Math.abs(now - at) > (previousPause == null ? cap : Math.clamp(3 * pause, MIN_STALE_AGE_MILLIS, cap));
    }
}
