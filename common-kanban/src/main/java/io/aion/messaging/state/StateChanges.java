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

    private static final int MAX_NAME = 255;
    /**
     * The exclusive upper limit of a timer's time. A timer is stored as a UUIDv7, which has 48 bits for milliseconds.
     */
    private static final Instant END_OF_TIME = Instant.ofEpochMilli(1L << 48);

    private final Map<String, String> stored;
    private final String timer;
    private final Instant time;
    /** The changed entries as JSON, by name. Null marks a deletion. */
    private final Map<String, @Nullable String> values = new HashMap<>();
    /** The changed timers, by name. The value is a UUIDv7 that encodes the due time, or null for a cancelled timer. */
    private final Map<String, @Nullable String> timers = new HashMap<>();

    /**
     * Creates an empty set of changes.
     *
     * @param stored the committed values as JSON
     * @param timer the name of the timer that triggered the call, or empty
     * @param time the event time of the call
     */
    public StateChanges(Map<String, String> stored, String timer, Instant time) {
        this.stored = stored;
        this.timer = timer;
        this.time = time;
    }

    @Override
    public @Nullable Object get(String name) {
        String text = json(name);
        return text == null ? null : JsonValues.read(text.getBytes(UTF_8));
    }

    @Override
    public void set(String name, @Nullable Object value) {
        try {
            byte[] json = JsonValues.write(checkName(name), value, KanbanLimits.STANDARD);
            KanbanLimits.STANDARD.checkBytes(json.length);
            values.put(name, new String(json, UTF_8));
        } catch (BadKanban e) {
            throw new KanbanRefused("the state's entry '" + name + "' must fit into a kanban: " + e.reason());
        }
    }

    @Override
    public void delete(String name) {
        values.put(checkName(name), null);
    }

    @Override
    public List<String> names() {
        return Stream.concat(stored.keySet().stream(), values.keySet().stream())
                .filter(name -> json(name) != null)
                .distinct()
                .sorted()
                .toList();
    }

    /** Sets or replaces a timer. During a timer call, the due time must be later than that of the timer that fired. */
    public void setTimer(String name, Instant at) {
        if (at.isBefore(Instant.EPOCH) || !at.isBefore(END_OF_TIME)) {
            throw new KanbanRefused("the time of the timer '" + name + "' must be from 1970 to the year 9999");
        }
        if (!timer.isEmpty() && at.toEpochMilli() <= time.toEpochMilli()) {
            throw new KanbanRefused("the call of a timer can only set later ones, but '" + name + "' is not later");
        }
        // A fixed clock puts the due time into the UUIDv7.
        timers.put(checkName(name), KanbanId.first(Clock.fixed(at, ZoneOffset.UTC)));
    }

    /** Removes the timer with this name, if there is one. */
    public void cancelTimer(String name) {
        timers.put(checkName(name), null);
    }

    /**
     * Returns all changes as a journal record.
     *
     * @param timerCall whether a stored timer triggered the call. The record then removes that timer, unless the
     *     handler has set it again
     */
    public JournalRecord record(boolean timerCall) {
        if (timerCall) {
            timers.putIfAbsent(timer, null);
        }
        return JournalRecord.of(values, timers);
    }

    private @Nullable String json(String name) {
        return values.containsKey(name) ? values.get(name) : stored.get(name);
    }

    private static String checkName(String name) {
        if (name.isEmpty() || name.getBytes(UTF_8).length > MAX_NAME) {
            throw new KanbanRefused("the name of an entry or a timer must be a text of 1 to " + MAX_NAME + " bytes");
        }
        return name;
    }
}
