package io.aion.rules;

import io.aion.kanban.Kanban;
import io.aion.rules.AlarmEntry.Phase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One transition of an alarm, caused by an {@link AlarmReading}, a deadline or an operator. It collects the outputs and
 * state changes for one series, which is one value of the field {@code by}, such as a machine.
 *
 * <p>An alarm goes from normal to pending, is raised at its deadline, and is later cleared. An operator can acknowledge
 * it ("seen"), or shelve it, which suppresses it for a time. The outputs are the same whether a timer or a later kanban
 * reveals that a deadline has passed.
 *
 * <p>An alarm that is raised while shelved is muted: no kanban announces it until the shelving ends. A silence alarm is
 * raised when kanban stop arriving. With the setting {@code limits}, each alarm belongs to a tag (machine value) in a
 * CSV file of bounds.
 */
final class AlarmStep {

    static final String RAISED = "raised";
    static final String CLEARED = "cleared";
    /**
     * The connection keys of the outputs that report operator actions. These outputs are always logged, but routed only
     * if {@code nextService} names their key. They therefore never reach a {@code default} target such as a mailer.
     */
    static final Set<String> ON_REQUEST = Set.of("seen", "shelved", "unshelved");

    /** The extra output fields of an alarm that ends because its condition or limit was removed. */
    static final Map<String, String> REMOVED = Map.of("reason", "removed");

    // The prefixes of the state entries that hold an unacknowledged or a shelved copy of the alarm (see AlarmEntry).
    static final String UNSEEN = "unseen\n";
    static final String SHELF = "shelf\n";

    final AlarmEntry alarm;

    private final AlarmSettings settings;
    private final RuleState state;
    private final String name;
    /**
     * The record of an operator's shelving, which suppresses the alarm until its deadline; null if it is not shelved.
     */
    private @Nullable AlarmEntry shelf;

    private final List<Output> outputs = new ArrayList<>(0);
    private final Map<String, StateEntry> written = new HashMap<>();
    private final Set<String> removed = new HashSet<>();

    /**
     * Loads the alarm of a series.
     *
     * @param entry the name of any entry of the series
     */
    AlarmStep(AlarmSettings settings, RuleState state, String entry) {
        this.settings = settings;
        this.state = state;
        name = seriesOf(entry);
        alarm = new AlarmEntry(state.value(name));
        shelf = load(SHELF + name);
    }

    /** Returns the name of the series that an entry belongs to, which is also the name of its main entry. */
    static String seriesOf(String entry) {
        return entry.startsWith(UNSEEN) || entry.startsWith(SHELF) ? entry.substring(entry.indexOf('\n') + 1) : entry;
    }

    /** Handles an entry's timer: forgets an expired series, ends a shelving, or completes a delay. */
    Step wake(String entry) {
        if (Expiry.expiresAt(state.value(entry)) < state.due(entry)) {
            drop(alarm.latest + Expiry.idleMillis(state.value(name)), Map.of("reason", "forgotten"));
            List.of(name, UNSEEN + name, SHELF + name).forEach(this::remove);
            return new Step(outputs, written, removed);
        }
        if (shelf != null && entry.startsWith(SHELF)) {
            unshelve(shelf, shelf.deadline, Map.of());
        } else {
            reachDeadline();
        }
        return toStep(state.due(name));
    }

    /** Applies an operator's action. It has no effect if the alarm no longer exists. */
    Step apply(OperatorAction action, long time, long now) {
        // With the setting 'time', the alarm's deadline is on the source's clock. An operator's action does not advance
        // that clock, so use the time of the last reading.
        passDeadlines(settings.series.time().isEmpty() ? time : alarm.latest, time);
        AlarmEntry shown = shown();
        if (shown != null && action.kind() == OperatorAction.Kind.SHELVE) {
            acknowledge(shown, action.user(), time);
            shelve(shown, action, time, now);
        } else if (shelf != null && action.kind() == OperatorAction.Kind.UNSHELVE) {
            unshelve(shelf, time, Map.of("user", action.user()));
        } else if (shown != null
                && action.kind() == OperatorAction.Kind.SEEN
                && (action.since().isEmpty() || action.since().equals(Times.text(shown.since)))) {
            acknowledge(shown, action.user(), time);
        }
        return state.withEvictions(toStep(state.due(name)));
    }

    /** Returns the outputs for dropping the series. An alarm that was announced is reported as cleared. */
    List<Output> drop(long time, Map<String, String> extra) {
        if (alarm.phase == Phase.RAISED && !alarm.muted) {
            send(alarm, alarm.kanban, CLEARED, time, extra);
        }
        return outputs;
    }

    /** Returns the series as it appears in the alarm list, or empty if it is not listed. */
    Optional<ListedAlarm> listed() {
        AlarmEntry shown = shown();
        if (shown == null) {
            return Optional.empty();
        }
        ListedAlarm.Shelved shelved = shelf == null || !covers(shelf, shown)
                ? null
                : new ListedAlarm.Shelved(
                        Objects.requireNonNull(shelf.seen).user(), Times.text(shelf.deadline), shelf.reason);
        return Optional.of(new ListedAlarm(
                (shelved == null ? shown.phase : Phase.SHELVED).word(),
                priority(shown).isEmpty() ? "normal" : priority(shown),
                shown.text,
                Times.text(shown.since),
                shown.group,
                shown.seen,
                shelved,
                shown.sender,
                settings.measured(shown.kanban.metadata()),
                TagValues.measuredAt(shown.kanban.metadata())));
    }

    /**
     * Processes the alarm's deadline and the end of its shelving, in order, if they have passed.
     *
     * @param time the event time, for the alarm's deadline
     * @param deviceTime the time on this device's clock, for the shelving
     */
    void passDeadlines(long time, long deviceTime) {
        // A silence alarm that has had no kanban has no event time yet, so only its timer can raise it.
        boolean reached = alarm.hasDeadline() && alarm.latest != Long.MIN_VALUE && time >= alarm.deadline;
        if (shelf != null && deviceTime >= shelf.deadline) {
            AlarmEntry ended = shelf;
            if (reached && alarm.deadline < ended.deadline) {
                reachDeadline();
            }
            unshelve(ended, ended.deadline, Map.of());
        }
        if (reached) {
            reachDeadline();
        }
    }

    /**
     * Raises a pending alarm, or clears an alarm whose clear delay is over. An alarm that clears unacknowledged stays
     * in the alarm list as a copy.
     */
    void reachDeadline() {
        if (alarm.phase == Phase.PENDING) {
            alarm.phase = Phase.RAISED;
            alarm.muted = false;
            alarm.text = settings.hasLimits
                    ? alarm.rowValue("text", settings.text)
                    : settings.text(alarm.kanban.metadata(), alarm.sender);
            announce(alarm.deadline);
        } else if (alarm.clearing != null) {
            if (!alarm.muted) {
                send(alarm, alarm.clearing, CLEARED, alarm.deadline, Map.of());
            }
            if (!alarm.muted && alarm.seen == null) {
                write(UNSEEN + name, alarm.copy(Phase.CLEARED).entry(StateEntry.NEVER));
            }
            alarm.phase = Phase.NORMAL;
            alarm.clearing = null;
        }
    }

    /** Sends {@code raised}, or marks the alarm as muted if it is shelved. */
    private void announce(long time) {
        alarm.seen = null;
        alarm.muted = shelf != null && covers(shelf, alarm);
        remove(UNSEEN + name);
        if (!alarm.muted) {
            send(alarm, alarm.kanban, RAISED, time, Map.of());
        }
    }

    private void acknowledge(AlarmEntry shown, String user, long time) {
        if (shown.seen == null && !shown.muted) {
            shown.seen = new ListedAlarm.Seen(user, Times.text(time));
            remove(UNSEEN + name);
            send(shown, shown.kanban, "seen", time, Map.of("user", user));
        }
    }

    private void shelve(AlarmEntry shown, OperatorAction action, long time, long now) {
        AlarmEntry copy = shown.copy(Phase.SHELVED);
        copy.seen = new ListedAlarm.Seen(action.user(), Times.text(time));
        copy.deadline = time + action.millis();
        copy.reason = action.reason();
        write(SHELF + name, copy.entry(now + action.millis()));
        send(
                copy,
                copy.kanban,
                "shelved",
                time,
                Map.of("user", action.user(), "reason", copy.reason, "until", Times.text(copy.deadline)));
    }

    private void unshelve(AlarmEntry ended, long time, Map<String, String> extra) {
        shelf = null;
        remove(SHELF + name);
        send(ended, ended.kanban, "unshelved", time, extra);
        if (alarm.phase == Phase.RAISED && covers(ended, alarm)) {
            announce(time);
            alarm.actedAt = time;
        }
    }

    /**
     * Adds an output.
     *
     * @param extra additional fields under {@code alarm}
     */
    private void send(AlarmEntry entry, Kanban trigger, String key, long time, Map<String, String> extra) {
        if (ON_REQUEST.contains(key)) {
            alarm.actedAt = time;
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("state", key);
        fields.put("text", extra.equals(REMOVED) ? "No longer checked: " + entry.text : entry.text);
        fields.put("since", Times.text(entry.since));
        if (!priority(entry).isEmpty()) {
            fields.put("priority", priority(entry));
        }
        if (!settings.hasLimits && settings.measured(trigger.metadata()) instanceof Object value) {
            fields.put("value", value);
        }
        fields.putAll(new TreeMap<>(extra));
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(trigger.metadata());
        // Take the field "aion-snapshot" from the kanban that raised the alarm, so that all outputs of this alarm refer
        // to the same camera picture.
        metadata.compute("aion-snapshot", (_, _) -> entry.kanban.metadata().get("aion-snapshot"));
        fields.forEach((field, value) -> Metadata.put(metadata, "alarm." + field, value));
        // Never date an output before an operator's last action, or a downstream alarm would reject it as late.
        outputs.add(Output.of(trigger, key, metadata, Math.max(time, alarm.actedAt)));
    }

    private String priority(AlarmEntry entry) {
        return settings.hasLimits ? entry.rowValue("priority", settings.priority) : settings.priority;
    }

    /** Returns the entry that operators see: the raised alarm, else its unacknowledged copy, else its shelf. */
    private @Nullable AlarmEntry shown() {
        return alarm.phase == Phase.RAISED ? alarm : load(UNSEEN + name) instanceof AlarmEntry unseen ? unseen : shelf;
    }

    /**
     * Returns whether a shelf suppresses an alarm. Shelving a sensor fault does not suppress a valid value beyond a
     * limit.
     */
    private boolean covers(AlarmEntry shelved, AlarmEntry other) {
        return !settings.hasLimits || other.muted || !shelved.isSensorFault() || other.isSensorFault();
    }

    private @Nullable AlarmEntry load(String entry) {
        StateEntry found = written.getOrDefault(entry, state.entries().get(entry));
        return found == null ? null : new AlarmEntry(found.value());
    }

    private void write(String entry, StateEntry value) {
        removed.remove(entry);
        written.put(entry, value);
    }

    private void remove(String entry) {
        written.remove(entry);
        if (state.entries().containsKey(entry)) {
            removed.add(entry);
        }
    }

    /**
     * Returns the collected outputs and changes. With {@code limits}, a tag in its normal phase keeps no entry.
     *
     * @param due when the alarm's timer is due, if it has a deadline
     */
    Step toStep(long due) {
        if (settings.hasLimits && alarm.phase == Phase.NORMAL) {
            remove(name);
        } else {
            write(name, alarm.entry(due));
        }
        return new Step(outputs, written, removed);
    }
}
