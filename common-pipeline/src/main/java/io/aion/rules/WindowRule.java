package io.aion.rules;

import io.aion.kanban.Kanban;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code window}: sums up the kanban of each span of time. The state has an entry for each value of {@code by}. An entry holds
 * all that its outputs need, so its windows still close after {@code every}, {@code by} or {@code time} have changed.
 */
final class WindowRule implements Rule {

    /** Kanban of several senders overtake one another by milliseconds. */
    private static final long DEFAULT_WAIT = 1_000;
    /** Each kanban rewrites all open windows of its series. */
    private static final int MAX_OPEN = 100;

    private static final Set<String> OF_ANY_VALUE = Set.of("count", "first", "last");

    private final Series series;
    private final long every;
    private final long wait;
    /** The functions of each field. */
    private final Map<String, List<String>> fields = new LinkedHashMap<>();

    private final Map<String, @Nullable Object> bits;

    WindowRule(RuleSettings settings) {
        series = Series.of(settings);
        every = settings.span("every", Long.MAX_VALUE);
        wait = settings.span("wait", DEFAULT_WAIT);
        bits = settings.object("counterBits");
        settings.object("fields").forEach((field, functions) -> {
            List<?> names = functions instanceof List<?> list ? list : List.of();
            fields.put(field, names.stream().map(Object::toString).toList());
            if (names.isEmpty()) {
                settings.fault("'" + field + "' has no function", "as in: [min, mean, max]", "fields", field);
            }
            if (field.equals(series.by()) || field.equals("window")) {
                settings.fault("the output has '" + field + "' already", "choose another field", "fields", field);
            }
        });
        if (settings.has("fields") && fields.isEmpty()) {
            settings.fault("'fields' names no field", "as in: {bar: [min, mean, max]}", "fields");
        }
        if (every == 0) {
            settings.fault("'every' must be longer than 0", "as in: 10s", "every");
        } else if (wait / every > MAX_OPEN) {
            settings.fault(
                    "more than " + MAX_OPEN + " windows would be open at once",
                    "make 'every' longer, or 'wait' shorter",
                    "every");
        }
        for (String field : bits.keySet()) {
            if (!fields.getOrDefault(field, List.of()).contains("increase")) {
                settings.fault(
                        "'counterBits' names '" + field + "', but 'fields' asks for no increase of it",
                        "as in: fields: {" + field + ": [increase]}",
                        "counterBits",
                        field);
            }
        }
    }

    @Override
    public Step receive(RuleState state, RuleInput input, long now) {
        Kanban kanban = input.kanban();
        long flowStart = input.time();
        Map<String, Object> group = series.group(kanban.metadata());
        long time = series.ownTime(kanban.metadata(), flowStart);
        String name = every + "\n" + series.name(group);
        Windows windows = new Windows(state.value(name));
        long start = Math.floorDiv(time, every) * every;
        if (start < windows.closedUntil) {
            throw new Refusal("it is late: its time is " + Times.text(time) + ", and the windows until "
                    + Times.text(windows.closedUntil) + " are closed. A longer 'wait' keeps them open");
        }
        windows.group = new HashMap<>(group);
        windows.length = every;
        add(windows, start, kanban.metadata(), time);
        windows.latest = Math.max(windows.latest, time);
        List<Output> outputs = close(windows, windows.latest - wait);
        return state.write(name, entry(windows, windows.latest, now), outputs);
    }

    @Override
    public Step wake(RuleState state, String name, long now) {
        Windows windows = new Windows(state.value(name));
        long end = windows.open.firstKey() + windows.length;
        List<Output> outputs = close(windows, end);
        // The next window counts from when this one was due, however late the caller is.
        long due = Objects.requireNonNull(state.entries().get(name)).due();
        return new Step(outputs, Map.of(name, entry(windows, end + wait, due)), Set.of());
    }

    private void add(Windows windows, long start, Map<String, @Nullable Object> metadata, long time) {
        Map<String, @Nullable Object> tallies = new HashMap<>(windows.open.getOrDefault(start, Map.of()));
        fields.forEach((field, functions) -> {
            Object value = Metadata.get(metadata, field);
            // A machine sends null for a value that it could not read.
            if (value == null) {
                return;
            }
            if (!(value instanceof Number) && !OF_ANY_VALUE.containsAll(functions)) {
                throw new Refusal(field + " is " + Metadata.describe(value) + ", but " + functions + " need a number");
            }
            BigDecimal increase = null;
            // An overtaken value of a counter would look like a restart.
            if (value instanceof Number number && functions.contains("increase") && time >= windows.latest) {
                if (windows.counters.put(field, number) instanceof Number before) {
                    increase = Tally.increase(before, number, bits.get(field) instanceof Number n ? n.intValue() : 0);
                }
            }
            tallies.put(field, Tally.add(Metadata.object(tallies.get(field)), value, time, increase));
        });
        windows.open.put(start, tallies);
    }

    /** Closes the windows that have ended by then. */
    private List<Output> close(Windows windows, long time) {
        List<Output> outputs = new ArrayList<>(0);
        while (!windows.open.isEmpty() && windows.open.firstKey() + windows.length <= time) {
            Map.Entry<Long, Map<String, @Nullable Object>> window = windows.open.pollFirstEntry();
            windows.closedUntil = window.getKey() + windows.length;
            outputs.add(output(windows.group, window.getKey(), windows.closedUntil, window.getValue()));
        }
        return outputs;
    }

    /** Its own time is the window's last millisecond, so a longer window that follows counts it in the right span. */
    private Output output(
            Map<String, @Nullable Object> group, long start, long end, Map<String, @Nullable Object> tallies) {
        Map<String, @Nullable Object> metadata = Metadata.with(Map.of(), "window.start", Times.text(start));
        metadata = Metadata.with(metadata, "window.end", Times.text(end));
        for (Map.Entry<String, @Nullable Object> by : group.entrySet()) {
            metadata = Metadata.with(metadata, by.getKey(), by.getValue());
        }
        for (Map.Entry<String, List<String>> field : fields.entrySet()) {
            Map<String, @Nullable Object> tally = Metadata.object(tallies.get(field.getKey()));
            for (String function : field.getValue()) {
                metadata = Metadata.with(metadata, field.getKey() + "." + function, Tally.result(tally, function));
            }
        }
        return Output.of(Kanban.empty(), Kanban.DEFAULT_KEY, metadata, end - 1);
    }

    /** @param reached the own time that the series has reached now */
    private StateEntry entry(Windows windows, long reached, long now) {
        return windows.open.isEmpty()
                ? new StateEntry(windows.value(), StateEntry.NEVER, true)
                : new StateEntry(
                        windows.value(), now + windows.open.firstKey() + windows.length + wait - reached, false);
    }

    /** A working copy of one entry. Stored states have these names, so they must stay. */
    private static final class Windows {
        /** The tallies of each field, by the start of their window. */
        final NavigableMap<Long, Map<String, @Nullable Object>> open = new TreeMap<>();
        /** The last value of each counter. */
        final Map<String, @Nullable Object> counters;

        Map<String, @Nullable Object> group;
        long length;
        long latest = Long.MIN_VALUE;
        long closedUntil = Long.MIN_VALUE;

        Windows(Map<String, @Nullable Object> value) {
            group = Metadata.object(value.get("by"));
            counters = new HashMap<>(Metadata.object(value.get("counters")));
            Metadata.object(value.get("open"))
                    .forEach((start, tallies) -> open.put(Long.valueOf(start), Metadata.object(tallies)));
            if (!value.isEmpty()) {
                length = Metadata.whole(value, "length");
                latest = Metadata.whole(value, "latest");
                closedUntil = Metadata.whole(value, "closedUntil");
            }
        }

        Map<String, @Nullable Object> value() {
            Map<String, Object> byStart = new HashMap<>();
            open.forEach((start, tallies) -> byStart.put(start.toString(), tallies));
            Map<String, @Nullable Object> value = new HashMap<>();
            value.put("by", group);
            value.put("counters", counters);
            value.put("open", byStart);
            value.put("length", length);
            value.put("latest", latest);
            value.put("closedUntil", closedUntil);
            return value;
        }
    }
}
