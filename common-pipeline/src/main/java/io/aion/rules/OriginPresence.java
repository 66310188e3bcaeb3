package io.aion.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells why a series of a {@code window} rule has no kanban. Either a machine or camera that fed the series is absent,
 * or its readings now belong to another series, as after a change of product.
 *
 * <p>Each series lists its {@linkplain WindowEntry#feeders feeders}. Each origin has a state entry with the periods of
 * event time in which it sent readings to any series. The last time alone would not suffice: in a backlog, a window
 * may close after the machine has returned.
 */
record OriginPresence(WindowSettings settings, RuleState state) {

    /** The name prefix of an origin's state entry. */
    static final String ENTRY_PREFIX = "origin\n";

    /** The entry key of a list in which the first and the last time of each period alternate. */
    private static final String PERIODS_KEY = "heard";

    private static final int MAX_PERIODS = 100;

    /** An origin counts as removed from the plant if it has been absent this long while others feed the series. */
    private static final long REMOVED_AFTER_MILLIS = TimeUnit.DAYS.toMillis(7);

    /** Stands for the feeders of a series that was stored without them. */
    private static final Map<String, @Nullable Object> UNKNOWN_FEEDERS = Map.of("", Map.of("sender", ""));

    /** Records a kanban's origin in its series, and returns the origin's state entry if that has changed. */
    Map<String, StateEntry> record(WindowEntry windows, RuleInput input, long time) {
        long intervalMillis = intervalOf(input.sender(), windows);
        if (!settings.emitsEmptyWindows || intervalMillis == 0) {
            windows.feeders = settings.emitsEmptyWindows ? windows.feeders : null;
            return Map.of();
        }
        // Without 'by', or with one series for each machine, no other series can get the origin's readings.
        boolean canChangeSeries = !List.of("", LimitTable.MACHINE_FIELD).contains(settings.series.by());
        boolean needsName = canChangeSeries && settings.sources.hasSeveralOrigins();
        String source = settings.sources.sourceOf(input.sender()).equals(input.sender()) ? input.sender() : "";
        String origin = !needsName
                ? ""
                : OriginResolver.PLAIN.nameOf(input.metadata(), "").isEmpty()
                        ? source
                        : settings.origins.distinctNameOf(input.metadata(), input.sender());
        Map<String, @Nullable Object> feeders = new HashMap<>(Metadata.asObject(windows.feeders));
        long since = Metadata.getLong(Metadata.asObject(feeders.get(origin)), "since", time);
        feeders.put(origin, Map.of("since", Math.min(since, time), "sender", input.sender()));
        windows.feeders = feeders;
        // A report of an outage is not a reading. A full state keeps its space for the series.
        if (!canChangeSeries
                || (needsName && origin.isEmpty())
                || BadValues.all(input.metadata()).containsValue("")
                || state.unevictableCount() >= RuleState.MAX_ENTRIES - 1) {
            return Map.of();
        }
        long windowStart = windows.getOrOpenWindow(time, settings.boundaries).start();
        List<Long> periods = extend(periodsOf(origin), time, windowStart, intervalMillis);
        // After a rollback, 0.2.0 takes the entry for a series without windows, and requires the key "latest".
        Map<String, @Nullable Object> entry = Map.of(PERIODS_KEY, periods, "latest", time);
        return Map.of(ENTRY_PREFIX + origin, new StateEntry(entry, StateEntry.NEVER, true));
    }

    /** Returns whether a feeder of the series sent nothing in this span, although a reading was due. */
    boolean isAnyAbsent(WindowEntry windows, long start, long until) {
        Map<String, @Nullable Object> feeders = windows.feeders == null ? UNKNOWN_FEEDERS : windows.feeders;
        long lastFed = Math.min(start - 1, windows.latestEventTime);
        return feeders.keySet().stream().anyMatch(origin -> {
            Map<String, @Nullable Object> feeder = Metadata.asObject(feeders.get(origin));
            long intervalMillis = intervalOf(String.valueOf(feeder.get("sender")), windows);
            long heard = lastHeard(settings.sources.hasSeveralOrigins() ? origin : "", until, lastFed);
            return intervalMillis > 0
                    && Metadata.getLong(feeder, "since", start) < until
                    && heard < start
                    && until - Math.max(heard, lastFed) > intervalMillis
                    && (origin.isEmpty() || lastFed - heard < REMOVED_AFTER_MILLIS);
        });
    }

    /** Returns the interval of a sender's readings, or 0. An unknown sender stands for all senders. */
    private long intervalOf(String sender, WindowEntry windows) {
        Map<String, Long> intervals = settings.sources.intervalBySender();
        if (intervals.containsKey(sender) || intervals.values().stream().allMatch(millis -> millis == 0)) {
            return intervals.getOrDefault(sender, 0L);
        }
        long maxGapMillis = windows.maxGapMillis > 0 ? windows.maxGapMillis : settings.sources.maxGapOfAllSenders();
        return Math.max(0, RuleSources.intervalOf(maxGapMillis));
    }

    /** Returns the end of the origin's last period that starts before the time, or else the fallback. */
    private long lastHeard(String origin, long before, long fallback) {
        List<Long> periods = periodsOf(origin);
        for (int i = periods.size() - 2; i >= 0; i -= 2) {
            if (periods.get(i) < before) {
                return periods.get(i + 1);
            }
        }
        return fallback;
    }

    private List<Long> extend(List<Long> periods, long time, long windowStart, long intervalMillis) {
        if (!periods.isEmpty() && periods.getLast() - settings.waitMillis - intervalMillis > time) {
            periods.clear(); // The source's clock was set back.
        }
        // A pause matters only if a whole window, or the span of an interim result, fits into it.
        if (periods.isEmpty()
                || (periods.getLast() < windowStart
                        && time - periods.getLast() > intervalMillis
                        && (settings.interimIntervalMillis > 0
                                || periods.getLast() < settings.boundaries.start(windowStart - 1)))) {
            periods.addAll(List.of(time, time));
        }
        periods.add(Math.max(time, periods.removeLast()));
        return List.copyOf(periods.subList(Math.max(0, periods.size() - 2 * MAX_PERIODS), periods.size()));
    }

    private List<Long> periodsOf(String origin) {
        List<Long> periods = new ArrayList<>();
        Metadata.asList(state.value(ENTRY_PREFIX + origin).get(PERIODS_KEY))
                .forEach(time -> periods.add(((Number) time).longValue()));
        return periods;
    }
}
