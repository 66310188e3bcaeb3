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

/**
 * The state of one instance of a rule, a built-in microservice such as {@code alarm} or {@code window}. It consists of
 * named entries with optional timers. Times are in epoch milliseconds. Not thread-safe.
 *
 * <p>A rule only reads its state, and returns its changes as a {@link Step}. The caller, which runs the rule and
 * supplies the current time, then {@linkplain #apply applies} that step. An entry without pending output may be marked
 * <em>evictable</em>, so that it can be dropped when the state is full.
 *
 * <p>A <em>series</em> consists of the kanban with the same value in the grouping field {@code by}. A {@code window}
 * rule aggregates each series over spans of <em>event time</em>, the time that the kanban carry. A window is
 * <em>open</em> until its result is sent. This class indexes the ends of open windows, because downstream windows must
 * wait for their results.
 */
public final class RuleState {

    /** The maximum number of entries. Each series needs at least one entry. */
    public static final int MAX_ENTRIES = 10_000;

    /** For how many days of uptime AION keeps a state that no rule uses. */
    public static final int UNUSED_RETENTION_DAYS = 7;

    /**
     * The maximum total size of the data in all entries. Limiting their number is not enough, because an alarm stores a
     * whole kanban for each {@code by} value. The entries take several times as much heap: see {@link StateSize}.
     */
    static final long MAX_BYTES = 16L * 1024 * 1024;

    /**
     * The entry key that records who supplied the entry's values, for erasures. An earlier release drops this key when it
     * changes a value, so the record can be missing after a rollback, but never outdated.
     */
    static final String SENDERS_KEY = "senders";

    private record EntryTimer(long due, String name) {}

    private final Map<String, StateEntry> entries = new HashMap<>();
    private final Map<String, StateSize.EntrySize> sizes = new HashMap<>();
    private final NavigableSet<EntryTimer> timers =
            new TreeSet<>(Comparator.comparingLong(EntryTimer::due).thenComparing(EntryTimer::name));
    /** The names of the evictable entries, least recently written first. */
    private final Set<String> evictableNames = new LinkedHashSet<>();

    /** How many open windows end at each time. */
    private final NavigableMap<Long, Integer> windowCountByEnd = new TreeMap<>();

    /**
     * The number of series for each lag, counting only series with open windows. The lag is how far a series' event
     * time is behind the caller's clock, rounded up to seconds.
     */
    private final Map<Long, Integer> seriesCountByLag = new HashMap<>();

    private long totalBytes;

    final StateSize size = new StateSize();
    /** Throws if the {@link StateBudget} has no room for a new series. Tests and dry runs have no budget. */
    Runnable budgetCheck = () -> {};

    /** Applies the state changes of a step. */
    public void apply(Step step) {
        step.removed().forEach(this::remove);
        step.written().forEach(this::put);
    }

    /** Adds or replaces an entry, as when the state is read from a store. */
    public void put(String name, StateEntry entry) {
        remove(name);
        entries.put(name, entry);
        StateSize.EntrySize entrySize = size.measure(name, entry);
        sizes.put(name, entrySize);
        totalBytes += entrySize.contentBytes();
        size.count(entrySize, 1);
        if (wakeTime(entry) != StateEntry.NEVER) {
            timers.add(new EntryTimer(wakeTime(entry), name));
        }
        WindowEntry.forEachEnd(entry.value(), end -> windowCountByEnd.merge(end, 1, Integer::sum));
        WindowEntry.lagSeconds(entry).ifPresent(lag -> seriesCountByLag.merge(lag, 1, Integer::sum));
        if (entry.evictable()) {
            evictableNames.add(name);
        }
    }

    /** Returns the time of the earliest timer, or {@link StateEntry#NEVER}. */
    public long nextDueTime() {
        return timers.isEmpty() ? StateEntry.NEVER : timers.first().due();
    }

    /** Returns the name of the entry that is due at {@link #nextDueTime()}, which must exist. */
    public String nextDueName() {
        return timers.first().name();
    }

    /** Returns a view of the end times of the open windows, for {@link UpstreamWindows}. */
    public NavigableSet<Long> windowEnds() {
        return Collections.unmodifiableNavigableSet(windowCountByEnd.navigableKeySet());
    }

    /**
     * Returns the end times of the windows that the rule may still send.
     *
     * <p>These are the ends of the open windows, and the current event time of each series. The latter is included
     * because the user may shorten the windows, so that a new window could end at any later time. Each such event time
     * is rounded down to a whole second and then increased by 1 ms, which excludes a window that ends exactly on that
     * second.
     */
    public NavigableSet<Long> possibleWindowEnds(long now) {
        NavigableSet<Long> ends = new TreeSet<>(windowEnds());
        seriesCountByLag.keySet().forEach(lag -> ends.add((Math.floorDiv(now, 1_000) - lag) * 1_000 + 1));
        return ends;
    }

    /** Returns a read-only view of the entries by name. */
    public Map<String, StateEntry> entries() {
        return Collections.unmodifiableMap(entries);
    }

    /** Returns a copy for reading the entries. It has no timers, window ends or sizes. */
    public RuleState copyEntries() {
        RuleState copy = new RuleState();
        copy.entries.putAll(entries);
        return copy;
    }

    /** Returns the number of entries that can't be evicted. */
    int unevictableCount() {
        return entries.size() - evictableNames.size();
    }

    /** Returns whether the state is small enough to keep many due windows open while they wait for an upstream rule. */
    boolean hasSpareCapacity() {
        return totalBytes < MAX_BYTES / 8;
    }

    /** Returns the value of an entry, or an empty map if it does not exist. */
    Map<String, @Nullable Object> value(String name) {
        StateEntry entry = entries.get(name);
        return entry == null ? Map.of() : entry.value();
    }

    /** Returns when an entry is due, or {@link StateEntry#NEVER} if it does not exist. */
    long dueTime(String name) {
        StateEntry entry = entries.get(name);
        return entry == null ? StateEntry.NEVER : entry.due();
    }

    /**
     * Checks that the rules' shared budget allows writing this entry. An evictable entry counts as new, because a series
     * without an open window takes little memory.
     *
     * @throws RuleRefusalException if the entry is new and the budget is used up
     */
    void requireBudgetFor(String name) {
        if (!entries.containsKey(name) || evictableNames.contains(name)) {
            budgetCheck.run();
        }
    }

    /**
     * Returns the step with the evictions that it needs to keep the state within its limits.
     *
     * @throws RuleRefusalException if evicting entries is not enough
     */
    Step withEvictions(Step step) {
        int newCount = entries.size();
        long newBytes = totalBytes;
        for (String name : step.removed()) {
            newCount -= entries.containsKey(name) ? 1 : 0;
            newBytes -= storedSizeOf(name);
        }
        for (Map.Entry<String, StateEntry> entry : step.written().entrySet()) {
            newCount += entries.containsKey(entry.getKey()) ? 0 : 1;
            newBytes += size.measure(entry.getKey(), entry.getValue()).contentBytes() - storedSizeOf(entry.getKey());
        }
        Set<String> removedNames = new HashSet<>(step.removed());
        for (String candidate : evictableNames) {
            if (newCount <= MAX_ENTRIES && newBytes <= MAX_BYTES) {
                break;
            }
            if (!step.written().containsKey(candidate) && removedNames.add(candidate)) {
                newCount--;
                newBytes -= storedSizeOf(candidate);
            }
        }
        // A change of the window length gives each series a second entry, so the state may already exceed the limit. In
        // that case, refuse only further growth.
        if (newCount > Math.max(MAX_ENTRIES, entries.size())) {
            throw new RuleRefusalException("the rule already tracks " + MAX_ENTRIES
                    + " values of 'by' (the field that it groups by), which is its limit."
                    + " Choose a field with fewer values, or set 'forgetAfter' (compute and alarm rules only)."
                    + " If the rule uses 'limits', divide that CSV file among several alarm rules");
        }
        if (newBytes > MAX_BYTES) {
            throw new RuleRefusalException("the rule would have to store more than " + (MAX_BYTES >> 20)
                    + " MiB; send it smaller kanban, or choose a 'by' field with fewer values");
        }
        return new Step(step.outputs(), step.written(), removedNames);
    }

    /** Returns a step that transforms the value of each entry and keeps its timer. An empty value removes the entry. */
    Step planRewrite(BiFunction<String, Map<String, @Nullable Object>, Map<String, @Nullable Object>> transform) {
        Map<String, StateEntry> written = new HashMap<>();
        Set<String> removed = new HashSet<>();
        entries.forEach((name, entry) -> {
            Map<String, @Nullable Object> value = transform.apply(name, entry.value());
            if (value.isEmpty()) {
                removed.add(name);
            } else if (!value.equals(entry.value())) {
                written.put(name, new StateEntry(value, entry.due(), entry.evictable()));
            }
        });
        return new Step(List.of(), written, removed);
    }

    /** Returns a step that sets one key in an existing entry and keeps its timer. */
    Step planUpdate(String name, String key, @Nullable Object value) {
        StateEntry entry = Objects.requireNonNull(entries.get(name));
        return new Step(
                List.of(),
                Map.of(name, new StateEntry(Metadata.with(entry.value(), key, value), entry.due(), entry.evictable())),
                Set.of());
    }

    private long storedSizeOf(String name) {
        return sizes.get(name) instanceof StateSize.EntrySize stored ? stored.contentBytes() : 0;
    }

    private void remove(String name) {
        StateEntry oldEntry = entries.remove(name);
        if (oldEntry != null) {
            totalBytes -= storedSizeOf(name);
            size.count(Objects.requireNonNull(sizes.remove(name)), -1);
            timers.remove(new EntryTimer(wakeTime(oldEntry), name));
            WindowEntry.forEachEnd(
                    oldEntry.value(),
                    end -> windowCountByEnd.computeIfPresent(end, (_, count) -> count == 1 ? null : count - 1));
            WindowEntry.lagSeconds(oldEntry)
                    .ifPresent(
                            lag -> seriesCountByLag.computeIfPresent(lag, (_, count) -> count == 1 ? null : count - 1));
            evictableNames.remove(name);
        }
    }

    /** Returns when the entry is due or expires through the setting {@code forgetAfter}, whichever comes first. */
    private static long wakeTime(StateEntry entry) {
        return Math.min(entry.due(), Expiry.expiresAt(entry.value()));
    }
}
