package io.aion.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The last values of the counters of one series in a {@code window} rule. A counter is a field with the function
 * {@code increase} or {@code rate}. If several origins feed the series, each has its own counter in that field.
 *
 * <p>The counter of the origin that sent last is <em>active</em>, and the others are stored apart. A release that knows
 * only one counter for each field reads and writes the active one.
 */
final class WindowCounters {

    /** The maximum number of origins in one series, because each kanban rewrites all their counters. */
    private static final int MAX_ORIGINS = 1_000;

    // The keys in the series' entry. Each has a map by field.
    private static final String VALUES = "counters";
    /** The state that {@link CounterIncrease} keeps to detect resets and bad readings. */
    private static final String STATES = "counterNotes";

    private static final String TIMES = "counterTimes";
    private static final String ORIGINS = "counterOrigins";
    private static final String INACTIVE = "otherCounters";

    private final Map<String, Map<String, @Nullable Object>> parts = new HashMap<>();

    WindowCounters(Map<String, @Nullable Object> stored, long latestEventTime) {
        for (String key : new String[] {VALUES, STATES, TIMES, ORIGINS, INACTIVE}) {
            parts.put(key, new HashMap<>(Metadata.asObject(stored.get(key))));
        }
        part(VALUES).keySet().forEach(field -> part(TIMES).putIfAbsent(field, latestEventTime));
    }

    Map<String, Map<String, @Nullable Object>> toStoredValue() {
        return parts;
    }

    boolean isEmpty() {
        return part(VALUES).isEmpty() && part(INACTIVE).isEmpty();
    }

    void retain(Predicate<String> fields) {
        parts.values().forEach(part -> part.keySet().removeIf(fields.negate()));
    }

    void putAll(WindowCounters other) {
        parts.forEach((key, part) -> part.putAll(other.part(key)));
    }

    /**
     * A counter's value in a kanban.
     *
     * @param origin see {@link WindowSettings#counterOrigin}
     * @param isHeld whether a partial reading has omitted the value, so that it is that of the series' previous kanban
     */
    record Reading(String field, @Nullable String origin, Number value, boolean isHeld, long time) {}

    /** Adds the rise since the last value of the same origin to the tally. */
    void add(Reading reading, long latestEventTime, FieldTally tally, int bitWidth) {
        String field = reading.field();
        String origin = reading.origin();
        String active = String.valueOf(part(ORIGINS).getOrDefault(field, ""));
        // A counter that was stored without an origin probably belongs to the next one that sends.
        boolean isUnowned = active.isEmpty() && !part(INACTIVE).containsKey(field);
        if (origin == null) {
            part(INACTIVE).remove(field);
        } else if (!isUnowned && !origin.equals(active) && !continuesOnlyCounter(reading)) {
            activate(field, active, origin, tally);
        }
        boolean isShared = part(INACTIVE).containsKey(field);
        part(ORIGINS).compute(field, (_, _) -> "".equals(origin) ? null : origin);
        long lastTime = Metadata.getLong(part(TIMES), field, reading.time());
        // An out-of-order value would look like a reset. The readings of different origins may overtake each other.
        boolean isInOrder = reading.time() >= latestEventTime
                || (isShared && (reading.time() >= lastTime || lastTime > latestEventTime));
        Object value = isShared && reading.isHeld() ? part(VALUES).get(field) : reading.value();
        if (!isInOrder || !(value instanceof Number number)) {
            return;
        }
        long elapsedMillis = Math.max(0, reading.time() - lastTime);
        part(TIMES).put(field, reading.time());
        if (part(VALUES).put(field, number) instanceof Number previous) {
            CounterIncrease.Change change = CounterIncrease.next(
                    previous, Metadata.asObject(part(STATES).get(field)), number, elapsedMillis, bitWidth);
            tally.addIncrease(change, elapsedMillis, isShared ? origin : null);
            if (isUnowned && origin != null && !origin.isEmpty()) {
                tally.recordAssumedGain(change.gain());
            }
            part(VALUES).put(field, change.baseline());
            part(STATES).put(field, change.state());
        }
    }

    /**
     * Returns whether a reading from a new origin continues the only counter of the series. For example, the origin of
     * {@code line1/{product}/count} changes with the product, but the counter is the same.
     */
    private boolean continuesOnlyCounter(Reading reading) {
        String field = reading.field();
        return !part(INACTIVE).containsKey(field)
                && part(VALUES).get(field) instanceof Number previous
                && CounterIncrease.isUsualStep(
                        previous, Metadata.asObject(part(STATES).get(field)), reading.value());
    }

    private void activate(String field, String active, String origin, FieldTally tally) {
        Map<String, @Nullable Object> inactive =
                new HashMap<>(Metadata.asObject(part(INACTIVE).get(field)));
        Map<String, @Nullable Object> next = Metadata.asObject(inactive.remove(origin));
        if (inactive.size() + 2 > MAX_ORIGINS) {
            throw new RuleRefusalException(
                    "the counter " + field + " has had " + MAX_ORIGINS
                            + " origins, which is the limit. Write 'by: machine.name', and add up the results in a second window");
        }
        // With a second origin, the counter that was stored without an origin may have been another one.
        if (tally.takeBackAssumedGain()) {
            part(STATES).remove(field);
        }
        tally.separateOrigins(active);
        Map<String, @Nullable Object> previous = new HashMap<>();
        for (String key : new String[] {VALUES, STATES, TIMES}) {
            previous.compute(key, (_, _) -> part(key).get(field));
            part(key).compute(field, (_, _) -> next.get(key));
        }
        inactive.put(active, previous);
        part(INACTIVE).put(field, inactive);
    }

    private Map<String, @Nullable Object> part(String key) {
        return parts.computeIfAbsent(key, _ -> new HashMap<>());
    }
}
