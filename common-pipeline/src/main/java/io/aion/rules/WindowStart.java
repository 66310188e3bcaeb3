package io.aion.rules;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Adapts the stored state of a {@code window} rule when the rule starts, because its settings may have changed.
 *
 * <p>After a change of the window length, a series (the kanban with one value of {@code by}) has two entries. The old
 * entry only closes its open windows, and its successor takes new kanban. The fields' last values move to the
 * successor, so that no duration or counter increase is counted in both.
 *
 * <p>The <em>last values</em> are those that the next kanban builds on: each counter's last reading, and each field's
 * current value, whose duration {@link WindowEntry#holdUntil} adds to the open windows.
 *
 * <p>There are two clocks, both in milliseconds. Windows are measured in <em>event time</em>, which comes from the
 * kanban. {@code now} and the timers use the rule's clock. An entry's {@code wakeAt} is the event time at which its
 * timer is due, and so links the two.
 */
final class WindowStart {

    private final WindowSettings settings;
    private final RuleState state;
    private final long now;
    private final Map<String, StateEntry> written = new HashMap<>();

    WindowStart(WindowSettings settings, RuleState state, long now) {
        this.settings = settings;
        this.state = state;
        this.now = now;
    }

    /** Returns the changes to the state. */
    Step step() {
        Set<String> names = state.entries().keySet();
        names.stream().filter(this::isCurrent).forEach(this::adjust);
        // In a state from an earlier AION release, several old entries may have last values. Retire the newest entry
        // last, so that its values win.
        names.stream()
                .filter(name -> !isCurrent(name))
                .sorted(Comparator.comparingLong(name -> Metadata.getLong(state.value(name), "latest")))
                .forEach(this::retire);
        return new Step(List.of(), written, Set.of());
    }

    /** Returns whether an entry stays in use. An entry for kanban older than its series' first window always does. */
    private boolean isCurrent(String name) {
        return settings.isCurrent(name) || name.startsWith(WindowRule.EARLIER);
    }

    /** Recomputes the timer of an entry that stays in use. */
    private void adjust(String name) {
        WindowStep step = load(name);
        write(name, step.entry(reached(name, step.windows), reachedAt(name)));
    }

    /**
     * Moves the last values of an entry from earlier settings to its successor. The entry keeps its open windows until
     * they close.
     */
    private void retire(String name) {
        WindowStep step = load(name);
        WindowEntry old = step.windows;
        long reached = reached(name, old);
        // If the rule also emits empty windows, the successor must continue the sequence of windows, even if there are
        // no values to move.
        if (old.hasLastValues() || (settings.emitEmpty && !old.open.isEmpty())) {
            old.holdUntil(reached, settings);
            // The first line of a name is the window length, and the rest identifies the series.
            String successor = settings.prefix + name.substring(name.indexOf('\n') + 1);
            boolean exists = written.containsKey(successor) || state.entries().containsKey(successor);
            if (settings.isCurrent(successor) && (old.hasLastValues() || !exists)) {
                handOver(old, successor, reached, reachedAt(name));
            }
            old.retainLastValues(_ -> false, _ -> false);
        }
        write(name, step.entry(reached, reachedAt(name)));
    }

    /**
     * Copies the old entry's last values to its successor, unless the successor has newer values.
     *
     * @param reached the event time that the old entry has reached
     * @param at when it reached that time, on the same clock as {@code now}
     */
    private void handOver(WindowEntry old, String successor, long reached, long at) {
        WindowStep step = load(successor);
        WindowEntry next = step.windows;
        if (old.latest < next.latest) {
            return;
        }
        // If the length was changed back, the successor may have closed windows that end after the old entry's last
        // window. Append windows to the old entry, so that the time in between is counted.
        while (settings.emitEmpty && !old.open.isEmpty() && old.last().end() < next.closedUntil) {
            WindowEntry.Window last = old.last();
            // The new window starts where the last one ends, and has the same length.
            old.open.put(
                    last.end(), new WindowEntry.Window(last.end(), 2 * last.end() - last.start(), new HashMap<>()));
        }
        old.holdUntil(Math.max(reached, next.closedUntil), settings);
        next.continueFrom(old);
        if (!old.open.isEmpty() && (next.holdsValues() || settings.emitEmpty)) {
            next.openAt(Math.max(reached, next.closedUntil), settings.spans);
        }
        // Only an entry with an open window has a timer that tracks the event time. If the old entry has none, keep the
        // successor's time.
        write(
                successor,
                old.open.isEmpty()
                        ? step.entry(reached(successor, next), reachedAt(successor))
                        : step.entry(reached, at));
    }

    private WindowStep load(String name) {
        WindowStep step = new WindowStep(settings, UpstreamWindows.NONE, state, name);
        step.windows.retainLastValues(settings.fields::containsKey, settings::isCounter);
        return step;
    }

    /**
     * Returns the event time that a series has reached. If its timer is overdue, the result is the timer's event time,
     * since kanban for that window may still be queued.
     */
    private long reached(String name, WindowEntry windows) {
        return windows.open.isEmpty() ? windows.heldUntil : windows.wakeAt - Math.max(0, state.due(name) - now);
    }

    /** Returns when the series was at the event time {@link #reached}, on the same clock as {@code now}. */
    private long reachedAt(String name) {
        return Math.min(now, state.due(name));
    }

    private void write(String name, StateEntry entry) {
        if (!entry.equals(state.entries().get(name))) {
            written.put(name, entry);
        }
    }
}
