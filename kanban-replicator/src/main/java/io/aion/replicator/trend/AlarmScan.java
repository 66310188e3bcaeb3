package io.aion.replicator.trend;

import io.aion.kanban.KanbanId;
import io.aion.replicator.store.LogScan;
import io.aion.replicator.store.LogSection;
import io.aion.replicator.store.StoredKanban;
import io.aion.rules.TagValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects one page of alarm events from the kanban log. The events are the outputs of alarm rules, the built-in
 * microservices that raise and clear alarms. The scan runs backwards in time, from {@code to} (exclusive) towards
 * {@code from}. Times are milliseconds since the epoch.
 */
final class AlarmScan implements LogScan {

    /** Every alarm kanban has a field with this name. */
    static final String SEARCH_TEXT = "since";

    private static final int MAX_EVENTS = 500;

    /**
     * One page of alarm events, in no particular order.
     *
     * @param reached the start of the searched range. The next, older page ends at this time
     * @param oldest the time of the oldest kanban in the log
     * @param now the server's current time
     */
    record LoggedAlarms(List<LoggedAlarm> events, long reached, long oldest, long now) {}

    /**
     * One output of an alarm rule.
     *
     * @param sent the send time of the rule's kanban
     * @param at the time at which the alarm changed its state
     * @param measured the measurement time of the reading, if the reading comes from a machine's history; otherwise 0
     * @param fields the values of the requested metadata fields, by path
     */
    record LoggedAlarm(String id, String rule, long sent, long at, long measured, Map<String, Object> fields) {}

    private final Set<String> rules;
    private final Set<String> fieldPaths;
    private final long to;
    private final ScanBudget budget;
    private final List<LoggedAlarm> events = new ArrayList<>();
    /** The oldest time that this page covers: {@code from}, or a later time if the page ends early. */
    private long pageStart;

    AlarmScan(Set<String> rules, Set<String> fieldPaths, long from, long to, ScanBudget budget) {
        this.rules = rules;
        this.fieldPaths = fieldPaths;
        this.to = to;
        this.budget = budget;
        pageStart = from;
    }

    @Override
    public Scope scope() {
        return new Scope(List.of(LogSection.ALARMS_KEY), List.of(SEARCH_TEXT), rules);
    }

    @Override
    public boolean shouldContinue(long timeMillis) {
        // All kanban newer than this time have been received. End the page here if it is full or has taken too long. A
        // page must cover at least a millisecond, or the next page would start at the same place.
        if (timeMillis + 1 < to && (budget.isSliceOver() || events.size() >= MAX_EVENTS)) {
            pageStart = Math.max(pageStart, timeMillis + 1);
        }
        return timeMillis >= pageStart && !rules.isEmpty();
    }

    @Override
    public void add(StoredKanban kanban) {
        long sentMillis = kanban.at() / 1_000;
        if (sentMillis < to && TagValues.has(kanban.metadata(), "alarm.since")) {
            Map<String, Object> values = new HashMap<>();
            fieldPaths.forEach(path -> values.computeIfAbsent(path, _ -> TagValues.valueAt(kanban.metadata(), path)));
            // The flow ID is the ID of the kanban that started this chain of kanban, and contains its time.
            long changedAt = KanbanId.timestampMillis(kanban.flow()).orElse(sentMillis);
            // With an empty flow and a default of 0, eventTime returns only a measurement time from the metadata.
            events.add(new LoggedAlarm(
                    kanban.id(),
                    kanban.service(),
                    sentMillis,
                    changedAt,
                    TagValues.eventTime(kanban.metadata(), "", 0),
                    values));
        }
    }

    LoggedAlarms result(long oldestLogMillis, long nowMillis) {
        // Kanban arrive only roughly in order, so some may be older than this page.
        events.removeIf(event -> event.sent() < pageStart);
        return new LoggedAlarms(events, pageStart, oldestLogMillis, nowMillis);
    }
}
