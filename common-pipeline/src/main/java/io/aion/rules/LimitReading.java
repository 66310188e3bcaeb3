package io.aion.rules;

import io.aion.rules.AlarmEntry.Phase;
import io.aion.rules.AlarmReading.MachineTime;
import io.aion.rules.LimitEntryKey.Kind;
import io.aion.rules.LimitEntryKey.Machine;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks one reading of a machine against its limits, for a {@link LimitRule}. Each limit is a row of the limits file,
 * and applies to one tag, a named value in the reading. A full reading has all tags, and a partial one only some.
 *
 * <p>Only values that change an alarm are passed to {@link AlarmReading}, each as a small kanban. A normal value
 * therefore costs only a few lookups, and a tag within its limits has no state. If the machine's name has changed,
 * {@link FormerNames} moves its alarms to the new name.
 *
 * <p>Checking a value against a limit gives its <em>side</em>: OK, LOW, HIGH or INVALID. An alarm is pending during its
 * delay, then raised, and finally "clearing" during its clear delay. Its shelf is a separate state entry that exists
 * while an operator suppresses the alarm. An alarm may also have an {@link Expiry}, the time at which it is removed.
 *
 * <p>Each limit also gets a mark, a {@link LastReading} constant that says whether the limit could be checked:
 *
 * <ul>
 *   <li>CHECKED: it was checked.
 *   <li>SUPPRESSED: it is off, because its {@code while} condition is false.
 *   <li>NULL, INVALID: the value is null, or it is non-numeric or reported as bad.
 *   <li>WAITING: no reading has included the tag since the limits changed.
 *   <li>MISSING, STALE: the readings lack the tag, or the tag has stopped arriving.
 *   <li>DEPENDENT: another tag, which supplies the condition or a bound, is bad or missing.
 *   <li>UNREACHABLE: the tag is a boolean, and neither false nor true can violate one of the bounds.
 *   <li>UNREADABLE: the limit has no direction, and its tag is analog.
 * </ul>
 */
final class LimitReading {

    /**
     * The limit of the overflow alarm. That single alarm reports all violations for which the state has no free entry.
     * A reading with such violations is not rejected, because it may also clear other alarms.
     */
    static final Limit OVERFLOW_LIMIT = Limit.of(
            "(further tags)",
            null,
            BigDecimal.ZERO,
            BigDecimal.ZERO,
            0,
            "high",
            "Further tags are beyond their limits, but one rule holds only " + LimitRule.MAX_ACTIVE_ALARMS
                    + " alarms; divide its file among several rules");

    /**
     * How often a raised alarm stores the time of its latest value. That time keeps an older value from another sender
     * from clearing the alarm.
     */
    private static final long TIME_SAVE_INTERVAL_MILLIS = 10_000;

    /**
     * The tags that came from an MQTT topic, a camera or a window rule. Several such origins may share one machine
     * name, so {@link MixingDetector} checks that their values are not mixed.
     */
    final List<String> tagsToCheckForMixing = new ArrayList<>();

    private final LimitRule rule;
    private final RuleState state;
    private final RuleInput input;
    private final Map<String, @Nullable Object> machineInfo;
    /** The field that identifies the machine, with its value; empty for an unnamed machine. */
    private final Map<String, Object> machineGroup;

    private final long now;
    private final Machine machine;
    /** The name of the state entry that holds the machine's time and its {@link LastReading}. */
    private final String clockEntryName;

    private final MachineTime machineTime;
    private final Step result = Step.mutable();
    private final FormerNames formerNames;

    private int freeEntryCount;
    /** The number of violations in this reading that did not fit into the state. */
    private long overflowCount;

    LimitReading(
            LimitRule rule,
            RuleState state,
            RuleInput input,
            Map<String, Object> machineGroup,
            List<Machine> formerKeys,
            long now) {
        this.rule = rule;
        this.state = state;
        this.input = input;
        this.machineGroup = machineGroup;
        formerNames = new FormerNames(rule, state, input, machineGroup, formerKeys, result);
        this.now = now;
        machineInfo = MachineId.machineInfo(input.metadata());
        machine = Machine.of(rule.series, machineGroup);
        freeEntryCount = LimitRule.MAX_ACTIVE_ALARMS - state.unevictableCount();
        clockEntryName = machine.clock(input).name();
        machineTime = new AlarmReading(rule.settings, state, clockEntryName, input).advanceMachineClock();
    }

    /**
     * Checks the reading against each of the machine's limits. Updates their alarms, and stores one mark per limit that
     * says whether it could be checked.
     *
     * @param deviceSource see {@link LastReading#deviceSource}
     */
    Step checkLimits(@Nullable String deviceSource) {
        if (state.value(clockEntryName).isEmpty()) {
            // This is the first reading under the machine's current name.
            formerNames.retire(now);
        }
        LimitTable.Rows rows = rule.limits.rowsOf(rule.machineName(machineGroup));
        LastReading previous = LastReading.of("", state.value(clockEntryName));
        char[] marks = previous.marksFor(rows);
        String offlineReason = Objects.toString(machineInfo.get("offline"), "");
        // A live reading is a current one from a reachable machine. Only in such a reading does a null value mean that
        // the tag is broken.
        boolean isLive = offlineReason.isEmpty() && !Boolean.TRUE.equals(machineInfo.get("history"));
        boolean isPartial = Boolean.TRUE.equals(machineInfo.get("partial"));
        boolean isFull = PartialReadings.isFull(input.metadata());
        // Include the minor changes, those within the connector's deadband, because they may cross a limit.
        Map<String, @Nullable Object> values = PartialReadings.withMinorChanges(input.metadata());
        Map<String, @Nullable Object> faults = isLive ? BadValues.recorded(values) : BadValues.withoutReason(values);
        boolean mayMixOrigins = Stream.of("mqtt", "camera", "window").anyMatch(values::containsKey);
        Predicate<String> mayHaveEntry = entryExistenceTest(marks.length);
        TagMemory memory = new TagMemory(previous, values, faults, input.arrivedAt(), rule.settings.delayMillis);
        // Many limits may test the bits or fault codes of one integer (a PLC word). If that word is invalid, only the
        // most urgent of these limits raises an alarm. The map's key is the word with its invalid value.
        Map<Map.Entry<TagPath, Object>, Limit> invalidWords = new LinkedHashMap<>();
        for (int i = 0; i < marks.length; i++) {
            Limit listedRow = rows.limits().get(i);
            Limit row = memory.isOwnTag(listedRow.path()) ? listedRow.withoutWord() : listedRow;
            // A row may take its condition or a bound from other tags. resolve() fills in their values.
            boolean dependsOnTags = row.terms().dependsOnTags();
            Limit limit = dependsOnTags ? memory.resolve(row) : row;
            Object value = limit.valueIn(values, faults);
            if (mayMixOrigins && value != null) {
                tagsToCheckForMixing.add(limit.tag());
            }
            boolean isStale = memory.recordArrival(row.path(), value != null);
            // The limit's condition or bound may change in a reading that lacks the tag, so use the tag's last value.
            // updateValue() runs even if the value is present, because that call also stores the value.
            if (dependsOnTags
                    && memory.updateValue(row.path()) instanceof Object lastValue
                    && value == null
                    && memory.affects(row)) {
                value = lastValue;
            }
            if (row.terms().comparison().isAssumed() && memory.refutes(row, value)) {
                marks[i] = LastReading.UNREADABLE;
                continue;
            }
            if (limit.isOff()) {
                marks[i] = value == null && isFull ? LastReading.MISSING : LastReading.SUPPRESSED;
                value = Objects.requireNonNullElse(value, Limit.NULL_VALUE);
            } else if (value instanceof Limit.Unknown(String reason) && reason.isEmpty()) {
                // An Unknown without a reason is a plain null, which neither raises nor clears an alarm.
                marks[i] = isLive ? LastReading.NULL : marks[i];
                value = null;
            } else if (value != null) {
                marks[i] = markOf(limit, value);
            } else if (isFull
                    || marks[i] == LastReading.SUPPRESSED
                    || (!isPartial && marks[i] == LastReading.WAITING)) {
                // The reading lacks the tag, and the tag is not known to be merely unchanged.
                marks[i] = isStale && !isFull ? LastReading.STALE : LastReading.MISSING;
            }
            // Even without a value, a running delay may end with this reading.
            boolean mayChange = value != null
                    || limit.delayMillis() > 0
                    || limit.terms().clearDelayMillis() > 0
                    || marks[i] == LastReading.INVALID;
            if (marks[i] == LastReading.INVALID && value != null && limit.isBitOrCode() && canRaiseFault(limit)) {
                TagPath invalidTag =
                        row.path().word() instanceof TagPath word && word.valueIn(values) != null ? word : row.path();
                invalidWords.merge(Map.entry(invalidTag, value), limit, Limit::moreUrgent);
            } else if (mayChange
                    && (mayHaveEntry.test(limit.key())
                            || (value != null && !limit.sideOf(value, Limit.OK).equals(Limit.OK)))) {
                updateAlarm(limit, value, marks[i] == LastReading.CHECKED && offlineReason.isEmpty() && !isStale);
            }
        }
        invalidWords.forEach((wordAndValue, limit) -> updateAlarm(limit, wordAndValue.getValue(), false));
        // The overflow alarm clears only after a full reading, and only if the state has free entries again.
        if (overflowCount > 0 || (freeEntryCount > 0 && !isPartial && offlineReason.isEmpty())) {
            updateAlarm(OVERFLOW_LIMIT, overflowCount, true);
        }
        LastReading current = new LastReading(
                "",
                input.arrivedAt(),
                rule.maxGapMillis(input),
                offlineReason,
                rows.hash(),
                new String(marks),
                memory.lastValues,
                memory.arrivalTimes,
                memory.seenTags,
                deviceSource);
        result.written()
                .put(
                        clockEntryName,
                        new StateEntry(
                                Metadata.with(
                                        machineTime.clockEntry().value(), LastReading.KEY, current.toStoredValue()),
                                StateEntry.NEVER,
                                true));
        return state.withEvictions(result);
    }

    /**
     * Returns a quick test for whether a limit key may have a state entry. The test avoids building an entry name for
     * each limit. If the state has more entries than there are limits, that saves nothing, and the test accepts every
     * key.
     */
    private Predicate<String> entryExistenceTest(int limitCount) {
        if (state.entries().size() > limitCount) {
            return _ -> true;
        }
        Set<String> keys =
                rule.keysOf(state, Kind.ALARM).map(LimitEntryKey::subject).collect(Collectors.toSet());
        return keys::contains;
    }

    /**
     * Returns whether this limit's alarm may report a sensor fault. It may not while the alarm is pending, raised or
     * shelved (suppressed) because of a valid value.
     */
    private boolean canRaiseFault(Limit limit) {
        LimitEntryKey key = machine.alarm(limit.key());
        return Stream.of(key.name(), key.shelfName())
                .map(state::value)
                .allMatch(entry -> entry.isEmpty() || AlarmEntry.sideOf(entry).equals(Limit.INVALID));
    }

    private static char markOf(Limit limit, Object value) {
        if (!(value instanceof Number || value instanceof Boolean)) {
            return LastReading.INVALID;
        }
        if (Double.isNaN(limit.low()) || Double.isNaN(limit.high())) {
            return LastReading.DEPENDENT;
        }
        return value instanceof Boolean && !limit.unreachableSides(false, true).isEmpty()
                ? LastReading.UNREACHABLE
                : LastReading.CHECKED;
    }

    /**
     * Updates the alarm of one limit.
     *
     * @param receivedValue the tag's value, or null if this reading has none
     * @param isLastValueValid whether the tag's last value is still valid, in case this reading omits the tag
     */
    private void updateAlarm(Limit limit, @Nullable Object receivedValue, boolean isLastValueValid) {
        LimitEntryKey key = machine.alarm(limit.key());
        String entryName = key.name();
        Map<String, @Nullable Object> entry = state.value(entryName);
        String raisedSide = AlarmEntry.hasPhase(entry, Phase.RAISED) ? AlarmEntry.sideOf(entry) : Limit.OK;
        // A value can't end an alarm while the bound that it violated is unknown.
        boolean isBoundUnknown = !entry.isEmpty()
                && limit.isBoundUnknown(AlarmEntry.sideOf(entry))
                && limit.sideOf(receivedValue, raisedSide).equals(Limit.OK);
        Object value = isBoundUnknown ? null : receivedValue;
        // Without a valid value, cancel the clear delay by treating the tag as null.
        if (value == null && !isLastValueValid && entry.containsKey("clearing")) {
            value = Limit.NULL_VALUE;
        }
        if (entry.isEmpty() && value != null && formerNames.adoptAlarm(limit, value, key)) {
            return;
        }
        if (!affectsAlarm(entry, limit, value, raisedSide)
                || (wasRaisedByMissingRow(entry, limit)
                        && limit.sideOf(value, raisedSide).equals(Limit.OK))) {
            return;
        }
        if (entry.isEmpty() && !limit.equals(OVERFLOW_LIMIT) && freeEntryCount-- <= 0) {
            overflowCount++;
            return;
        }
        RuleInput tagInput =
                input.with(rule.buildAlarmKanban(input.metadata(), limit, value, raisedSide, input.sender()));
        boolean isMachineSpecific = rule.limits.hasMachineSpecificRow(rule.machineName(machineGroup), limit.key());
        result.merge(new AlarmReading(
                        rule.settings, entry.isEmpty() ? formerNames.moveShelf(limit, key) : state, entryName, tagInput)
                .evaluateLimit(limit, isMachineSpecific, value, limit.groupOn(machineGroup), machineTime, now));
    }

    /**
     * Returns whether the value affects the tag's alarm, so that its entry must be updated. An omitted tag counts as
     * unchanged, but its delay continues. Only a valid value can clear an alarm.
     */
    private boolean affectsAlarm(
            Map<String, @Nullable Object> entry, Limit limit, @Nullable Object value, String raisedSide) {
        if (AlarmEntry.hasPhase(entry, Phase.PENDING)) {
            return machineTime.time() >= Metadata.getLong(entry, "deadline")
                    || (value != null && !limit.sideOf(value, raisedSide).equals(AlarmEntry.sideOf(entry)))
                    || (value != null
                            && !value.equals(
                                    Metadata.asObject(entry.get("metadata")).get(LimitRule.VALUE_FIELD)));
        }
        String side = limit.sideOf(value, raisedSide);
        if (entry.containsKey("clearing")) {
            return machineTime.time() >= Metadata.getLong(entry, "deadline")
                    || limit.isOff()
                    || (value != null && !side.equals(Limit.OK));
        }
        if (value == null || raisedSide.equals(Limit.OK)) {
            return value != null && !side.equals(raisedSide);
        }
        // The alarm is raised. Rewrite its entry to save the time periodically, or to cancel its expiry.
        boolean needsRewrite = machineTime.time() - TIME_SAVE_INTERVAL_MILLIS >= Metadata.getLong(entry, "latest")
                || entry.containsKey(Expiry.KEY);
        return side.equals(raisedSide) ? needsRewrite : !side.equals(Limit.INVALID);
    }

    /**
     * Returns whether the alarm was raised by a row that is missing from the limits file, but may come back. That can
     * happen while the file is invalid or partly saved. The given limit then comes from another row, and must not clear
     * the alarm.
     */
    private boolean wasRaisedByMissingRow(Map<String, @Nullable Object> entry, Limit limit) {
        if (!AlarmEntry.hasPhase(entry, Phase.RAISED)
                || (rule.limits.isCompleteFor(limit.tag()) && !entry.containsKey(Expiry.KEY))) {
            return false;
        }
        if (limit.terms().dependsOnTags()) {
            return entry.containsKey("ownRow")
                    && !rule.limits.hasMachineSpecificRow(rule.machineName(machineGroup), limit.key());
        }
        Map<String, @Nullable Object> alarmMetadata = Metadata.asObject(entry.get("metadata"));
        return (alarmMetadata.get(Limit.LOW) instanceof Number low && low.doubleValue() != limit.low())
                || (alarmMetadata.get(Limit.HIGH) instanceof Number high && high.doubleValue() != limit.high());
    }
}
