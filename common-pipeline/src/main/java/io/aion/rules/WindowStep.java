package io.aion.rules;

import io.aion.kanban.Kanban;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Advances the event time of one series of a {@code window} rule. A series consists of the kanban that share a value of
 * the {@code by} field. Event time comes from the kanban, and is in epoch milliseconds.
 *
 * <p>The constructor loads the series, {@link #advance} collects the due results in {@link #outputs}, and
 * {@link #toStateEntry} returns the state to store. The outputs are the same whether a timer or a later kanban reveals
 * that the time has passed.
 *
 * <p>A window is due {@link WindowSettings#waitMillis} after its end, which leaves time for late kanban. If another
 * window rule feeds this one, a due window also waits for that upstream rule's pending results. An <em>interim
 * result</em> reports a window that is still open.
 *
 * <p>A field's value is held until the next kanban replaces it. {@link WindowEntry#addHeldTimeUntil} adds that duration
 * to the open windows.
 */
final class WindowStep {

    /**
     * The maximum number of empty windows that are emitted for one gap between kanban: about a day of one-minute
     * windows. A clock that jumps by years would produce millions.
     */
    private static final int MAX_EMPTY_WINDOWS = 1_500;
    /** The maximum number of interim results per gap, since only the newest matter. */
    private static final int MAX_INTERIM_RESULTS = 100;

    /**
     * The maximum number of windows that wait for upstream rules, since each kanban rewrites all open windows of its
     * series.
     */
    private static final int MAX_WAITING_WINDOWS = 200;

    /**
     * The lag beyond which an upstream series is ignored. Such a series must have a wrong clock, and waiting for it
     * would block all others.
     */
    private static final long MAX_LAG_MILLIS = 3_600_000;

    /** The interval at which a waiting window checks the upstream rules again. */
    private static final long RECHECK_INTERVAL_MILLIS = 1_000;

    final WindowEntry windows;
    final List<RuleOutput> outputs = new ArrayList<>(0);
    final OriginPresence presence;
    private final WindowSettings settings;
    private final boolean emitsEmptyWindows;
    /** The interval of interim results, or 0 for none. */
    private final long interimIntervalMillis;

    private final UpstreamWindows upstream;
    private final int maxWaitingWindows;

    /**
     * The event time of the next check while the first window is due but waits for an upstream rule; otherwise
     * {@link Long#MIN_VALUE}.
     */
    private long recheckTime = Long.MIN_VALUE;

    WindowStep(WindowSettings settings, UpstreamWindows upstream, RuleState state, String entryName) {
        this.upstream = upstream;
        // Waiting windows enlarge the rule's state, so allow only few if it is already large.
        maxWaitingWindows = state.hasSpareCapacity() ? MAX_WAITING_WINDOWS : 2;
        this.settings = settings;
        presence = new OriginPresence(settings, state);
        windows = new WindowEntry(state.value(entryName), settings.waitMillis);
        // An entry from previous settings, or that of an earlier series (see WindowRule), emits no empty windows and no
        // interim results.
        boolean isCurrent = settings.isCurrent(entryName);
        emitsEmptyWindows = isCurrent && settings.emitsEmptyWindows;
        interimIntervalMillis = isCurrent ? settings.interimIntervalMillis : 0;
    }

    /** Returns whether a gap of this length would produce too many empty windows or interim results. */
    boolean isLongGap(long millis) {
        return hasTooManyEmptyWindows(millis)
                || (interimIntervalMillis > 0 && millis / interimIntervalMillis > MAX_INTERIM_RESULTS);
    }

    /** Emits everything that is due up to the given event time. */
    void advance(long time) {
        if (emitsEmptyWindows && !windows.openWindows.isEmpty()) {
            // Open the empty windows up to this time. If there would be too many, skip to the window that contains it.
            if (hasTooManyEmptyWindows(time - windows.lastWindow().end())) {
                windows.getOrOpenWindow(time, settings.boundaries);
            }
            while (windows.lastWindow().end() <= time) {
                windows.getOrOpenWindow(windows.lastWindow().end(), settings.boundaries);
            }
        }
        if (interimIntervalMillis > 0 && !windows.openWindows.isEmpty()) {
            // After a long gap, skip all but the newest interim results.
            windows.addHeldTimeUntil(
                    Math.min(
                            time - MAX_INTERIM_RESULTS * interimIntervalMillis,
                            windows.lastWindow().end()),
                    settings);
        }
        while (Math.min(nextCloseTime(), nextInterimTime()) <= time) {
            // Handle the earlier event: the close of the first window, or the next interim result.
            long interimTime = nextInterimTime();
            if (nextCloseTime() <= interimTime && awaitsUpstream(windows.firstWindow())) {
                recheckTime = time + RECHECK_INTERVAL_MILLIS;
            } else if (nextCloseTime() <= interimTime) {
                closeFirstWindow();
            } else {
                windows.addHeldTimeUntil(interimTime, settings);
                windows.windowAt(interimTime)
                        .filter(window -> window.start() < interimTime)
                        .ifPresent(window -> emit(window, interimTime));
            }
        }
    }

    /** Returns whether a due window is waiting for an upstream rule. */
    boolean isWaitingForUpstream() {
        return recheckTime != Long.MIN_VALUE;
    }

    /**
     * Makes the timer check the upstream rules again immediately. Otherwise a steady flow of kanban would postpone that
     * check forever.
     */
    void recheckNow() {
        recheckTime = Long.MIN_VALUE;
    }

    /**
     * Moves the series back to an earlier time, after its source's clock was set back. The window that contains the
     * time stays open. So does the next window, unless the time lies in a span that was already emitted. All later open
     * windows are emitted as they are.
     */
    void setBack(long time) {
        boolean isInClosedWindow = time < windows.closedUntil;
        long latestKeptStart = isInClosedWindow ? time : settings.boundaries.end(time);
        Map<Long, WindowEntry.Window> laterWindows = windows.openWindows.tailMap(latestKeptStart, false);
        laterWindows.values().forEach(window -> emit(window, window.end()));
        laterWindows.clear();
        if (isInClosedWindow) {
            windows.closedUntil = Long.MIN_VALUE;
            windows.closedFrom = Long.MIN_VALUE;
        }
        windows.latestEventTime = time;
        windows.heldUntil = time;
    }

    /**
     * Returns the state entry with its next timer.
     *
     * @param reachedEventTime the event time that the series has reached
     */
    StateEntry toStateEntry(long reachedEventTime, long now) {
        if (windows.openWindows.isEmpty()) {
            return new StateEntry(windows.toStoredValue(), StateEntry.NEVER, true);
        }
        windows.wakeAt = Math.min(
                Math.min(nextCloseTime(), nextInterimTime()),
                emitsEmptyWindows ? windows.lastWindow().end() : StateEntry.NEVER);
        return new StateEntry(windows.toStoredValue(), now + windows.wakeAt - reachedEventTime, false);
    }

    private boolean hasTooManyEmptyWindows(long millis) {
        return emitsEmptyWindows
                && millis / (windows.lastWindow().end() - windows.lastWindow().start()) > MAX_EMPTY_WINDOWS;
    }

    private long nextCloseTime() {
        return windows.openWindows.isEmpty()
                ? StateEntry.NEVER
                : Math.max(recheckTime, windows.firstWindow().end() + settings.waitMillis);
    }

    private boolean awaitsUpstream(WindowEntry.Window window) {
        return windows.openWindows.size() <= maxWaitingWindows
                && upstream.hasPending(Math.max(windows.closedUntil, window.start() - MAX_LAG_MILLIS), window.end());
    }

    /** Returns the event time of the next interim result, or {@link StateEntry#NEVER}. */
    private long nextInterimTime() {
        if (interimIntervalMillis == 0 || windows.openWindows.isEmpty()) {
            return StateEntry.NEVER;
        }
        long interimTime = (Math.floorDiv(windows.heldUntil, interimIntervalMillis) + 1) * interimIntervalMillis;
        return interimTime < windows.lastWindow().end() ? interimTime : StateEntry.NEVER;
    }

    private void closeFirstWindow() {
        WindowEntry.Window window = windows.firstWindow();
        windows.addHeldTimeUntil(window.end(), settings);
        windows.openWindows.remove(window.start());
        if (windows.closedUntil == Long.MIN_VALUE) {
            windows.closedFrom = window.start();
        }
        windows.closedUntil = window.end();
        emit(window, window.end());
    }

    /**
     * Emits a window's result. Its event time is the last millisecond that it covers, so that a longer window
     * downstream counts it in the right span.
     *
     * @param until the window's end, or an earlier time for an interim result
     */
    private void emit(WindowEntry.Window window, long until) {
        boolean isInterim = until < window.end();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("window.start", RuleTimeFormat.format(window.start()));
        fields.put("window.end", RuleTimeFormat.format(window.end()));
        if (settings.includesDay) {
            fields.put(
                    "window.day",
                    LocalDate.ofInstant(Instant.ofEpochMilli(window.start()), settings.zone)
                            .toString());
            fields.put("window.seconds", Decimals.toSeconds(until - window.start()));
        }
        if (settings.interimIntervalMillis > 0) {
            fields.put("window.open", isInterim);
        }
        fields.putAll(windows.group);
        Long sumIfEmpty = settings.emitsEmptyWindows ? 0L : null;
        settings.functionsByField.forEach((field, functions) -> functions.forEach(function ->
                fields.put(field + "." + function, window.tally(field).result(function, sumIfEmpty))));
        Map<String, Object> faults = new LinkedHashMap<>();
        settings.functionsByField.forEach((field, functions) -> {
            if (window.tally(field).fault() instanceof Object reason) {
                functions.forEach(function -> faults.put(field + "." + function, reason));
                fields.put("machine.faults", faults);
            }
        });
        long length = window.end() - window.start();
        settings.functionsByField.keySet().stream().filter(settings::isCounter).forEach(field -> {
            long measuredMillis = window.tally(field).increaseMillis();
            // After a gap in the readings, the increase covers more than this window. If its period exceeds the
            // window's length by over 10 %, report that period. The increase can't be divided among the windows: it is
            // unknown when the counter rose, and the earlier windows are closed.
            if (measuredMillis > length + length / 10) {
                fields.put(field + ".increaseSeconds", Decimals.toSeconds(measuredMillis));
            }
        });
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(Metadata.nest(fields));
        // Behind machines that are read regularly, a null means missing readings, even if the result names no machine.
        if (!metadata.containsKey("machine")
                && !settings.sources.maxGapMillisBySender().isEmpty()) {
            fields.keySet().stream()
                    .filter(path -> fields.get(path) == null)
                    .forEach(path -> BadValues.record(metadata, path, ""));
        }
        if (isMachineAbsent(window, until)) {
            settings.functionsByField.forEach((field, functions) -> functions.stream()
                    .map(function -> field + "." + function)
                    .filter(path -> fields.get(path) != null)
                    .forEach(path -> BadValues.record(metadata, path, "")));
        }
        // A result that is null for lack of computed values has failed like them.
        FailedFields failed = new FailedFields(Map.of());
        settings.functionsByField.forEach((field, functions) -> functions.stream()
                .filter(_ -> window.tally(field).hasFailed())
                .forEach(function -> failed.add(field + "." + function, null)));
        failed.mark(metadata);
        outputs.add(RuleOutput.of(
                Kanban.empty(), isInterim ? WindowSettings.INTERIM_KEY : Kanban.DEFAULT_KEY, metadata, until - 1));
    }

    /** Returns whether a window is empty although a reading was due. Its zeros then do not show that all is well. */
    private boolean isMachineAbsent(WindowEntry.Window window, long until) {
        return settings.functionsByField.keySet().stream()
                        .noneMatch(field -> window.tally(field).hasKanban())
                && presence.isAnyAbsent(windows, window.start(), until);
    }
}
