package io.aion.rules;

import io.aion.rules.AlarmEntry.Phase;
import io.aion.rules.LimitEntryKey.Machine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Moves a machine's alarms and shelves to its current name, during one {@link LimitReading}. The name changes when a
 * connector is renamed, or when a second machine joins an unnamed one.
 *
 * @param machineGroup the field that identifies the machine, with its current value
 * @param formerKeys the keys that the machine had under its former names
 * @param result the reading's step, to which the changes are added
 */
record FormerNames(
        LimitRule rule,
        RuleState state,
        RuleInput input,
        Map<String, Object> machineGroup,
        List<Machine> formerKeys,
        Step result) {

    /**
     * Removes the entries under the former names. A raised alarm gets an expiry instead of being removed.
     * Several machines may have shared a former name, so the alarm's own machine needs time to take it over with
     * {@link #adoptAlarm}.
     */
    void retire(long now) {
        formerKeys.forEach(former -> retire(former, now));
    }

    private void retire(Machine former, long now) {
        state.entries().forEach((name, entry) -> {
            if (LimitEntryKey.parse(name)
                    .filter(key -> key.machine().equals(former))
                    .isPresent()) {
                if (AlarmEntry.hasPhase(entry.value(), Phase.RAISED)) {
                    AlarmEntry alarm = new AlarmEntry(entry.value());
                    // The alarm may belong to another machine that sends less often, so wait for at least the maximum
                    // gap.
                    alarm.expiry = new Expiry(Math.max(LimitRule.REMOVAL_GRACE.afterMillis(), rule.maxGapMillis(input)))
                            .renewedValue(now);
                    alarm.clearingKanban = null;
                    result.written().put(name, alarm.toStateEntry(StateEntry.NEVER));
                } else {
                    result.removed().add(name);
                }
            }
        });
    }

    /**
     * Moves a raised alarm from a former name of the machine to its current name, if the value violates the same side.
     * The alarm then stays acknowledged or shelved, and is not raised again. Returns whether an alarm was moved.
     */
    boolean adoptAlarm(Limit limit, Object value, LimitEntryKey key) {
        for (Machine former : formerKeys) {
            LimitEntryKey formerKey = former.alarm(limit.key());
            String formerName = formerKey.name();
            String side = AlarmEntry.sideOf(state.value(formerName));
            if (AlarmEntry.hasPhase(state.value(formerName), Phase.RAISED)
                    && (state.value(formerName).containsKey(Expiry.KEY)
                            || result.written().containsKey(formerName))
                    && limit.sideOf(value, side).equals(side)) {
                moveEntry(formerName, key.name(), limit);
                moveEntry(formerKey.shelfName(), key.shelfName(), limit);
                return true;
            }
        }
        return false;
    }

    /**
     * Moves a shelf from the machine's former name, for an alarm that was not raised when the name changed. Returns a
     * temporary state with only that shelf, or the unchanged state if there is no shelf to move.
     */
    RuleState moveShelf(Limit limit, LimitEntryKey key) {
        for (Machine former : formerKeys) {
            LimitEntryKey formerKey = former.alarm(limit.key());
            String formerName = formerKey.name();
            String formerClockName = former.clock(input).name();
            if (state.value(formerName).isEmpty()
                    && (state.value(formerClockName).isEmpty()
                            || result.removed().contains(formerClockName))) {
                moveEntry(formerKey.shelfName(), key.shelfName(), limit);
            }
        }
        if (!(result.written().get(key.shelfName()) instanceof StateEntry shelf)) {
            return state;
        }
        RuleState stateWithShelf = new RuleState();
        stateWithShelf.put(key.shelfName(), shelf);
        return stateWithShelf;
    }

    private void moveEntry(String from, String to, Limit limit) {
        if (!state.value(from).isEmpty()) {
            AlarmEntry alarm = new AlarmEntry(state.value(from));
            alarm.group = limit.groupOn(machineGroup);
            Map<String, @Nullable Object> metadata = new LinkedHashMap<>(alarm.kanban.metadata());
            metadata.remove("machine");
            machineGroup.forEach((field, name) -> Metadata.put(metadata, field, name));
            alarm.kanban = alarm.kanban.withMetadata(metadata);
            alarm.expiry = null;
            result.written().remove(from);
            result.removed().add(from);
            result.written().put(to, alarm.toStateEntry(state.dueTime(from)));
        }
    }
}
