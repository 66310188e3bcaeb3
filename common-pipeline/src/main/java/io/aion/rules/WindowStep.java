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
 * Advances the event time of one series (one value of {@code by}) of a {@code window} rule. The constructor loads the
 * series, {@link #advance} collects the due results in {@link #outputs}, and {@link #entry} returns the state to store.
 * The outputs are the same whether a timer or a later kanban reveals that the time has passed.
 *
 * <p>If another window rule feeds this one, a due window waits for that upstream rule's pending results.
 *
 * <em>Event time</em> is the time that comes from the kanban, in epoch milliseconds. A window is due
 * {@link WindowSettings#wait} after its end, which leaves time for late kanban. An <em>interim result</em> reports a
 * window that is still open. A field's value lasts until the next kanban, and {@link WindowEntry#holdUntil} adds that
 * duration to the open windows.
 */
final class WindowStep {

    /**
     * The maximum number of empty windows that are emitted for one gap between kanban: about a day of one-minute
     * windows. A clock that jumps by years would produce millions.
     */
    private static final int MAX_EMPTY = 1_500;
    /** The maximum number of interim results per gap, since only the newest matter. */
    private static final int MAX_SO_FAR = 100;

    /**
     * The maximum number of windows that wait for upstream rules, since each kanban rewrites all open windows of its
     * series.
     */
    private static final int MAX_WAITING = 200;

    /**
     * The lag beyond which an upstream series is ignored. Such a series must have a wrong clock, and waiting for it
     * would block all others.
     */
    private static final long MAX_LAG = 3_600_000;

    /** The interval at which a waiting window checks the upstream rules again. */
    private static final long RECHECK_MILLIS = 1_000;

    final WindowEntry windows;
    final List<Output> outputs = new ArrayList<>(0);
    private final WindowSettings settings;
    private final boolean emitEmpty;
    /** The interval of interim results, or 0 for none. */
    private final long soFar;

    private final UpstreamWindows upstream;
    private final int maxWaiting;

    /**
     * The event time of the next check while the first window is due but waits for an upstream rule; otherwise
     * {@link Long#MIN_VALUE}.
     */
    private long notBefore = Long.MIN_VALUE;

    WindowStep(WindowSettings settings, UpstreamWindows upstream, RuleState state, String name) {
        this.upstream = upstream;
        // Waiting windows enlarge the rule's state, so allow only few if it is already large.
        maxWaiting = state.hasSpareRoom() ? MAX_WAITING : 2;
        this.settings = settings;
        windows = new WindowEntry(state.value(name), settings.wait);
        // An entry from earlier settings only closes its open windows.
        boolean current = settings.isCurrent(name);
        emitEmpty = current && settings.emitEmpty;
        soFar = current ? settings.soFar : 0;
    }

    /** Returns whether a gap of this length would produce too many empty windows or interim results. */
    boolean isLongGap(long millis) {
        return hasTooManyEmpty(millis) || (soFar > 0 && millis / soFar > MAX_SO_FAR);
    }

    /** Emits everything that is due up to the given event time. */
    void advance(long time) {
        if (emitEmpty && !windows.open.isEmpty()) {
            // Open the empty windows up to this time. If there would be too many, skip to the window that contains it.
            if (hasTooManyEmpty(time - windows.last().end())) {
                windows.openAt(time, settings.spans);
            }
            while (windows.last().end() <= time) {
                windows.openAt(windows.last().end(), settings.spans);
            }
        }
        if (soFar > 0 && !windows.open.isEmpty()) {
            // After a long gap, skip all but the newest interim results.
            windows.holdUntil(Math.min(time - MAX_SO_FAR * soFar, windows.last().end()), settings);
        }
        while (Math.min(nextClose(), nextSoFar()) <= time) {
            // Handle the earlier event: the close of the first window, or the next interim result.
            long tick = nextSoFar();
            if (nextClose() <= tick && awaitsUpstream(windows.first())) {
                notBefore = time + RECHECK_MILLIS;
            } else if (nextClose() <= tick) {
                closeFirst();
            } else {
                windows.holdUntil(tick, settings);
                windows.at(tick).filter(window -> window.start() < tick).ifPresent(window -> send(window, tick));
            }
        }
    }

    /** Returns whether a due window is waiting for an upstream rule. */
    boolean waits() {
        return notBefore != Long.MIN_VALUE;
    }

    /**
     * Makes the timer check the upstream rules again immediately. Otherwise a steady flow of kanban would postpone that
     * check forever.
     */
    void recheckNow() {
        notBefore = Long.MIN_VALUE;
    }

    /**
     * Moves the series back to an earlier time, after its source's clock was set back. The open windows after that time
     * are emitted as they are. The window that directly follows the time's own window stays open, unless the time lies
     * in a window that was already emitted.
     */
    void setBack(long time) {
        boolean sentBefore = time < windows.closedUntil;
        long keptUntil = sentBefore ? time : settings.spans.end(time);
        Map<Long, WindowEntry.Window> ahead = windows.open.tailMap(keptUntil, false);
        ahead.values().forEach(window -> send(window, window.end()));
        ahead.clear();
        if (sentBefore) {
            windows.closedUntil = Long.MIN_VALUE;
            windows.closedFrom = Long.MIN_VALUE;
        }
        windows.latest = time;
        windows.heldUntil = time;
    }

    /**
     * Returns the state entry with its next timer.
     *
     * @param reached the event time that the series has reached
     */
    StateEntry entry(long reached, long now) {
        if (windows.open.isEmpty()) {
            return new StateEntry(windows.value(), StateEntry.NEVER, true);
        }
        windows.wakeAt = Math.min(
                Math.min(nextClose(), nextSoFar()), emitEmpty ? windows.last().end() : StateEntry.NEVER);
        return new StateEntry(windows.value(), now + windows.wakeAt - reached, false);
    }

    private boolean hasTooManyEmpty(long millis) {
        return emitEmpty && millis / (windows.last().end() - windows.last().start()) > MAX_EMPTY;
    }

    private long nextClose() {
        return windows.open.isEmpty()
                ? StateEntry.NEVER
                : Math.max(notBefore, windows.first().end() + settings.wait);
    }

    private boolean awaitsUpstream(WindowEntry.Window window) {
        return windows.open.size() <= maxWaiting
                && upstream.hasPending(Math.max(windows.closedUntil, window.start() - MAX_LAG), window.end());
    }

    /** Returns the event time of the next interim result, or {@link StateEntry#NEVER}. */
    private long nextSoFar() {
        if (soFar == 0 || windows.open.isEmpty()) {
            return StateEntry.NEVER;
        }
        long tick = (Math.floorDiv(windows.heldUntil, soFar) + 1) * soFar;
        return tick < windows.last().end() ? tick : StateEntry.NEVER;
    }

    private void closeFirst() {
        WindowEntry.Window window = windows.first();
        windows.holdUntil(window.end(), settings);
        windows.open.remove(window.start());
        if (windows.closedUntil == Long.MIN_VALUE) {
            windows.closedFrom = window.start();
        }
        windows.closedUntil = window.end();
        send(window, window.end());
    }

    /**
     * Emits a window's result. Its event time is the last millisecond that it covers, so that a longer window
     * downstream counts it in the right span.
     *
     * @param until the window's end, or an earlier time for an interim result
     */
    private void send(WindowEntry.Window window, long until) {
        boolean open = until < window.end();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("window.start", Times.text(window.start()));
        fields.put("window.end", Times.text(window.end()));
        if (settings.dated) {
            fields.put(
                    "window.day",
                    LocalDate.ofInstant(Instant.ofEpochMilli(window.start()), settings.zone)
                            .toString());
            fields.put("window.seconds", Decimals.seconds(until - window.start()));
        }
        if (settings.soFar > 0) {
            fields.put("window.open", open);
        }
        fields.putAll(windows.group);
        Long emptySum = settings.emitEmpty ? 0L : null;
        settings.fields.forEach((field, functions) -> functions.forEach(function ->
                fields.put(field + "." + function, window.tally(field).result(function, emptySum))));
        Map<String, Object> faults = new LinkedHashMap<>();
        settings.fields.forEach((field, functions) -> {
            if (window.tally(field).fault() instanceof Object reason) {
                functions.forEach(function -> faults.put(field + "." + function, reason));
                fields.put("machine.faults", faults);
            }
        });
        long length = window.end() - window.start();
        settings.fields.keySet().stream().filter(settings::isCounter).forEach(field -> {
            long measured = window.tally(field).increaseMillis();
            // After a gap in the readings, the increase covers more than this window. If it exceeds the window by over
            // 10 %, report its real period. The increase can't be divided among the windows: it is unknown when the
            // counter rose, and the earlier windows are closed.
            if (measured > length + length / 10) {
                fields.put(field + ".increaseSeconds", Decimals.seconds(measured));
            }
        });
        outputs.add(Output.of(
                Kanban.empty(), open ? WindowSettings.SO_FAR : Kanban.DEFAULT_KEY, Metadata.nested(fields), until - 1));
    }
}
