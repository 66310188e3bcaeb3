package io.aion.rules;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The state of one instance of a rule: entries by name, each with an optional time. Not thread-safe. */
public final class RuleState {

    /** The most entries, and so values of {@code by}. They take about 10 MB. */
    public static final int MAX_ENTRIES = 10_000;

    /** For so many days of its running, AION keeps a state that no rule uses. */
    public static final int KEPT_DAYS = 7;

    /** The most characters and values in all entries. An alarm keeps a whole kanban for each value of {@code by}. */
    static final long MAX_SIZE = 16L * 1024 * 1024;

    private record Timer(long due, String name) {}

    private final Map<String, StateEntry> entries = new HashMap<>();
    private final NavigableSet<Timer> timers =
            new TreeSet<>(Comparator.comparingLong(Timer::due).thenComparing(Timer::name));
    /** The least recently written first. */
    private final Set<String> evictable = new LinkedHashSet<>();

    /** How many open windows end at each time. */
    private final NavigableMap<Long, Integer> windowEnds = new TreeMap<>();

    /** How many series with open windows lag behind the caller's clock by each number of seconds, rounded up. */
    private final Map<Long, Integer> lags = new HashMap<>();

    private long size;

    /** Makes the changes of a step. */
    public void apply(Step step) {
        step.removed().forEach(this::remove);
        step.written().forEach(this::put);
    }

    /** Adds or replaces an entry, as when the state is read from a store. */
    public void put(String name, StateEntry entry) {
        remove(name);
        entries.put(name, entry);
        size += Metadata.size(entry.value());
        if (wakeTime(entry) != StateEntry.NEVER) {
            timers.add(new Timer(wakeTime(entry), name));
        }
        WindowEntry.forEachEnd(entry.value(), end -> windowEnds.merge(end, 1, Integer::sum));
        WindowEntry.lagSeconds(entry).ifPresent(lag -> lags.merge(lag, 1, Integer::sum));
        if (entry.evictable()) {
            evictable.add(name);
        }
    }

    /** When the rule wants to be woken next; {@link StateEntry#NEVER} if it waits for nothing. */
    public long nextTime() {
        return timers.isEmpty() ? StateEntry.NEVER : timers.first().due();
    }

    /** The name of the entry that is due at {@link #nextTime()}. There must be one. */
    public String nextName() {
        return timers.first().name();
    }

    /** When its open windows end, as a view for {@link EarlierWindows}. */
    public NavigableSet<Long> windowEnds() {
        return Collections.unmodifiableNavigableSet(windowEnds.navigableKeySet());
    }

    /**
     * The same, and the second that each of their series has reached by this time of the caller's clock. After a change of the spans, a
     * window can end that early.
     */
    public NavigableSet<Long> possibleWindowEnds(long now) {
        NavigableSet<Long> ends = new TreeSet<>(windowEnds());
        lags.keySet().forEach(lag -> ends.add((Math.floorDiv(now, 1_000) - lag) * 1_000 + 1));
        return ends;
    }

    /** All entries by name, as a view. */
    public Map<String, StateEntry> entries() {
        return Collections.unmodifiableMap(entries);
    }

    /** How many entries can't go to make room. */
    int lastingEntries() {
        return entries.size() - evictable.size();
    }

    /** Whether it is far enough from its limit to keep what it could also send. */
    boolean hasSpareRoom() {
        return size < MAX_SIZE / 8;
    }

    /** The value of an entry; empty if there is none. */
    Map<String, @Nullable Object> value(String name) {
        StateEntry entry = entries.get(name);
        return entry == null ? Map.of() : entry.value();
    }

    /** When an entry is due; {@link StateEntry#NEVER} if there is none. */
    long due(String name) {
        StateEntry entry = entries.get(name);
        return entry == null ? StateEntry.NEVER : entry.due();
    }

    /** The step, which also evicts other entries if it needs room. Refuses the kanban if there is no room. */
    Step withRoom(Step step) {
        int count = entries.size();
        long total = size;
        for (String name : step.removed()) {
            count -= entries.containsKey(name) ? 1 : 0;
            total -= Metadata.size(value(name));
        }
        for (Map.Entry<String, StateEntry> entry : step.written().entrySet()) {
            count += entries.containsKey(entry.getKey()) ? 0 : 1;
            total += Metadata.size(entry.getValue().value()) - Metadata.size(value(entry.getKey()));
        }
        Set<String> evicted = new HashSet<>(step.removed());
        for (String other : evictable) {
            if (count <= MAX_ENTRIES && total <= MAX_SIZE) {
                break;
            }
            if (!step.written().containsKey(other) && evicted.add(other)) {
                count--;
                total -= Metadata.size(value(other));
            }
        }
        // A window has two entries for each series after a change of its spans. Those must go on.
        if (count > Math.max(MAX_ENTRIES, entries.size())) {
            throw new Refusal("the rule follows " + MAX_ENTRIES + " values of 'by' already, which is its limit;"
                    + " choose a field with fewer values, or give a compute or an alarm 'forgetAfter'."
                    + " With 'limits', divide the file among several alarms");
        }
        if (total > MAX_SIZE) {
            throw new Refusal("the rule would have to remember more than " + (MAX_SIZE >> 20)
                    + " MiB; send it smaller kanban, or fewer values of 'by'");
        }
        return new Step(step.outputs(), step.written(), evicted);
    }

    /** The step that replaces the value of each entry, and keeps its time. An empty value removes the entry. */
    Step rewrite(BiFunction<String, Map<String, @Nullable Object>, Map<String, @Nullable Object>> change) {
        Map<String, StateEntry> written = new HashMap<>();
        Set<String> removed = new HashSet<>();
        entries.forEach((name, entry) -> {
            Map<String, @Nullable Object> value = change.apply(name, entry.value());
            if (value.isEmpty()) {
                removed.add(name);
            } else if (!value.equals(entry.value())) {
                written.put(name, new StateEntry(value, entry.due(), entry.evictable()));
            }
        });
        return new Step(List.of(), written, removed);
    }

    /** The step that sets one key in the value of an entry that exists, and keeps its time. */
    Step note(String name, String key, @Nullable Object value) {
        StateEntry entry = Objects.requireNonNull(entries.get(name));
        return new Step(
                List.of(),
                Map.of(name, new StateEntry(Metadata.with(entry.value(), key, value), entry.due(), entry.evictable())),
                Set.of());
    }

    private void remove(String name) {
        StateEntry old = entries.remove(name);
        if (old != null) {
            size -= Metadata.size(old.value());
            timers.remove(new Timer(wakeTime(old), name));
            WindowEntry.forEachEnd(
                    old.value(), end -> windowEnds.computeIfPresent(end, (_, count) -> count == 1 ? null : count - 1));
            WindowEntry.lagSeconds(old)
                    .ifPresent(lag -> lags.computeIfPresent(lag, (_, count) -> count == 1 ? null : count - 1));
            evictable.remove(name);
        }
    }

    private static long wakeTime(StateEntry entry) {
        return Math.min(entry.due(), Expiry.at(entry.value()));
    }
}
