package io.aion.rules;

import io.aion.rules.AlarmEntry.Phase;
import io.aion.rules.LimitEntryKey.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the stored alarms of a {@link LimitRule} to its current limits when the rule starts. Running delays are updated
 * at once, because their tag may not be sent again before they end.
 */
final class LimitChanges {

    private final LimitRule rule;
    private final RuleState state;
    private final long now;
    /** The machines that have sent a reading under their present name. */
    private final Set<String> knownMachines;

    private final Map<String, Map<String, Limit>> limitsByMachine = new HashMap<>();
    private final Step step = Step.mutable();

    LimitChanges(LimitRule rule, RuleState state, long now) {
        this.rule = rule;
        this.state = state;
        this.now = now;
        knownMachines = rule.keysOf(state, Kind.CLOCK).map(rule::machineName).collect(Collectors.toSet());
    }

    Step adaptAlarms() {
        rule.keysOf(state, Kind.ALARM).forEach(key -> {
            AlarmEntry alarm = new AlarmEntry(state.value(key.name()));
            Limit limit = limitsByMachine
                    .computeIfAbsent(rule.machineName(key), this::limitsByKey)
                    .get(key.subject());
            if (alarm.phase == Phase.RAISED) {
                adaptRaised(key, alarm, limit);
            } else if (limit != null) {
                adaptPending(key, alarm, limit);
            } else if (hasNoInvalidRow(alarm)) {
                step.removed().add(key.name());
            }
        });
        return step;
    }

    /** A raised alarm expires if its row has left the file, or if its machine's name is no longer in use. */
    private void adaptRaised(LimitEntryKey key, AlarmEntry alarm, @Nullable Limit limit) {
        boolean isRowRemoved =
                hasNoInvalidRow(alarm) && (limit == null || (alarm.isMachineSpecific && !hasMachineSpecificRow(key)));
        if (isRowRemoved || alarm.expiry != null) {
            boolean expires = isRowRemoved || !knownMachines.contains(rule.machineName(key));
            alarm.expiry = expires ? LimitRule.REMOVAL_GRACE.renewedValue(now) : null;
            alarm.clearingKanban = null;
            write(key, alarm, dueTime(key));
        } else if (alarm.clearingKanban != null && limit != null) {
            // The alarm is waiting to clear. Cancel that if its last value violates the new limit.
            Object value = alarm.clearingKanban.metadata().get(LimitRule.VALUE_FIELD);
            if (!limit.sideOf(value, sideOf(key)).equals(Limit.OK)) {
                alarm.clearingKanban = null;
            }
            write(key, alarm, alarm.adjustDelay(0, limit.terms().clearDelayMillis(), dueTime(key), now));
        }
    }

    /** A pending alarm takes its row's new text, priority and delay, or ends if its value no longer violates that side. */
    private void adaptPending(LimitEntryKey key, AlarmEntry alarm, Limit limit) {
        Object value = alarm.kanban.metadata().get(LimitRule.VALUE_FIELD);
        if (limit.isBoundUnknown(sideOf(key))) {
            // Another tag supplies the bound, so only the next reading can tell.
            write(key, alarm, alarm.adjustDelay(limit.delayMillis(), 0, dueTime(key), now));
        } else if (!limit.sideOf(value, Limit.OK).equals(sideOf(key))) {
            step.removed().add(key.name());
        } else if (value != null) {
            alarm.kanban = rule.buildAlarmKanban(alarm.kanban.metadata(), limit, value, Limit.OK, alarm.sender);
            alarm.isMachineSpecific = hasMachineSpecificRow(key);
            write(key, alarm, alarm.adjustDelay(limit.delayMillis(), 0, dueTime(key), now));
        }
    }

    /** A row with an error may be the alarm's own, which then does not count as removed. */
    private boolean hasNoInvalidRow(AlarmEntry alarm) {
        return rule.limits.isCompleteFor(String.valueOf(alarm.kanban.metadata().get("tag")));
    }

    private boolean hasMachineSpecificRow(LimitEntryKey key) {
        return rule.limits.hasMachineSpecificRow(rule.machineName(key), key.subject());
    }

    private Map<String, Limit> limitsByKey(String machine) {
        return Stream.concat(rule.limits.limitsOf(machine).stream(), Stream.of(LimitReading.OVERFLOW_LIMIT))
                .collect(Collectors.toMap(Limit::key, row -> row, (first, _) -> first));
    }

    private String sideOf(LimitEntryKey key) {
        return AlarmEntry.sideOf(state.value(key.name()));
    }

    private long dueTime(LimitEntryKey key) {
        return state.dueTime(key.name());
    }

    private void write(LimitEntryKey key, AlarmEntry alarm, long due) {
        step.written().put(key.name(), alarm.toStateEntry(due));
    }
}
