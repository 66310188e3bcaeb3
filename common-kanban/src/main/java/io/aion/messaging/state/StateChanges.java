package io.aion.messaging.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.kanban.BadKanban;
import io.aion.kanban.JsonValues;
import io.aion.kanban.KanbanId;
import io.aion.kanban.KanbanLimits;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.State;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the uncommitted changes that one handler call makes to the state and the timers. Uses no clock and no I/O.
 */
public final class StateChanges implements State {

    private static final int MAX_NAME_BYTES = 255;
    /**
     * The exclusive upper limit of a timer's time. A timer is stored as a UUIDv7, which has 48 bits for milliseconds.
     */
    private static final Instant TIMER_TIME_LIMIT = Instant.ofEpochMilli(1L << 48);

    private final Map<String, String> committedValues;
    private final String firedTimerName;
    private final Instant eventTime;
    /** The changed entries as JSON, by name. Null marks a deletion. */
    private final Map<String, @Nullable String> changedValues = new HashMap<>();
    /** The changed timers, by name. The value is a UUIDv7 that encodes the due time, or null for a cancelled timer. */
    private final Map<String, @Nullable String> changedTimers = new HashMap<>();

    /**
     * Creates an empty set of changes.
     *
     * @param committedValues the committed values as JSON
     * @param firedTimerName the name of the timer that triggered the call, or empty
     * @param eventTime the event time of the call
     */
    public StateChanges(Map<String, String> committedValues, String firedTimerName, Instant eventTime) {
        this.committedValues = committedValues;
        this.firedTimerName = firedTimerName;
        this.eventTime = eventTime;
    }

    @Override
    public @Nullable Object get(String name) {
        String json = currentJson(name);
        return json == null ? null : JsonValues.read(json.getBytes(UTF_8));
    }

    @Override
    public void set(String name, @Nullable Object value) {
        try {
            byte[] json = JsonValues.write(checkName(name), value, KanbanLimits.STANDARD);
            KanbanLimits.STANDARD.checkBytes(json.length);
            changedValues.put(name, new String(json, UTF_8));
        } catch (BadKanban e) {
            throw new KanbanRefused(
                    "the state entry '" + name + "' must meet the same limits as a kanban: " + e.reason());
        }
    }

    @Override
    public void delete(String name) {
        changedValues.put(checkName(name), null);
    }

    @Override
    public List<String> names() {
        return Stream.concat(committedValues.keySet().stream(), changedValues.keySet().stream())
                .filter(name -> currentJson(name) != null)
                .distinct()
                .sorted()
                .toList();
    }

    /** Sets or replaces a timer. During a timer call, the due time must be later than that of the timer that fired. */
    public void setTimer(String name, Instant dueTime) {
        if (dueTime.isBefore(Instant.EPOCH) || !dueTime.isBefore(TIMER_TIME_LIMIT)) {
            throw new KanbanRefused("the time of the timer '" + name + "' must be from 1970 to the year 9999");
        }
        if (!firedTimerName.isEmpty() && dueTime.toEpochMilli() <= eventTime.toEpochMilli()) {
            throw new KanbanRefused("a timer handler can set only later timers, but '" + name
                    + "' has a due time at or before that of the timer that just fired");
        }
        // The timer's ID is a UUIDv7. A clock that is fixed at the due time puts that time into the ID.
        changedTimers.put(checkName(name), KanbanId.newFlowId(Clock.fixed(dueTime, ZoneOffset.UTC)));
    }

    /** Removes the timer with this name, if there is one. */
    public void cancelTimer(String name) {
        changedTimers.put(checkName(name), null);
    }

    /**
     * Returns all changes as a journal record.
     *
     * @param isTimerCall whether a stored timer triggered the call. The record then removes that timer, unless the
     *     handler has set it again
     */
    public JournalRecord toRecord(boolean isTimerCall) {
        if (isTimerCall) {
            changedTimers.putIfAbsent(firedTimerName, null);
        }
        return JournalRecord.of(changedValues, changedTimers);
    }

    private @Nullable String currentJson(String name) {
        return changedValues.containsKey(name) ? changedValues.get(name) : committedValues.get(name);
    }

    private static String checkName(String name) {
        if (name.isEmpty() || name.getBytes(UTF_8).length > MAX_NAME_BYTES) {
            throw new KanbanRefused(
                    "the name of a state entry or a timer must be a string of 1 to " + MAX_NAME_BYTES + " bytes");
        }
        return name;
    }
}
