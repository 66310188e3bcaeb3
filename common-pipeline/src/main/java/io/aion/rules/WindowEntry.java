package io.aion.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The aggregation windows of one series, which consists of the kanban with the same value in the field {@code by}. The
 * constructor makes a mutable copy of an entry in the rule's state, and {@link #value} returns the entry to store. Its
 * keys are persisted and must not change.
 *
 * <p>A value is <em>held</em> until the next kanban replaces it. Time-weighted functions count how long it was held.
 *
 * <p>An entry contains everything that its outputs need, so its windows still close after the settings {@code every},
 * {@code cron}, {@code by} or {@code time} have changed.
 *
 * <p>Times are <em>event times</em>: they come from the kanban, in epoch milliseconds. A {@link Tally} holds the count,
 * sum and other aggregates of one field in one window. A <em>counter</em> is a field with the function {@code increase}
 * or {@code rate}, such as a machine's total number of parts.
 */
final class WindowEntry {

    /** The functions that also accept values other than numbers. */
    private static final Set<String> NON_NUMERIC = Set.of("count", "first", "last", "list", "seconds");

    /** An open window, with the tally of each field. */
    record Window(long start, long end, Map<String, Tally> tallies) {
        Tally tally(String field) {
            return tallies.computeIfAbsent(field, _ -> new Tally(null));
        }
    }

    /** The open windows by start time. */
    final NavigableMap<Long, Window> open = new TreeMap<>();

    /** The fields that identify the series in each output, such as the {@code by} field with its value. */
    Map<String, @Nullable Object> group;
    /** The state that {@link SourceClock} keeps to detect jumps of the source's clock. */
    Map<String, @Nullable Object> clock;
    /** The event time of the newest kanban. */
    long latest;
    /** The start of the first window that was sent. */
    long closedFrom;

    /** The end of the last window that was sent, or {@link Long#MIN_VALUE} if there is none. */
    long closedUntil;
    /** The time up to which the held values have been added to the tallies. */
    long heldUntil;
    /** The event time at which the entry's timer is due. */
    long wakeAt;
    /** How long the values of the newest kanban stay valid, or 0 for no limit. */
    long maxGap;

    /** The last value of each counter. */
    private final Map<String, @Nullable Object> counters;

    /** The state that {@link Counter} keeps for each counter to detect resets and bad readings. */
    private final Map<String, @Nullable Object> counterNotes;

    /** The event time of each counter's last value. */
    private final Map<String, @Nullable Object> counterTimes;
    /** The current value of each field that is time-weighted or may be omitted from a partial reading. */
    private final Map<String, @Nullable Object> held;

    WindowEntry(Map<String, @Nullable Object> value, long wait) {
        group = Metadata.object(value.get("by"));
        clock = Metadata.object(value.get(SourceClock.KEY));
        counters = new HashMap<>(Metadata.object(value.get("counters")));
        counterNotes = new HashMap<>(Metadata.object(value.get("counterNotes")));
        counterTimes = new HashMap<>(Metadata.object(value.get("counterTimes")));
        held = new HashMap<>(Metadata.object(value.get("held")));
        Metadata.object(value.get("open")).forEach((key, tallies) -> {
            long start = Long.parseLong(key);
            Window window = new Window(start, end(value, key), new HashMap<>());
            Metadata.object(tallies).forEach((field, tally) -> window.tallies().put(field, new Tally(tally)));
            open.put(start, window);
        });
        latest = Metadata.getLong(value, "latest", Long.MIN_VALUE);
        counters.keySet().forEach(field -> counterTimes.putIfAbsent(field, latest));
        closedUntil = Metadata.getLong(value, "closedUntil", Long.MIN_VALUE);
        closedFrom = Metadata.getLong(value, "closedFrom", Long.MIN_VALUE);
        heldUntil = Metadata.getLong(value, "heldUntil", latest);
        maxGap = Metadata.getLong(value, "maxGap", 0);
        wakeAt = Metadata.getLong(value, "wakeAt", open.isEmpty() ? StateEntry.NEVER : first().end() + wait);
    }

    /** Passes the end of each open window in a stored entry to the action. Entries of other rules have none. */
    static void forEachEnd(Map<String, @Nullable Object> value, LongConsumer action) {
        Metadata.object(value.get("open")).keySet().forEach(start -> action.accept(end(value, start)));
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
    private static long end(Map<String, @Nullable Object> value, String start) {
        return Metadata.getLong(
                Metadata.object(value.get("ends")), start, Long.parseLong(start) + Metadata.getLong(value, "length"));
    }

    /** Returns the oldest open window, which must exist. */
    Window first() {
        return open.sequencedValues().getFirst();
    }

    /** Returns the newest open window, which must exist. */
    Window last() {
        return open.sequencedValues().getLast();
    }

    /** Returns the open window that contains the time. */
    Optional<Window> at(long time) {
        return Optional.ofNullable(open.floorEntry(time))
                .map(Map.Entry::getValue)
                .filter(window -> time < window.end());
    }

    /** Returns the window that contains the time, opening it if necessary. */
    Window openAt(long time, WindowBoundaries spans) {
        return at(time).orElseGet(() ->
                open.computeIfAbsent(spans.start(time), start -> new Window(start, spans.end(time), new HashMap<>())));
    }

    /** Adds a kanban's fields to the window that contains its event time. */
    void add(Map<String, @Nullable Object> metadata, long time, WindowSettings settings) {
        Window window = openAt(time, settings.spans);
        holdUntil(time, settings);
        // An out-of-order value is not the current one, and for a counter it would look like a reset.
        boolean newest = time >= latest;
        Map<String, @Nullable Object> before = newest ? new HashMap<>(held) : Map.of();
        Map<String, @Nullable Object> faults =
                Metadata.object(MachineId.info(metadata).get("faults"));
        // A connector with a deadband omits unchanged fields from later readings, so every value must be held.
        boolean holdsAll = PartialReadings.usesDeadband(metadata);
        if (newest) {
            latest = time;
            held.clear();
        }
        settings.fields.forEach((field, functions) -> {
            Object value =
                    PartialReadings.isUnchanged(metadata, field) ? before.get(field) : Metadata.get(metadata, field);
            Object fault = faults.getOrDefault(field, value == null ? faults.get(PartialReadings.tag(field)) : null);
            if (fault != null) {
                window.tally(field).recordFault(fault, value != null);
            }
            // A machine sends null for a value that it could not read.
            if (value == null) {
                return;
            }
            if (!(value instanceof Number) && !NON_NUMERIC.containsAll(functions)) {
                throw new RuleRefusalException(
                        field + " is " + Metadata.describe(value) + ", but " + functions + " need a number");
            }
            Tally tally = window.tally(field);
            tally.add(value, time);
            if (functions.contains("list")) {
                // A kanban with the field "window" is the result of an upstream window. Results with the same time
                // arrive in any order, so they are sorted to make the list reproducible.
                tally.addToList(field, value, time, metadata.containsKey("window"));
            }
            if (functions.contains("seconds")) {
                tally.requireState(field, value);
            }
            if (newest && (holdsAll || functions.contains("seconds") || functions.contains("timeMean"))) {
                held.put(field, value);
            }
            if (newest && value instanceof Number number && settings.isCounter(field)) {
                updateCounter(field, number, tally, settings.bits(field));
            }
        });
    }

    /** Credits each open window with its share of the time for which the current values have been held. */
    void holdUntil(long time, WindowSettings settings) {
        for (Window window : open.values()) {
            long end = maxGap > 0 ? Math.min(window.end(), latest + maxGap) : window.end();
            long millis = Math.min(time, end) - Math.max(heldUntil, window.start());
            settings.fields.forEach((field, functions) -> {
                if (millis > 0 && held.get(field) instanceof Object value) {
                    window.tally(field).hold(value, millis, functions);
                }
            });
        }
        heldUntil = Math.max(heldUntil, time);
    }

    /** Returns whether any current value is being held. */
    boolean holdsValues() {
        return !held.isEmpty();
    }

    /** Returns whether there are held values or counter values that the next kanban builds on. */
    boolean hasLastValues() {
        return holdsValues() || !counters.isEmpty();
    }

    /** Keeps only the held values and counter values of the fields that match the respective filter. */
    void retainLastValues(Predicate<String> heldFields, Predicate<String> counterFields) {
        held.keySet().removeIf(heldFields.negate());
        List.of(counters, counterNotes, counterTimes)
                .forEach(map -> map.keySet().removeIf(counterFields.negate()));
    }

    /**
     * Replaces the last values with those of another entry: the entry of the same series for a different window length.
     */
    void continueFrom(WindowEntry other) {
        retainLastValues(_ -> false, _ -> false);
        held.putAll(other.held);
        counters.putAll(other.counters);
        counterNotes.putAll(other.counterNotes);
        counterTimes.putAll(other.counterTimes);
        group = other.group;
        maxGap = other.maxGap;
        latest = other.latest;
        heldUntil = other.heldUntil;
    }

    /** Removes the individual values that the erasure covers. */
    void erase(Erasure erasure) {
        held.keySet().removeIf(field -> erasure.covers(Metadata.with(Map.of(), field, held.get(field)), latest));
        for (Window window : open.values()) {
            window.tallies()
                    .forEach((field, tally) -> tally.erase(
                            value -> erasure.covers(Metadata.with(Map.of(), field, value), window.start())));
        }
    }

    Map<String, @Nullable Object> value() {
        long length = open.isEmpty() ? 0 : first().end() - first().start();
        Map<String, Object> byStart = new HashMap<>();
        Map<String, Object> ends = new HashMap<>();
        open.forEach((start, window) -> {
            Map<String, Object> tallies = new HashMap<>();
            window.tallies().forEach((field, tally) -> tallies.put(field, tally.value()));
            byStart.put(start.toString(), tallies);
            if (window.end() != start + length) {
                ends.put(start.toString(), window.end());
            }
        });
        Map<String, @Nullable Object> value = new HashMap<>();
        value.put("by", group);
        value.put(SourceClock.KEY, clock);
        value.put("counters", counters);
        value.put("counterNotes", counterNotes);
        value.put("counterTimes", counterTimes);
        value.put("held", held);
        value.put("open", byStart);
        value.put("ends", ends);
        value.values().removeIf(Map.of()::equals);
        value.put("length", length);
        value.put("latest", latest);
        value.put("closedFrom", closedFrom);
        value.put("closedUntil", closedUntil);
        value.put("wakeAt", wakeAt);
        if (maxGap > 0) {
            value.put("maxGap", maxGap);
        }
        if (heldUntil != latest) {
            value.put("heldUntil", heldUntil);
        }
        return value;
    }

    private void updateCounter(String field, Number value, Tally tally, int bits) {
        long millis = Math.max(0, latest - Metadata.getLong(counterTimes, field, latest));
        counterTimes.put(field, latest);
        if (counters.put(field, value) instanceof Number last) {
            Counter.Change change = Counter.next(last, Metadata.object(counterNotes.get(field)), value, millis, bits);
            tally.increase(change, millis);
            counters.put(field, change.last());
            counterNotes.put(field, change.notes());
        }
    }
}
