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
 * of a JSON object in the rule's state, and {@link #toStoredValue} returns the object to store again. Sums are decimal strings,
 * so that they are exact and independent of the order of kanban.
 */
final class FieldTally {

    /**
     * The maximum number of values for the function {@code list}, because each kanban rewrites the whole list. The
     * setting {@code split}, which turns a list back into kanban, has the same limit.
     */
    private static final int MAX_LIST_VALUES = 1_000;
    /** The maximum size of a list, which is a quarter of the maximum size of a kanban. */
    private static final int MAX_LIST_BYTES = 256 * 1024;
    /**
     * The maximum number of distinct values for the function {@code seconds}, which sums the time spent in each value.
     * Such a value is called a state, as in "running" or "idle". The limit suffices for a machine's states in a shift,
     * but a continuous measurement soon exceeds it.
     */
    private static final int MAX_STATES = 200;

    private static final int MAX_SENDERS = 100;
    /** Stands for the senders of values from an earlier release, from an earlier window, or beyond the limit. */
    static final String UNKNOWN_SENDER = "?";

    private final Map<String, @Nullable Object> aggregates;
    private final List<Object> senders;

    FieldTally(@Nullable Object stored, @Nullable Object storedSenders) {
        aggregates = new HashMap<>(Metadata.asObject(stored));
        senders = new ArrayList<>(Metadata.asList(storedSenders));
    }

    /** Returns a compact copy, because a plant's windows hold 100,000 tallies and replace each every second. */
    Map<String, @Nullable Object> toStoredValue() {
        return Map.copyOf(aggregates);
    }

    /**
     * Records a quality problem. The key "doubt" holds the reason why a value is uncertain. The key "fault" holds the
     * reason why a value could not be read at all.
     */
    void recordFault(Object reason, boolean hasValue) {
        // An empty reason, as of an unreachable machine, does not replace a real one.
        aggregates.merge(hasValue ? "doubt" : "fault", reason, (old, added) -> added.equals("") ? old : added);
    }

    /** Records that a kanban had the value null, and whether that was one of its {@link FailedFields}. */
    void recordNull(boolean hasFailed) {
        if (hasFailed) {
            aggregates.put("failed", true);
        }
        aggregates.put("null", true);
    }

    /** Returns whether a kanban has had a failed field in place of a value. */
    boolean hasFailed() {
        return aggregates.containsKey("failed");
    }

    /** Returns whether any kanban has had the field. */
    boolean hasKanban() {
        return aggregates.containsKey("count") || aggregates.containsKey("null");
    }

    /**
     * Returns why the results are unreliable, or null if they are reliable. A failed read counts only if the window has
     * no value at all.
     */
    @Nullable
    Object fault() {
        return aggregates.get(aggregates.containsKey("count") ? "doubt" : "fault");
    }

    /** Returns the microservices that have supplied the values, so that an erasure can spare the fields of others. */
    List<Object> senders() {
        if (senders.isEmpty() && (aggregates.containsKey("count") || aggregates.containsKey("millisIn"))) {
            senders.add(UNKNOWN_SENDER);
        }
        return senders;
    }

    void add(Object value, String sender, long time) {
        String recordedSender = senders().size() < MAX_SENDERS ? sender : UNKNOWN_SENDER;
        if (!senders.contains(recordedSender)) {
            senders.add(recordedSender);
        }
        addToCount("count", 1);
        if (time < Metadata.getLong(aggregates, "firstAt", Long.MAX_VALUE)) {
            aggregates.put("first", value);
            aggregates.put("firstAt", time);
        }
        if (time >= Metadata.getLong(aggregates, "lastAt", Long.MIN_VALUE)) {
            aggregates.put("last", value);
            aggregates.put("lastAt", time);
        }
        if (value instanceof Number number) {
            BigDecimal exact = Decimals.of(number);
            if (!(aggregates.get("min") instanceof Number min) || exact.compareTo(Decimals.of(min)) < 0) {
                aggregates.put("min", number);
            }
            if (!(aggregates.get("max") instanceof Number max) || exact.compareTo(Decimals.of(max)) > 0) {
                aggregates.put("max", number);
            }
            addToCount("numbers", 1);
            addToSum("sum", exact);
        }
    }

    /**
     * Adds a counter's gain over the given duration. Also subtracts any earlier gain that has proved wrong, as when an
     * apparent reset was only a bad reading. If that overcount exceeds this window's increase, the overcount belongs to
     * an earlier window and is ignored.
     *
     * @param origin the counter's origin if the series has several, or else null
     */
    void addIncrease(CounterIncrease.Change change, long millis, @Nullable String origin) {
        if (origin != null) {
            Map<String, @Nullable Object> rises = new HashMap<>(Metadata.asObject(aggregates.get("rises")));
            FieldTally own = new FieldTally(rises.get(origin), null);
            addToSum("increase", Decimals.readStored(own.aggregates, "increase").negate());
            own.addIncrease(change, millis, null);
            addToSum("increase", Decimals.readStored(own.aggregates, "increase"));
            aggregates.put("increaseMillis", Math.max(increaseMillis(), own.increaseMillis()));
            rises.put(origin, own.aggregates);
            aggregates.put("rises", rises);
            return;
        }
        aggregates.remove("rises");
        addToCount("increaseMillis", millis);
        boolean isOvercountInWindow = change.overcount().compareTo(Decimals.readStored(aggregates, "increase")) <= 0;
        addToSum("increase", isOvercountInWindow ? change.gain().subtract(change.overcount()) : change.gain());
    }

    /** Credits the increase so far to an origin, unless the tally already keeps the origins apart. */
    void separateOrigins(String origin) {
        if (aggregates.get("increase") instanceof String increase) {
            aggregates.putIfAbsent(
                    "rises", Map.of(origin, Map.of("increase", increase, "increaseMillis", increaseMillis())));
        }
    }

    /** Records that a gain is right only if no second origin feeds the series. */
    void recordAssumedGain(BigDecimal gain) {
        aggregates.put("assumed", gain.toString());
    }

    /** Subtracts the gain of {@link #recordAssumedGain}, and returns whether there was one. */
    boolean takeBackAssumedGain() {
        if (!(aggregates.remove("assumed") instanceof String gain)) {
            return false;
        }
        addToSum(
                "increase",
                new BigDecimal(gain)
                        .min(Decimals.readStored(aggregates, "increase"))
                        .negate());
        return true;
    }

    /** Returns the period over which the increase was measured, which starts at the last value before this window. */
    long increaseMillis() {
        return Metadata.getLong(aggregates, "increaseMillis", 0);
    }

    /**
     * Adds a value to the list.
     *
     * @param sortTies whether values with the same time are ordered by their text instead of by arrival
     */
    void addToList(String field, Object value, long time, boolean sortTies) {
        List<Map<String, @Nullable Object>> items = copyOfList();
        items.add(Map.of("at", time, "value", value));
        if (items.size() > MAX_LIST_VALUES || Metadata.estimateSize(items) > MAX_LIST_BYTES) {
            throw new RuleRefusalException("the list of " + field + " is full: it holds at most " + MAX_LIST_VALUES
                    + " values, or " + (MAX_LIST_BYTES >> 10) + " KiB; choose shorter windows");
        }
        Comparator<Map<String, @Nullable Object>> byTime =
                Comparator.comparingLong(item -> Metadata.getLong(item, "at"));
        items.sort(sortTies ? byTime.thenComparing(item -> String.valueOf(item.get("value"))) : byTime);
        aggregates.put("list", items);
    }

    /**
     * Rejects a value that can't serve as a state for the function {@code seconds}, which sums the time spent in each
     * state.
     */
    void checkUsableAsState(String field, Object value) {
        if (value instanceof Map
                || value instanceof List
                || value.toString().length() > SeriesGrouping.MAX_KEY_LENGTH) {
            throw new RuleRefusalException(field + " is " + Metadata.describeType(value)
                    + ", but the function 'seconds' needs a number, true, false, or a text of at most "
                    + SeriesGrouping.MAX_KEY_LENGTH
                    + " characters");
        }
        if (copyOfStateMillis().size() >= MAX_STATES && !copyOfStateMillis().containsKey(Metadata.toText(value))) {
            throw new RuleRefusalException(
                    field + " has had " + MAX_STATES
                            + " different values in this time window, which is the limit for the function 'seconds'. Use a compute rule to map them to fewer values");
        }
    }

    /**
     * Records that the field had the value for the given duration. "area" sums value times duration, for the
     * time-weighted mean.
     */
    void addDuration(Object value, long millis, List<String> functions) {
        if (functions.contains("seconds")) {
            Map<String, @Nullable Object> millisByState = copyOfStateMillis();
            millisByState.put(
                    Metadata.toText(value), Metadata.getLong(millisByState, Metadata.toText(value), 0) + millis);
            aggregates.put("millisIn", millisByState);
        }
        if (value instanceof Number number) {
            addToCount("millis", millis);
            addToSum("area", Decimals.of(number).multiply(BigDecimal.valueOf(millis)));
        }
    }

    /**
     * Returns the result of a function such as {@code mean}.
     *
     * @param sumIfEmpty the sum, increase and rate of a window without numbers
     */
    @Nullable
    Object result(String function, @Nullable Long sumIfEmpty) {
        return switch (function) {
            case "count" -> aggregates.getOrDefault("count", 0L);
            case "sum", "increase" ->
                aggregates.containsKey("numbers")
                        ? toFiniteNumber(Decimals.readStored(aggregates, function))
                        : sumIfEmpty;
            case "rate" -> aggregates.containsKey("numbers") ? rate() : sumIfEmpty;
            case "mean" -> quotient("sum", "numbers");
            case "timeMean" -> quotient("area", "millis");
            case "list" -> copyOfList().stream().map(item -> item.get("value")).toList();
            case "seconds" -> {
                Map<String, @Nullable Object> durations = copyOfStateMillis();
                durations.replaceAll((state, _) -> Decimals.toSeconds(Metadata.getLong(durations, state)));
                yield durations;
            }
            default -> aggregates.get(function);
        };
    }

    /** Removes the matching individual values, but keeps counts and sums. */
    void erase(Predicate<@Nullable Object> shouldErase) {
        for (String key : List.of("first", "last", "min", "max")) {
            aggregates.computeIfPresent(key, (_, value) -> shouldErase.test(value) ? null : value);
        }
        List<Map<String, @Nullable Object>> items = copyOfList();
        if (items.removeIf(item -> shouldErase.test(item.get("value")))) {
            aggregates.put("list", items);
        }
        Map<String, @Nullable Object> millisByState = copyOfStateMillis();
        if (millisByState.keySet().removeIf(shouldErase::test)) {
            aggregates.put("millisIn", millisByState);
        }
    }

    private List<Map<String, @Nullable Object>> copyOfList() {
        List<Map<String, @Nullable Object>> items = new ArrayList<>();
        Metadata.asList(aggregates.get("list")).forEach(item -> items.add(Metadata.asObject(item)));
        return items;
    }

    private Map<String, @Nullable Object> copyOfStateMillis() {
        return new TreeMap<>(Metadata.asObject(aggregates.get("millisIn")));
    }

    private void addToCount(String key, long amount) {
        aggregates.put(key, Metadata.getLong(aggregates, key, 0) + amount);
    }

    private void addToSum(String key, BigDecimal amount) {
        aggregates.put(key, Decimals.readStored(aggregates, key).add(amount).toString());
    }

    private @Nullable Double quotient(String sumKey, String countKey) {
        return aggregates.get(countKey) instanceof Number divisor
                ? Decimals.readStored(aggregates, sumKey)
                        .divide(Decimals.of(divisor), MathContext.DECIMAL128)
                        .doubleValue()
                : null;
    }

    /** Returns the increase per second, or null if it overflows. */
    private @Nullable Object rate() {
        double rate = exactRate().doubleValue();
        return Double.isFinite(rate) ? rate : null;
    }

    /** Adds up the rates of the origins, because each has measured its rise over its own period. */
    private BigDecimal exactRate() {
        if (aggregates.get("rises") instanceof Map<?, ?> rises) {
            return rises.values().stream()
                    .map(rise -> new FieldTally(rise, null).exactRate())
                    .reduce(BigDecimal.ZERO, BigDecimal::add);
        }
        return increaseMillis() == 0
                ? BigDecimal.ZERO
                : Decimals.readStored(aggregates, "increase")
                        .divide(BigDecimal.valueOf(increaseMillis(), 3), MathContext.DECIMAL128);
    }

    /** Converts a decimal, or returns null if it is too large for a kanban. */
    private static @Nullable Object toFiniteNumber(BigDecimal decimal) {
        return Double.isFinite(decimal.doubleValue()) ? Decimals.toNumber(decimal) : null;
    }
}
