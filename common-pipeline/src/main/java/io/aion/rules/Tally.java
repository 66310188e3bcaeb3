package io.aion.rules;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the values of one field within one time window: count, sum, minimum and so on. A tally is a mutable copy
 * of a JSON object in the rule's state, and {@link #value} returns the object to store again. Sums are decimal strings,
 * so that they are exact and independent of the order of kanban.
 */
final class Tally {

    /**
     * The maximum number of values for the function {@code list}, because each kanban rewrites the whole list. The
     * setting {@code split}, which turns a list back into kanban, has the same limit.
     */
    private static final int MAX_LISTED = 1_000;
    /** The maximum size of a list, which is a quarter of the maximum size of a kanban. */
    private static final int MAX_LISTED_SIZE = 256 * 1024;
    /**
     * The maximum number of distinct values ("states", such as running or idle) whose durations the function
     * {@code seconds} sums. It is enough for a machine's states in a shift, but a measured value soon exceeds it.
     */
    private static final int MAX_STATES = 200;

    private final Map<String, @Nullable Object> values;

    Tally(@Nullable Object stored) {
        values = new HashMap<>(Metadata.object(stored));
    }

    Map<String, @Nullable Object> value() {
        return values;
    }

    /**
     * Stores a quality problem: under "doubt" if it came with a value, and under "fault" if the value could not be
     * read.
     */
    void recordFault(Object reason, boolean hasValue) {
        values.put(hasValue ? "doubt" : "fault", reason);
    }

    /**
     * Returns why the results are unreliable, or null if they are reliable. A failed read counts only if the window has
     * no value at all.
     */
    @Nullable
    Object fault() {
        return values.get(values.containsKey("count") ? "doubt" : "fault");
    }

    void add(Object value, long time) {
        count("count", 1);
        if (time < Metadata.getLong(values, "firstAt", Long.MAX_VALUE)) {
            values.put("first", value);
            values.put("firstAt", time);
        }
        if (time >= Metadata.getLong(values, "lastAt", Long.MIN_VALUE)) {
            values.put("last", value);
            values.put("lastAt", time);
        }
        if (value instanceof Number number) {
            BigDecimal exact = Decimals.of(number);
            if (!(values.get("min") instanceof Number min) || exact.compareTo(Decimals.of(min)) < 0) {
                values.put("min", number);
            }
            if (!(values.get("max") instanceof Number max) || exact.compareTo(Decimals.of(max)) > 0) {
                values.put("max", number);
            }
            count("numbers", 1);
            sum("sum", exact);
        }
    }

    /**
     * Adds a counter's gain over the given duration. Also subtracts any earlier gain that has proved wrong, as when an
     * apparent reset was only a bad reading. If that overcount exceeds this window's increase, it belongs to an earlier
     * window and is ignored.
     */
    void increase(Counter.Change change, long millis) {
        count("increaseMillis", millis);
        boolean inWindow = change.mistake().compareTo(Decimals.stored(values, "increase")) <= 0;
        sum("increase", inWindow ? change.gain().subtract(change.mistake()) : change.gain());
    }

    /** Returns the period over which the increase was measured, which starts at the last value before this window. */
    long increaseMillis() {
        return Metadata.getLong(values, "increaseMillis", 0);
    }

    /**
     * Adds a value to the list.
     *
     * @param sortTies whether values with the same time are ordered by their text instead of by arrival
     */
    void addToList(String field, Object value, long time, boolean sortTies) {
        List<Map<String, @Nullable Object>> listed = listed();
        listed.add(Map.of("at", time, "value", value));
        if (listed.size() > MAX_LISTED || Metadata.size(listed) > MAX_LISTED_SIZE) {
            throw new RuleRefusalException("the list of " + field + " is full: it takes " + MAX_LISTED + " values, or "
                    + (MAX_LISTED_SIZE >> 10) + " KiB; choose shorter windows");
        }
        Comparator<Map<String, @Nullable Object>> byTime =
                Comparator.comparingLong(item -> Metadata.getLong(item, "at"));
        listed.sort(sortTies ? byTime.thenComparing(item -> String.valueOf(item.get("value"))) : byTime);
        values.put("list", listed);
    }

    /**
     * Rejects a value that can't serve as a state for the function {@code seconds}, which sums the time spent in each
     * state.
     */
    void requireState(String field, Object value) {
        if (value instanceof Map || value instanceof List || value.toString().length() > Series.MAX_TEXT) {
            throw new RuleRefusalException(field + " is " + Metadata.describe(value)
                    + ", but seconds needs a number, true, false, or a text of at most " + Series.MAX_TEXT
                    + " characters");
        }
        if (states().size() >= MAX_STATES && !states().containsKey(Metadata.text(value))) {
            throw new RuleRefusalException(field + " has had " + MAX_STATES
                    + " values in this window, which is the limit of seconds; let a compute turn it into a few states");
        }
    }

    /**
     * Records that the field had the value for the given duration. "area" sums value times duration, for the
     * time-weighted mean.
     */
    void hold(Object value, long millis, List<String> functions) {
        if (functions.contains("seconds")) {
            Map<String, @Nullable Object> states = states();
            states.put(Metadata.text(value), Metadata.getLong(states, Metadata.text(value), 0) + millis);
            values.put("millisIn", states);
        }
        if (value instanceof Number number) {
            count("millis", millis);
            sum("area", Decimals.of(number).multiply(BigDecimal.valueOf(millis)));
        }
    }

    /**
     * Returns the result of a function such as {@code mean}.
     *
     * @param emptySum the sum, increase and rate of a window without numbers
     */
    @Nullable
    Object result(String function, @Nullable Long emptySum) {
        return switch (function) {
            case "count" -> values.getOrDefault("count", 0L);
            case "sum", "increase" ->
                values.containsKey("numbers") ? finite(Decimals.stored(values, function)) : emptySum;
            case "rate" -> values.containsKey("numbers") ? rate() : emptySum;
            case "mean" -> quotient("sum", "numbers");
            case "timeMean" -> quotient("area", "millis");
            case "list" -> listed().stream().map(item -> item.get("value")).toList();
            case "seconds" -> {
                Map<String, @Nullable Object> states = states();
                states.replaceAll((state, _) -> Decimals.seconds(Metadata.getLong(states, state)));
                yield states;
            }
            default -> values.get(function);
        };
    }

    /** Removes the matching individual values, but keeps counts and sums. */
    void erase(Predicate<@Nullable Object> covered) {
        for (String key : List.of("first", "last", "min", "max")) {
            values.computeIfPresent(key, (_, value) -> covered.test(value) ? null : value);
        }
        List<Map<String, @Nullable Object>> listed = listed();
        if (listed.removeIf(item -> covered.test(item.get("value")))) {
            values.put("list", listed);
        }
        Map<String, @Nullable Object> states = states();
        if (states.keySet().removeIf(covered::test)) {
            values.put("millisIn", states);
        }
    }

    private List<Map<String, @Nullable Object>> listed() {
        List<Map<String, @Nullable Object>> listed = new ArrayList<>();
        Metadata.list(values.get("list")).forEach(item -> listed.add(Metadata.object(item)));
        return listed;
    }

    private Map<String, @Nullable Object> states() {
        return new TreeMap<>(Metadata.object(values.get("millisIn")));
    }

    private void count(String key, long amount) {
        values.put(key, Metadata.getLong(values, key, 0) + amount);
    }

    private void sum(String key, BigDecimal amount) {
        values.put(key, Decimals.stored(values, key).add(amount).toString());
    }

    private @Nullable Double quotient(String sum, String count) {
        return values.get(count) instanceof Number divisor
                ? Decimals.stored(values, sum)
                        .divide(Decimals.of(divisor), MathContext.DECIMAL128)
                        .doubleValue()
                : null;
    }

    /** Returns the increase per second, or null if it overflows. */
    private @Nullable Object rate() {
        double rate = increaseMillis() == 0
                ? 0
                : Decimals.stored(values, "increase")
                        .divide(BigDecimal.valueOf(increaseMillis(), 3), MathContext.DECIMAL128)
                        .doubleValue();
        return Double.isFinite(rate) ? rate : null;
    }

    /** Converts a decimal, or returns null if it is too large for a kanban. */
    private static @Nullable Object finite(BigDecimal decimal) {
        return Double.isFinite(decimal.doubleValue()) ? Decimals.number(decimal) : null;
    }
}
