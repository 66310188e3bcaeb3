package io.aion.rules;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adapts the stored state of a {@code window} rule when the rule starts, because its settings may have changed.
 *
 * <p>Kanban that share a value of the {@code by} field form a <em>series</em>. After a change of the window length, a
 * series has two entries. The old entry only closes its open windows, and its successor takes new kanban.
 *
 * <p>The next kanban builds on an entry's <em>last values</em>: the last reading of each counter, and the current value
 * of each time-weighted field. These values move to the successor, so that no duration or counter increase is counted
 * in both entries.
 *
 * <p>There are two clocks, both in milliseconds. Windows are measured in <em>event time</em>, which comes from the
 * kanban. {@code now} and the timers use the caller's clock. An entry's {@code wakeAt} is the event time at which its
 * timer is due, and so links the two.
 */
final class WindowStateMigration {

    private final WindowSettings settings;
    private final RuleState state;
    private final long now;
    private final Map<String, StateEntry> writtenEntries = new HashMap<>();

    WindowStateMigration(WindowSettings settings, RuleState state, long now) {
        this.settings = settings;
        this.state = state;
        this.now = now;
    }

    /** Returns the changes to the state. */
    Step migrate() {
        // A series with UTC days moves as a whole, because a second entry would report the same 'window.day' again.
        Set<String> moved = state.entries().keySet().stream()
                .filter(name -> !state.entries().containsKey(settings.localDayName(name)))
                .collect(Collectors.toSet());
        if (moved.isEmpty()) {
            return adapt();
        }
        RuleState renamed = new RuleState();
        state.entries()
                .forEach(
                        (name, entry) -> renamed.put(moved.contains(name) ? settings.localDayName(name) : name, entry));
        renamed.apply(new WindowStateMigration(settings, renamed, now).adapt());
        return new Step(List.of(), Map.copyOf(renamed.entries()), moved);
    }

    private Step adapt() {
        Set<String> names = state.entries().keySet();
        names.stream().filter(this::isCurrent).forEach(this::adjustTimer);
        // In a state from an earlier AION release, several old entries may have last values. Retire the newest entry
        // last, so that its values win.
        names.stream()
                .filter(name -> !isCurrent(name) && !name.startsWith(OriginPresence.ENTRY_PREFIX))
                .sorted(Comparator.comparingLong(name -> Metadata.getLong(state.value(name), "latest")))
                .forEach(this::retire);
        return new Step(List.of(), writtenEntries, Set.of());
    }

    /**
     * Returns whether an entry stays in use. That is always so for the entry of an "earlier" series, which takes the
     * kanban that are older than a series' first window.
     */
    private boolean isCurrent(String name) {
        return settings.isCurrent(name) || name.startsWith(WindowRule.EARLIER_PREFIX);
    }

    /** Recomputes the timer of an entry that stays in use. */
    private void adjustTimer(String name) {
        WindowStep step = load(name);
        writeIfChanged(name, step.toStateEntry(reachedEventTime(name, step.windows), reachedClockTime(name)));
    }

    /**
     * Moves the last values of an entry from previous settings to its successor. The entry keeps its open windows until
     * they close.
     */
    private void retire(String name) {
        WindowStep step = load(name);
        WindowEntry oldEntry = step.windows;
        long reachedEventTime = reachedEventTime(name, oldEntry);
        // If the rule also emits empty windows, the successor must continue the sequence of windows, even if there are
        // no values to move.
        if (oldEntry.hasLastValues() || (settings.emitsEmptyWindows && !oldEntry.openWindows.isEmpty())) {
            oldEntry.addHeldTimeUntil(reachedEventTime, settings);
            // The first line of a name is the window length, and the rest identifies the series.
            String successorName = settings.entryPrefix + name.substring(name.indexOf('\n') + 1);
            boolean successorExists =
                    writtenEntries.containsKey(successorName) || state.entries().containsKey(successorName);
            if (settings.isCurrent(successorName) && (oldEntry.hasLastValues() || !successorExists)) {
                copyToSuccessor(oldEntry, successorName, reachedEventTime, reachedClockTime(name));
            }
            oldEntry.retainLastValues(_ -> false, _ -> false);
        }
        writeIfChanged(name, step.toStateEntry(reachedEventTime, reachedClockTime(name)));
    }

    /**
     * Copies the old entry's last values to its successor, unless the successor has newer values.
     *
     * @param reachedEventTime the event time that the old entry has reached
     * @param reachedClockTime when it reached that time, on the same clock as {@code now}
     */
    private void copyToSuccessor(
            WindowEntry oldEntry, String successorName, long reachedEventTime, long reachedClockTime) {
        WindowStep step = load(successorName);
        WindowEntry successorEntry = step.windows;
        if (oldEntry.latestEventTime < successorEntry.latestEventTime) {
            return;
        }
        // If the length was changed back, the successor may have closed windows that end after the old entry's last
        // window. Append windows to the old entry, so that the time in between is counted.
        while (settings.emitsEmptyWindows
                && !oldEntry.openWindows.isEmpty()
                && oldEntry.lastWindow().end() < successorEntry.closedUntil) {
            WindowEntry.Window lastWindow = oldEntry.lastWindow();
            // The new window starts where the last one ends, and has the same length.
            oldEntry.openWindows.put(
                    lastWindow.end(),
                    new WindowEntry.Window(
                            lastWindow.end(), 2 * lastWindow.end() - lastWindow.start(), new HashMap<>()));
        }
        oldEntry.addHeldTimeUntil(Math.max(reachedEventTime, successorEntry.closedUntil), settings);
        successorEntry.continueFrom(oldEntry);
        if (!oldEntry.openWindows.isEmpty() && (successorEntry.holdsValues() || settings.emitsEmptyWindows)) {
            successorEntry.getOrOpenWindow(Math.max(reachedEventTime, successorEntry.closedUntil), settings.boundaries);
        }
        // Only an entry with an open window has a timer that tracks the event time. If the old entry has none, keep the
        // successor's time.
        writeIfChanged(
                successorName,
                oldEntry.openWindows.isEmpty()
                        ? step.toStateEntry(
                                reachedEventTime(successorName, successorEntry), reachedClockTime(successorName))
                        : step.toStateEntry(reachedEventTime, reachedClockTime));
    }

    private WindowStep load(String name) {
        WindowStep step = new WindowStep(settings, UpstreamWindows.NONE, state, name);
        step.windows.retainLastValues(settings.functionsByField::containsKey, settings::isCounter);
        return step;
    }

    /**
     * Returns the event time that a series has reached. If its timer is overdue, the result is the timer's event time,
     * since kanban for that window may still be queued.
     */
    private long reachedEventTime(String name, WindowEntry windows) {
        return windows.openWindows.isEmpty()
                ? windows.heldUntil
                : windows.wakeAt - Math.max(0, state.dueTime(name) - now);
    }

    /** Returns when the series was at the event time {@link #reachedEventTime}, on the same clock as {@code now}. */
    private long reachedClockTime(String name) {
        return Math.min(now, state.dueTime(name));
    }

    private void writeIfChanged(String name, StateEntry entry) {
        if (!entry.equals(state.entries().get(name))) {
            writtenEntries.put(name, entry);
        }
    }
}
