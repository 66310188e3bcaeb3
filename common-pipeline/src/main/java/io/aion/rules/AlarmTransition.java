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
 * state changes for one <em>series</em>: the kanban that share a value of the {@code by} field, such as those of one
 * machine.
 *
 * <p>An alarm goes from normal to pending, is raised at its deadline, and is later cleared. The outputs are the same
 * whether a timer or a later kanban reveals that a deadline has passed.
 *
 * <p>An operator can acknowledge an alarm, which outputs and state entries call "seen". An operator can also shelve an
 * alarm, which suppresses it for a time. An alarm that is raised while shelved is muted: no kanban announces it until
 * the shelving ends.
 *
 * <p>A silence alarm is raised when kanban stop arriving. With the setting {@code limits}, each alarm watches one tag
 * (machine value) from a CSV file of limits.
 */
final class AlarmTransition {

    static final String RAISED_KEY = "raised";
    static final String CLEARED_KEY = "cleared";
    /**
     * The connection keys of the outputs that report operator actions. These outputs are always logged, but routed only
     * if {@code nextService} names their key. They therefore never reach a {@code default} target such as a mailer.
     */
    static final Set<String> OPT_IN_KEYS = Set.of("seen", "shelved", "unshelved");

    /** The extra output fields of an alarm that ends because its condition or limit was removed. */
    static final Map<String, String> REMOVED_REASON = Map.of("reason", "removed");

    // The prefixes of the state entries that hold an unacknowledged or a shelved copy of the alarm (see AlarmEntry).
    static final String UNSEEN_PREFIX = "unseen\n";
    static final String SHELF_PREFIX = "shelf\n";

    final AlarmEntry alarm;

    private final AlarmSettings settings;
    private final RuleState state;
    private final String seriesName;
    /**
     * The record of an operator's shelving, which suppresses the alarm until its deadline; null if it is not shelved.
     */
    private @Nullable AlarmEntry shelf;

    private final List<RuleOutput> outputs = new ArrayList<>(0);
    private final Map<String, StateEntry> writtenEntries = new HashMap<>();
    private final Set<String> removedNames = new HashSet<>();

    /**
     * Loads the alarm of a series.
     *
     * @param entryName the name of any entry of the series
     */
    AlarmTransition(AlarmSettings settings, RuleState state, String entryName) {
        this.settings = settings;
        this.state = state;
        seriesName = seriesNameOf(entryName);
        alarm = new AlarmEntry(state.value(seriesName));
        shelf = load(SHELF_PREFIX + seriesName);
    }

    /** Returns the name of the series that an entry belongs to, which is also the name of its main entry. */
    static String seriesNameOf(String entryName) {
        return entryName.startsWith(UNSEEN_PREFIX) || entryName.startsWith(SHELF_PREFIX)
                ? entryName.substring(entryName.indexOf('\n') + 1)
                : entryName;
    }

    /** Handles an entry's timer: forgets an expired series, ends a shelving, or completes a delay. */
    Step wake(String entryName) {
        // The caller wakes an entry at its expiry or at its timer, whichever is earlier. If that is the expiry, drop
        // the whole series.
        if (Expiry.expiresAt(state.value(entryName)) < state.dueTime(entryName)) {
            drop(alarm.latestEventTime + Expiry.idleMillis(state.value(seriesName)), Map.of("reason", "forgotten"));
            List.of(seriesName, UNSEEN_PREFIX + seriesName, SHELF_PREFIX + seriesName)
                    .forEach(this::remove);
            return new Step(outputs, writtenEntries, removedNames);
        }
        if (shelf != null && entryName.startsWith(SHELF_PREFIX)) {
            unshelve(shelf, shelf.deadline, Map.of());
        } else {
            completeDelay();
        }
        return toStep(state.dueTime(seriesName));
    }

    /** Applies an operator's action. It has no effect if the alarm no longer exists. */
    Step apply(OperatorAction action, long time, long now) {
        // With the setting 'time', the alarm's deadline is on the source's clock. An operator's action does not advance
        // that clock, so use the time of the last reading.
        processPassedDeadlines(settings.series.time().isEmpty() ? time : alarm.latestEventTime, time);
        AlarmEntry visible = visibleEntry();
        if (visible != null && action.kind() == OperatorAction.Kind.SHELVE) {
            acknowledge(visible, action.user(), time);
            shelve(visible, action, time, now);
        } else if (shelf != null && action.kind() == OperatorAction.Kind.UNSHELVE) {
            unshelve(shelf, time, Map.of("user", action.user()));
        } else if (visible != null
                && action.kind() == OperatorAction.Kind.SEEN
                && (action.since().isEmpty() || action.since().equals(RuleTimeFormat.format(visible.conditionSince)))) {
            acknowledge(visible, action.user(), time);
        }
        return state.withEvictions(toStep(state.dueTime(seriesName)));
    }

    /** Returns the outputs for dropping the series. An alarm that was announced is reported as cleared. */
    List<RuleOutput> drop(long time, Map<String, String> extraFields) {
        if (alarm.phase == Phase.RAISED && !alarm.isMuted) {
            send(alarm, alarm.kanban, CLEARED_KEY, time, extraFields);
        }
        return outputs;
    }

    /** Returns the series as it appears in the alarm list, or empty if it is not listed. */
    Optional<ListedAlarm> toListedAlarm() {
        AlarmEntry visible = visibleEntry();
        if (visible == null) {
            return Optional.empty();
        }
        ListedAlarm.Shelving shelved = shelf == null || !suppresses(shelf, visible)
                ? null
                : new ListedAlarm.Shelving(
                        Objects.requireNonNull(shelf.acknowledgement).user(),
                        RuleTimeFormat.format(shelf.deadline),
                        shelf.shelveReason);
        return Optional.of(new ListedAlarm(
                (shelved == null ? visible.phase : Phase.SHELVED).storedName(),
                priorityOf(visible).isEmpty() ? "normal" : priorityOf(visible),
                visible.text,
                RuleTimeFormat.format(visible.conditionSince),
                visible.group,
                visible.acknowledgement,
                shelved,
                visible.sender,
                settings.measuredValue(visible.kanban.metadata()),
                TagValues.measurementTime(visible.kanban.metadata())));
    }

    /**
     * Processes the alarm's deadline and the end of its shelving, in order, if they have passed.
     *
     * @param time the event time, for the alarm's deadline
     * @param deviceTime the time on this device's clock, for the shelving
     */
    void processPassedDeadlines(long time, long deviceTime) {
        // A silence alarm that has had no kanban has no event time yet, so only its timer can raise it.
        boolean isDeadlineReached =
                alarm.hasDeadline() && alarm.latestEventTime != Long.MIN_VALUE && time >= alarm.deadline;
        if (shelf != null && deviceTime >= shelf.deadline) {
            AlarmEntry endedShelf = shelf;
            if (isDeadlineReached && alarm.deadline < endedShelf.deadline) {
                completeDelay();
            }
            unshelve(endedShelf, endedShelf.deadline, Map.of());
        }
        if (isDeadlineReached) {
            completeDelay();
        }
    }

    /**
     * Raises a pending alarm, or clears an alarm whose clear delay is over. An alarm that clears unacknowledged stays
     * in the alarm list as a copy.
     */
    void completeDelay() {
        if (alarm.phase == Phase.PENDING) {
            alarm.phase = Phase.RAISED;
            alarm.isMuted = false;
            alarm.text = settings.hasLimits
                    ? alarm.valueFromLimitRow("text", settings.text)
                    : settings.formatText(alarm.kanban.metadata(), alarm.sender);
            announce(alarm.deadline);
        } else if (alarm.clearingKanban != null) {
            if (!alarm.isMuted) {
                send(alarm, alarm.clearingKanban, CLEARED_KEY, alarm.deadline, Map.of());
            }
            if (!alarm.isMuted && alarm.acknowledgement == null) {
                write(
                        UNSEEN_PREFIX + seriesName,
                        alarm.copyInPhase(Phase.CLEARED).toStateEntry(StateEntry.NEVER));
            }
            alarm.phase = Phase.NORMAL;
            alarm.clearingKanban = null;
        }
    }

    /** Sends {@code raised}, or marks the alarm as muted if it is shelved. */
    private void announce(long time) {
        alarm.acknowledgement = null;
        alarm.isMuted = shelf != null && suppresses(shelf, alarm);
        remove(UNSEEN_PREFIX + seriesName);
        if (!alarm.isMuted) {
            send(alarm, alarm.kanban, RAISED_KEY, time, Map.of());
        }
    }

    private void acknowledge(AlarmEntry visible, String user, long time) {
        if (visible.acknowledgement == null && !visible.isMuted) {
            visible.acknowledgement = new ListedAlarm.Acknowledgement(user, RuleTimeFormat.format(time));
            remove(UNSEEN_PREFIX + seriesName);
            send(visible, visible.kanban, "seen", time, Map.of("user", user));
        }
    }

    private void shelve(AlarmEntry visible, OperatorAction action, long time, long now) {
        AlarmEntry copy = visible.copyInPhase(Phase.SHELVED);
        copy.acknowledgement = new ListedAlarm.Acknowledgement(action.user(), RuleTimeFormat.format(time));
        copy.deadline = time + action.shelveMillis();
        copy.shelveReason = action.reason();
        write(SHELF_PREFIX + seriesName, copy.toStateEntry(now + action.shelveMillis()));
        send(
                copy,
                copy.kanban,
                "shelved",
                time,
                Map.of(
                        "user",
                        action.user(),
                        "reason",
                        copy.shelveReason,
                        "until",
                        RuleTimeFormat.format(copy.deadline)));
    }

    private void unshelve(AlarmEntry endedShelf, long time, Map<String, String> extraFields) {
        shelf = null;
        remove(SHELF_PREFIX + seriesName);
        send(endedShelf, endedShelf.kanban, "unshelved", time, extraFields);
        if (alarm.phase == Phase.RAISED && suppresses(endedShelf, alarm)) {
            announce(time);
            alarm.lastActionTime = time;
        }
    }

    /**
     * Adds an output.
     *
     * @param extraFields additional fields under {@code alarm}
     */
    private void send(AlarmEntry entry, Kanban trigger, String key, long time, Map<String, String> extraFields) {
        if (OPT_IN_KEYS.contains(key)) {
            alarm.lastActionTime = time;
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("state", key);
        fields.put("text", extraFields.equals(REMOVED_REASON) ? "No longer checked: " + entry.text : entry.text);
        fields.put("since", RuleTimeFormat.format(entry.conditionSince));
        if (!priorityOf(entry).isEmpty()) {
            fields.put("priority", priorityOf(entry));
        }
        if (!settings.hasLimits && settings.measuredValue(trigger.metadata()) instanceof Object value) {
            fields.put("value", value);
        }
        fields.putAll(new TreeMap<>(extraFields));
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(trigger.metadata());
        // Take the field "aion-snapshot" from the kanban that raised the alarm, so that all outputs of this alarm refer
        // to the same camera picture.
        metadata.compute("aion-snapshot", (_, _) -> entry.kanban.metadata().get("aion-snapshot"));
        fields.forEach((field, value) -> Metadata.put(metadata, "alarm." + field, value));
        // Never date an output before an operator's last action, or a downstream alarm would reject it as late.
        outputs.add(RuleOutput.of(trigger, key, metadata, Math.max(time, alarm.lastActionTime)));
    }

    private String priorityOf(AlarmEntry entry) {
        return settings.hasLimits ? entry.valueFromLimitRow("priority", settings.priority) : settings.priority;
    }

    /** Returns the entry that operators see: the raised alarm, else its unacknowledged copy, else its shelf. */
    private @Nullable AlarmEntry visibleEntry() {
        return alarm.phase == Phase.RAISED
                ? alarm
                : load(UNSEEN_PREFIX + seriesName) instanceof AlarmEntry unacknowledged ? unacknowledged : shelf;
    }

    /**
     * Returns whether a shelf suppresses an alarm. Shelving a sensor fault does not suppress a valid value beyond a
     * limit.
     */
    private boolean suppresses(AlarmEntry shelfEntry, AlarmEntry alarmEntry) {
        return !settings.hasLimits || alarmEntry.isMuted || !shelfEntry.isSensorFault() || alarmEntry.isSensorFault();
    }

    private @Nullable AlarmEntry load(String entryName) {
        StateEntry entry =
                writtenEntries.getOrDefault(entryName, state.entries().get(entryName));
        return entry == null ? null : new AlarmEntry(entry.value());
    }

    private void write(String entryName, StateEntry entry) {
        removedNames.remove(entryName);
        writtenEntries.put(entryName, entry);
    }

    private void remove(String entryName) {
        writtenEntries.remove(entryName);
        if (state.entries().containsKey(entryName)) {
            removedNames.add(entryName);
        }
    }

    /**
     * Returns the collected outputs and changes. With {@code limits}, a tag in its normal phase keeps no entry.
     *
     * @param due when the alarm's timer is due, if it has a deadline
     */
    Step toStep(long due) {
        if (settings.hasLimits && alarm.phase == Phase.NORMAL) {
            remove(seriesName);
        } else {
            write(seriesName, alarm.toStateEntry(due));
        }
        return new Step(outputs, writtenEntries, removedNames);
    }
}
