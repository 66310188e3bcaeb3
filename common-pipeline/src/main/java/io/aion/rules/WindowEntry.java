package io.aion.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The aggregation windows of one <em>series</em>: the kanban that share a value of the grouping field {@code by}. The
 * constructor makes a mutable copy of an entry in the rule's state, and {@link #toStoredValue} returns the entry to
 * store. The entry's keys are persisted and must not change.
 *
 * <p>An entry contains everything that its outputs need. Its windows therefore still close after the settings
 * {@code every}, {@code cron}, {@code by} or {@code time} have changed.
 *
 * <p>A {@link FieldTally} holds the count, sum and other aggregates of one field in one window. A field's latest value
 * is <em>held</em> (sample and hold): it stays in effect until the next kanban replaces it. Time-weighted functions
 * count how long each value was held. A <em>counter</em> is a field with the function {@code increase} or {@code rate},
 * such as a machine's total number of parts.
 *
 * <p>Times are <em>event times</em>: they come from the kanban, and are in epoch milliseconds.
 */
final class WindowEntry {

    /** The functions that also accept values other than numbers. */
    private static final Set<String> NON_NUMERIC_FUNCTIONS = Set.of("count", "first", "last", "list", "seconds");

    /** An open window, with the tally of each field. */
    record Window(long start, long end, Map<String, FieldTally> tallies) {
        FieldTally tally(String field) {
            return tallies.computeIfAbsent(field, _ -> new FieldTally(null, null));
        }
    }

    /** The open windows by start time. */
    final NavigableMap<Long, Window> openWindows = new TreeMap<>();

    /** The fields that identify the series in each output, such as the {@code by} field with its value. */
    Map<String, @Nullable Object> group;
    /** The state that {@link SourceClock} keeps to detect jumps of the source's clock. */
    Map<String, @Nullable Object> clockState;
    /** The event time of the newest kanban. */
    long latestEventTime;
    /** The start of the first window that was sent. */
    long closedFrom;

    /** The end of the last window that was sent, or {@link Long#MIN_VALUE} if there is none. */
    long closedUntil;
    /** The time up to which the held values have been added to the tallies. */
    long heldUntil;
    /** The event time at which the entry's timer is due. */
    long wakeAt;
    /** How long the values of the newest kanban stay valid, or 0 for no limit. */
    long maxGapMillis;

    /** The origins that have sent regular readings to the series, or null if unknown. See {@link OriginPresence}. */
    @Nullable
    Map<String, @Nullable Object> feeders;

    private final WindowCounters counters;
    /** The current value of each field that is time-weighted or may be omitted from a partial reading. */
    private final Map<String, @Nullable Object> heldValues;

    private final Map<String, @Nullable Object> storedSenders;

    /**
     * Loads an entry. If the entry stores no wake-up time, its timer is due {@code waitMillis} after the end of its
     * first window.
     */
    WindowEntry(Map<String, @Nullable Object> stored, long waitMillis) {
        group = Metadata.asObject(stored.get("by"));
        feeders = stored.isEmpty() || stored.containsKey("feeders") ? Metadata.asObject(stored.get("feeders")) : null;
        clockState = Metadata.asObject(stored.get(SourceClock.KEY));
        heldValues = new HashMap<>(Metadata.asObject(stored.get("held")));
        storedSenders = Metadata.asObject(stored.get(RuleState.SENDERS_KEY));
        Metadata.asObject(stored.get("open")).forEach((key, tallies) -> {
            long start = Long.parseLong(key);
            Window window = new Window(start, storedEnd(stored, key), new HashMap<>());
            Metadata.asObject(tallies)
                    .forEach((field, tally) ->
                            window.tallies().put(field, new FieldTally(tally, storedSenders.get(key + " " + field))));
            openWindows.put(start, window);
        });
        latestEventTime = Metadata.getLong(stored, "latest", Long.MIN_VALUE);
        counters = new WindowCounters(stored, latestEventTime);
        closedUntil = Metadata.getLong(stored, "closedUntil", Long.MIN_VALUE);
        closedFrom = Metadata.getLong(stored, "closedFrom", Long.MIN_VALUE);
        heldUntil = Metadata.getLong(stored, "heldUntil", latestEventTime);
        maxGapMillis = Metadata.getLong(stored, "maxGap", 0);
        wakeAt = Metadata.getLong(
                stored,
                "wakeAt",
                openWindows.isEmpty() ? StateEntry.NEVER : firstWindow().end() + waitMillis);
    }

    /** Passes the end of each open window in a stored entry to the action. Entries of other rules have none. */
    static void forEachEnd(Map<String, @Nullable Object> stored, LongConsumer action) {
        Metadata.asObject(stored.get("open")).keySet().forEach(start -> action.accept(storedEnd(stored, start)));
    }

    /**
     * Returns how many seconds the event time of a stored series is behind the clock that drives the timers, or empty
     * if the series has no open window.
     */
    static OptionalLong lagSeconds(StateEntry entry) {
        return entry.value().containsKey("open") && entry.value().get("wakeAt") instanceof Long wakeAt
                ? OptionalLong.of(Math.ceilDiv(entry.due() - wakeAt, 1_000))
                : OptionalLong.empty();
    }

    /** Returns the end of a stored window. Only windows that differ from the common length store their own end. */
    private static long storedEnd(Map<String, @Nullable Object> stored, String startKey) {
        return Metadata.getLong(
                Metadata.asObject(stored.get("ends")),
                startKey,
                Long.parseLong(startKey) + Metadata.getLong(stored, "length"));
    }

    /** Returns the oldest open window, which must exist. */
    Window firstWindow() {
        return openWindows.sequencedValues().getFirst();
    }

    /** Returns the newest open window, which must exist. */
    Window lastWindow() {
        return openWindows.sequencedValues().getLast();
    }

    /** Returns the open window that contains the time. */
    Optional<Window> windowAt(long time) {
        return Optional.ofNullable(openWindows.floorEntry(time))
                .map(Map.Entry::getValue)
                .filter(window -> time < window.end());
    }

    /**
     * Returns the window that contains the time, opening it if necessary. A new window does not overlap its neighbours,
     * so the first local day after a UTC day is shorter.
     */
    Window getOrOpenWindow(long time, WindowBoundaries boundaries) {
        return windowAt(time).orElseGet(() -> {
            Map.Entry<Long, Window> previous = openWindows.floorEntry(time);
            long previousEnd =
                    previous == null ? closedUntil : previous.getValue().end();
            long start = Math.max(boundaries.start(time), previousEnd <= time ? previousEnd : Long.MIN_VALUE);
            long end = Math.min(
                    boundaries.end(time), Objects.requireNonNullElse(openWindows.higherKey(time), Long.MAX_VALUE));
            return openWindows.computeIfAbsent(start, _ -> new Window(start, end, new HashMap<>()));
        });
    }

    /** Adds a kanban's fields to the window that contains its event time. */
    void add(Map<String, @Nullable Object> metadata, String sender, long time, WindowSettings settings) {
        Window window = getOrOpenWindow(time, settings.boundaries);
        addHeldTimeUntil(time, settings);
        // An out-of-order value is not the current one.
        boolean isNewest = time >= latestEventTime;
        Map<String, @Nullable Object> previousValues = isNewest ? new HashMap<>(heldValues) : Map.of();
        // The nulls of an upstream window need no reason, but those of an unreachable machine do.
        Map<String, @Nullable Object> faults =
                metadata.containsKey("window") ? BadValues.recorded(metadata) : BadValues.all(metadata);
        // A connector with a deadband omits unchanged fields from later readings, so every value must be held.
        boolean shouldHoldAll = PartialReadings.usesDeadband(metadata);
        if (isNewest) {
            latestEventTime = time;
            heldValues.clear();
        }
        settings.functionsByField.forEach((field, functions) -> {
            Object value = PartialReadings.isUnchanged(metadata, field)
                    ? previousValues.get(field)
                    : BadValues.isPartOfUnreadable(metadata, field) ? null : Metadata.get(metadata, field);
            Object fault =
                    faults.getOrDefault(field, value == null ? faults.get(PartialReadings.rootField(field)) : null);
            if (fault != null) {
                window.tally(field).recordFault(fault, value != null);
            }
            // A machine sends null for a value that it could not read.
            if (value == null) {
                window.tally(field).recordNull(new FailedFields(metadata).contains(field));
                return;
            }
            if (!(value instanceof Number) && !NON_NUMERIC_FUNCTIONS.containsAll(functions)) {
                throw new RuleRefusalException(
                        field + " is " + Metadata.describeType(value) + ", but " + functions + " need a number");
            }
            FieldTally tally = window.tally(field);
            tally.add(value, sender, time);
            if (functions.contains("list")) {
                // A kanban with the field "window" is the result of an upstream window. Results with the same time
                // arrive in any order, so they are sorted to make the list reproducible.
                tally.addToList(field, value, time, metadata.containsKey("window"));
            }
            if (functions.contains("seconds")) {
                tally.checkUsableAsState(field, value);
            }
            if (isNewest && (shouldHoldAll || functions.contains("seconds") || functions.contains("timeMean"))) {
                heldValues.put(field, value);
            }
            if (value instanceof Number number && settings.isCounter(field)) {
                String origin = settings.counterOrigin(field, metadata, sender);
                boolean isHeld = PartialReadings.isUnchanged(metadata, field);
                counters.add(
                        new WindowCounters.Reading(field, origin, number, isHeld, time),
                        latestEventTime,
                        tally,
                        settings.counterBits(field));
            }
        });
    }

    /** Credits each open window with its share of the time for which the current values have been held. */
    void addHeldTimeUntil(long time, WindowSettings settings) {
        for (Window window : openWindows.values()) {
            long end = maxGapMillis > 0 ? Math.min(window.end(), latestEventTime + maxGapMillis) : window.end();
            long millis = Math.min(time, end) - Math.max(heldUntil, window.start());
            settings.functionsByField.forEach((field, functions) -> {
                if (millis > 0 && heldValues.get(field) instanceof Object value) {
                    window.tally(field).addDuration(value, millis, functions);
                }
            });
        }
        heldUntil = Math.max(heldUntil, time);
    }

    /** Returns whether any current value is being held. */
    boolean holdsValues() {
        return !heldValues.isEmpty();
    }

    /** Returns whether there are held values or counter values that the next kanban builds on. */
    boolean hasLastValues() {
        return holdsValues() || !counters.isEmpty();
    }

    /** Keeps only the held values and counter values of the fields that match the respective filter. */
    void retainLastValues(Predicate<String> heldFields, Predicate<String> counterFields) {
        heldValues.keySet().removeIf(heldFields.negate());
        counters.retain(counterFields);
    }

    /**
     * Replaces the last values with those of another entry: the entry of the same series for a different window length.
     */
    void continueFrom(WindowEntry other) {
        retainLastValues(_ -> false, _ -> false);
        heldValues.putAll(other.heldValues);
        counters.putAll(other.counters);
        group = other.group;
        feeders = other.feeders;
        maxGapMillis = other.maxGapMillis;
        latestEventTime = other.latestEventTime;
        heldUntil = other.heldUntil;
    }

    /** Returns whether the erasure covers the fields that identify the series. */
    boolean isSeriesErased(ErasureFilter erasure) {
        return !group.isEmpty() && forSenders(erasure, _ -> true).matches(Metadata.nest(group), latestEventTime);
    }

    /** Removes the individual values that the erasure covers. */
    void erase(ErasureFilter erasure) {
        heldValues
                .keySet()
                .removeIf(field -> forSenders(erasure, field::equals)
                        .matches(Metadata.with(Map.of(), field, heldValues.get(field)), latestEventTime));
        for (Window window : openWindows.values()) {
            window.tallies().forEach((field, tally) -> {
                ErasureFilter filter = forSenders(erasure, field::equals);
                tally.erase(value -> filter.matches(Metadata.with(Map.of(), field, value), window.start()));
            });
        }
    }

    /** Returns a filter that matches if it does so for any sender of these fields in the open windows. */
    private ErasureFilter forSenders(ErasureFilter erasure, Predicate<String> fields) {
        List<ErasureFilter> filters = openWindows.values().stream()
                .flatMap(window -> window.tallies().entrySet().stream())
                .filter(tally -> fields.test(tally.getKey()))
                .flatMap(tally -> tally.getValue().senders().stream())
                .map(sender -> sender.equals(FieldTally.UNKNOWN_SENDER) ? erasure : erasure.sentBy(sender.toString()))
                .toList();
        return filters.isEmpty()
                ? erasure
                : (metadata, time) -> filters.stream().anyMatch(filter -> filter.matches(metadata, time));
    }

    Map<String, @Nullable Object> toStoredValue() {
        long commonLength =
                openWindows.isEmpty() ? 0 : firstWindow().end() - firstWindow().start();
        Map<String, Object> talliesByStart = new HashMap<>();
        Map<String, Object> irregularEnds = new HashMap<>();
        Map<String, Object> senders = new HashMap<>();
        openWindows.forEach((start, window) -> {
            Map<String, Object> tallies = new HashMap<>();
            window.tallies().forEach((field, tally) -> {
                tallies.put(field, tally.toStoredValue());
                senders.put(start + " " + field, List.copyOf(tally.senders()));
            });
            talliesByStart.put(start.toString(), tallies);
            if (window.end() != start + commonLength) {
                irregularEnds.put(start.toString(), window.end());
            }
        });
        Map<String, @Nullable Object> stored = new HashMap<>();
        stored.put("by", group);
        stored.put(SourceClock.KEY, clockState);
        stored.putAll(counters.toStoredValue());
        stored.put("held", heldValues);
        stored.put("open", talliesByStart);
        stored.put("ends", irregularEnds);
        // The senders rarely change, and a new copy would only be garbage in the old generation.
        stored.put(RuleState.SENDERS_KEY, senders.equals(storedSenders) ? storedSenders : senders);
        stored.values().removeIf(Map.of()::equals);
        stored.put("length", commonLength);
        stored.put("latest", latestEventTime);
        stored.put("closedFrom", closedFrom);
        stored.put("closedUntil", closedUntil);
        stored.put("wakeAt", wakeAt);
        if (feeders != null) {
            stored.put("feeders", feeders);
        }
        if (maxGapMillis > 0) {
            stored.put("maxGap", maxGapMillis);
        }
        if (heldUntil != latestEventTime) {
            stored.put("heldUntil", heldUntil);
        }
        return stored;
    }
}
