package io.aion.rules;

import io.aion.rules.AlarmEntry.Phase;
import io.aion.rules.AlarmReading.MachineTime;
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
 * therefore costs only a few lookups, and a tag within its limits has no state. If the machine's name has changed, this
 * class also moves its alarms to the new name.
 *
 * <p>A value's side is OK, LOW, HIGH or INVALID. An alarm is pending during its delay, then raised, and finally
 * "clearing" during its clear delay. Its shelf is a separate state entry that exists while an operator suppresses the
 * alarm. An alarm with an {@link Expiry} is removed at that time.
 *
 * <p>Each limit also gets a mark, a {@link LastReading} constant that says whether the limit could be checked:
 *
 * <ul>
 *   <li>CHECKED: it was checked.
 *   <li>SUPPRESSED: it is off, because its row is disabled or its {@code while} condition is false.
 *   <li>NULL, INVALID: the value is null, or it is non-numeric or reported as bad.
 *   <li>WAITING: no reading has included the tag since the limits changed.
 *   <li>MISSING, STALE: the readings lack the tag, or the tag has stopped arriving.
 *   <li>DEPENDENT: another tag, which supplies the condition or a bound, is bad or missing.
 *   <li>UNREACHABLE: the tag is a boolean, and neither false nor true can violate one of the bounds.
 * </ul>
 */
final class LimitReading {

    /**
     * The limit of the summary alarm, which stands for all violations that no longer fit into the state. The reading is
     * not rejected in that case, because it may also clear other alarms.
     */
    static final Limit OVERFLOW = Limit.of(
            "(further tags)",
            null,
            BigDecimal.ZERO,
            BigDecimal.ZERO,
            0,
            "high",
            "Further tags are beyond their limits, but one rule holds only " + LimitRule.MAX_TAGS
                    + " alarms; divide its file among several rules");

    /**
     * How often a raised alarm stores the time of its latest value. That time keeps an older value from another sender
     * from clearing the alarm.
     */
    private static final long TIME_SAVE_MILLIS = 10_000;

    /**
     * The tags that came from an MQTT topic, a camera or a window. {@link OriginWatch} checks them, because the machine
     * name may not distinguish their origins.
     */
    final List<String> watchedTags = new ArrayList<>();

    private final LimitRule rule;
    private final RuleState state;
    private final RuleInput input;
    private final Map<String, @Nullable Object> machineInfo;
    /** The field that identifies the machine, with its value; empty for an unnamed machine. */
    private final Map<String, Object> machine;
    private final long now;
    /** The end of the names of all state entries of this machine. */
    private final String suffix;
    /** The name of the state entry that holds the machine's time and its {@link LastReading}. */
    private final String clock;

    private final MachineTime time;
    private final Step result = Step.mutable();
    /** The entry name suffixes that this machine had under its former names. */
    private final List<String> formerSuffixes;

    private int freeEntries;
    /** The number of violations in this reading that did not fit into the state. */
    private long overflow;

    LimitReading(
            LimitRule rule,
            RuleState state,
            RuleInput input,
            Map<String, Object> machine,
            List<String> formerSuffixes,
            long now) {
        this.rule = rule;
        this.state = state;
        this.input = input;
        this.machine = machine;
        this.formerSuffixes = formerSuffixes;
        this.now = now;
        machineInfo = MachineId.info(input.metadata());
        suffix = "\n" + rule.series.name(machine);
        freeEntries = LimitRule.MAX_TAGS - state.pinnedEntries();
        clock = LimitRule.clock(input) + suffix;
        time = new AlarmReading(rule.settings, state, clock, input).machineTime();
    }

    /**
     * Checks the reading against each of the machine's limits. Updates their alarms, and stores one mark per limit that
     * says whether it could be checked.
     */
    Step step() {
        if (state.value(clock).isEmpty()) {
            // This is the first reading under the machine's current name.
            formerSuffixes.forEach(this::retire);
        }
        Limits.Rows rows = rule.limits.rowsOf(rule.name(machine));
        LastReading before = LastReading.of("", state.value(clock));
        char[] marks = before.marksFor(rows);
        String offline = Objects.toString(machineInfo.get("offline"), "");
        // A null points to a broken tag only in a live reading of a reachable machine.
        boolean nullCounts = offline.isEmpty() && !Boolean.TRUE.equals(machineInfo.get("history"));
        boolean partial = Boolean.TRUE.equals(machineInfo.get("partial"));
        boolean full = PartialReadings.isFull(input.metadata());
        // Include the minor changes, those within the connector's deadband, because they may cross a limit.
        Map<String, @Nullable Object> values = PartialReadings.withMinor(input.metadata());
        Map<String, @Nullable Object> faults = nullCounts ? Metadata.object(machineInfo.get("faults")) : Map.of();
        boolean watched = Stream.of("mqtt", "camera", "window").anyMatch(values::containsKey);
        Predicate<String> hasEntry = keysWithEntries(marks.length);
        TagMemory memory = new TagMemory(before, values, faults, input.arrived(), rule.settings.delay);
        // Many limits may test the bits or fault codes of one integer (a PLC word). If that word is invalid, only the
        // most urgent of these limits raises an alarm. The map's key is the word with its invalid value.
        Map<Map.Entry<TagPath, Object>, Limit> brokenWords = new LinkedHashMap<>();
        for (int i = 0; i < marks.length; i++) {
            Limit row = rows.limits().get(i);
            // A row may take its condition or a bound from other tags. resolve() fills in their values.
            boolean depends = row.terms().hasTags();
            Limit limit = depends ? memory.resolve(row) : row;
            Object value = limit.valueIn(values, faults);
            if (watched && value != null) {
                watchedTags.add(limit.tag());
            }
            boolean stale = memory.recordArrival(row.path(), value != null);
            // The limit's condition or bound may change in a reading that lacks the tag, so use the tag's last value.
            // The memory is called even if the value is present, because the call also stores that value.
            if (depends && memory.latest(row.path()) instanceof Object held && value == null) {
                value = held;
            }
            if (limit.isOff()) {
                marks[i] = value == null && full ? LastReading.MISSING : LastReading.SUPPRESSED;
                value = Objects.requireNonNullElse(value, Limit.NULL);
            } else if (value instanceof Limit.Unknown(String reason) && reason.isEmpty()) {
                // An Unknown without a reason is a plain null, which neither raises nor clears an alarm.
                marks[i] = nullCounts ? LastReading.NULL : marks[i];
                value = null;
            } else if (value != null) {
                marks[i] = mark(limit, value);
            } else if (full || marks[i] == LastReading.SUPPRESSED || (!partial && marks[i] == LastReading.WAITING)) {
                // The reading lacks the tag, and the tag is not known to be merely unchanged.
                marks[i] = stale ? LastReading.STALE : LastReading.MISSING;
            }
            // Even without a value, a running delay may end with this reading.
            boolean mayChange = value != null
                    || limit.delay() > 0
                    || limit.terms().clearDelay() > 0
                    || marks[i] == LastReading.INVALID;
            if (marks[i] == LastReading.INVALID && value != null && limit.isBitOrCode() && canRaiseFault(limit)) {
                TagPath source =
                        row.path().word() instanceof TagPath word && word.valueIn(values) != null ? word : row.path();
                brokenWords.merge(Map.entry(source, value), limit, Limit::moreUrgent);
            } else if (mayChange
                    && (hasEntry.test(limit.key())
                            || (value != null && !limit.side(value, Limit.OK).equals(Limit.OK)))) {
                evaluate(limit, value, marks[i] == LastReading.CHECKED && offline.isEmpty() && !stale);
            }
        }
        brokenWords.forEach((fault, limit) -> evaluate(limit, fault.getValue(), false));
        // The summary alarm clears only after a full reading, and only if the state has free entries again.
        if (overflow > 0 || (freeEntries > 0 && !partial && offline.isEmpty())) {
            evaluate(OVERFLOW, overflow, true);
        }
        LastReading last = new LastReading(
                "",
                input.arrived(),
                rule.maxGap(input),
                offline,
                rows.hash(),
                new String(marks),
                memory.lastValues,
                memory.arrivalTimes);
        result.written()
                .put(
                        clock,
                        new StateEntry(
                                Metadata.with(time.clock().value(), LastReading.KEY, last.value()),
                                StateEntry.NEVER,
                                true));
        return state.withEvictions(result);
    }

    /**
     * Returns a test for whether a limit, given by its key, may have a state entry. With few alarms, this test is
     * faster than building the entry name for each limit. With more entries than limits, it always passes.
     */
    private Predicate<String> keysWithEntries(int rows) {
        if (state.entries().size() > rows) {
            return _ -> true;
        }
        Set<String> keys = state.entries().keySet().stream()
                .filter(name -> name.startsWith(LimitRule.PREFIX))
                .map(name -> name.substring(LimitRule.PREFIX.length(), name.indexOf('\n')))
                .collect(Collectors.toSet());
        return keys::contains;
    }

    /**
     * Returns whether this limit's alarm may report a sensor fault. It may not while the alarm is pending, raised or
     * shelved (suppressed) because of a valid value.
     */
    private boolean canRaiseFault(Limit limit) {
        return Stream.of("", AlarmStep.SHELF)
                .map(prefix -> state.value(prefix + LimitRule.PREFIX + limit.key() + suffix))
                .allMatch(entry -> entry.isEmpty() || AlarmEntry.side(entry).equals(Limit.INVALID));
    }

    private static char mark(Limit limit, Object value) {
        if (!(value instanceof Number || value instanceof Boolean)) {
            return LastReading.INVALID;
        }
        if (Double.isNaN(limit.low()) || Double.isNaN(limit.high())) {
            return LastReading.DEPENDENT;
        }
        return value instanceof Boolean && !limit.unreachable(false, true).isEmpty()
                ? LastReading.CANNOT_RING
                : LastReading.CHECKED;
    }

    /**
     * Updates the alarm of one limit.
     *
     * @param received the tag's value, or null if this reading has none
     * @param checked whether the tag's last value is still valid, in case this reading omits the tag
     */
    private void evaluate(Limit limit, @Nullable Object received, boolean checked) {
        String name = LimitRule.PREFIX + limit.key() + suffix;
        Map<String, @Nullable Object> entry = state.value(name);
        String raised = AlarmEntry.is(entry, Phase.RAISED) ? AlarmEntry.side(entry) : Limit.OK;
        // A value can't end an alarm while the bound that it violated is unknown.
        boolean undecided = !entry.isEmpty()
                && limit.lacksBound(AlarmEntry.side(entry))
                && limit.side(received, raised).equals(Limit.OK);
        Object value = undecided ? null : received;
        // Without a valid value, cancel the clear delay by treating the tag as null.
        if (value == null && !checked && entry.containsKey("clearing")) {
            value = Limit.NULL;
        }
        if (entry.isEmpty() && value != null && adopt(limit, value, name)) {
            return;
        }
        if (!changes(entry, limit, value, raised)
                || (mayBeWrongRow(entry, limit) && limit.side(value, raised).equals(Limit.OK))) {
            return;
        }
        if (entry.isEmpty() && !limit.equals(OVERFLOW) && freeEntries-- <= 0) {
            overflow++;
            return;
        }
        RuleInput tagInput = input.with(rule.alarmKanban(input.metadata(), limit, value, raised, input.sender()));
        boolean ownRow = rule.limits.hasOwnRow(rule.name(machine), limit.key());
        result.add(
                new AlarmReading(rule.settings, entry.isEmpty() ? withFormerShelf(limit, name) : state, name, tagInput)
                        .byLimit(limit, ownRow, value, group(limit), time, now));
    }

    /**
     * Returns whether the value affects the tag's alarm, so that its entry must be updated. An omitted tag counts as
     * unchanged, but its delay continues. Only a valid value can clear an alarm.
     */
    private boolean changes(Map<String, @Nullable Object> entry, Limit limit, @Nullable Object value, String raised) {
        if (AlarmEntry.is(entry, Phase.PENDING)) {
            return time.time() >= Metadata.getLong(entry, "deadline")
                    || (value != null && !limit.side(value, raised).equals(AlarmEntry.side(entry)))
                    || (value != null
                            && !value.equals(
                                    Metadata.object(entry.get("metadata")).get(LimitRule.VALUE)));
        }
        String side = limit.side(value, raised);
        if (entry.containsKey("clearing")) {
            return time.time() >= Metadata.getLong(entry, "deadline")
                    || limit.isOff()
                    || (value != null && !side.equals(Limit.OK));
        }
        if (value == null || raised.equals(Limit.OK)) {
            return value != null && !side.equals(raised);
        }
        // The alarm is raised. Rewrite its entry to save the time periodically, or to cancel its expiry.
        boolean due =
                time.time() - TIME_SAVE_MILLIS >= Metadata.getLong(entry, "latest") || entry.containsKey(Expiry.KEY);
        return side.equals(raised) ? due : !side.equals(Limit.INVALID);
    }

    /**
     * Returns whether the alarm was raised by a different row than the given limit, and that row may come back. A row
     * may be missing only because the limits file is invalid or partly saved.
     */
    private boolean mayBeWrongRow(Map<String, @Nullable Object> entry, Limit limit) {
        if (!AlarmEntry.is(entry, Phase.RAISED) || (rule.limits.complete() && !entry.containsKey(Expiry.KEY))) {
            return false;
        }
        if (limit.terms().hasTags()) {
            return entry.containsKey("ownRow") && !rule.limits.hasOwnRow(rule.name(machine), limit.key());
        }
        Map<String, @Nullable Object> raisedBy = Metadata.object(entry.get("metadata"));
        return (raisedBy.get(Limit.LOW) instanceof Number low && low.doubleValue() != limit.low())
                || (raisedBy.get(Limit.HIGH) instanceof Number high && high.doubleValue() != limit.high());
    }

    /**
     * Removes the entries under a former name of the machine. A raised alarm gets an expiry instead: several machines
     * may have shared that name, and the right one can still {@link #adopt} the alarm.
     */
    private void retire(String former) {
        state.entries().forEach((name, entry) -> {
            if (name.endsWith(former) && name.equals(AlarmStep.seriesOf(name))) {
                if (AlarmEntry.is(entry.value(), Phase.RAISED)) {
                    AlarmEntry alarm = new AlarmEntry(entry.value());
                    // The alarm may belong to another machine that sends less often, so wait for at least the maximum
                    // gap.
                    alarm.expiry = new Expiry(Math.max(LimitRule.REMOVAL.after(), rule.maxGap(input))).renewed(now);
                    alarm.clearing = null;
                    result.written().put(name, alarm.entry(StateEntry.NEVER));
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
    private boolean adopt(Limit limit, Object value, String name) {
        for (String former : formerSuffixes) {
            String old = LimitRule.PREFIX + limit.key() + former;
            String side = AlarmEntry.side(state.value(old));
            if (AlarmEntry.is(state.value(old), Phase.RAISED)
                    && (state.value(old).containsKey(Expiry.KEY)
                            || result.written().containsKey(old))
                    && limit.side(value, side).equals(side)) {
                move(old, name, limit);
                move(AlarmStep.SHELF + old, AlarmStep.SHELF + name, limit);
                return true;
            }
        }
        return false;
    }

    /**
     * Moves a shelf from the machine's former name, for an alarm that was not raised when the name changed. Returns a
     * temporary state with only that shelf, or the unchanged state if there is no shelf to move.
     */
    private RuleState withFormerShelf(Limit limit, String name) {
        for (String former : formerSuffixes) {
            String old = LimitRule.PREFIX + limit.key() + former;
            String oldClock = LimitRule.clock(input) + former;
            if (state.value(old).isEmpty()
                    && (state.value(oldClock).isEmpty() || result.removed().contains(oldClock))) {
                move(AlarmStep.SHELF + old, AlarmStep.SHELF + name, limit);
            }
        }
        if (!(result.written().get(AlarmStep.SHELF + name) instanceof StateEntry shelf)) {
            return state;
        }
        RuleState shelved = new RuleState();
        shelved.put(AlarmStep.SHELF + name, shelf);
        return shelved;
    }

    private void move(String from, String to, Limit limit) {
        if (!state.value(from).isEmpty()) {
            AlarmEntry alarm = new AlarmEntry(state.value(from));
            alarm.group = group(limit);
            alarm.kanban = alarm.kanban.withMetadata(
                    Metadata.with(alarm.kanban.metadata(), Limits.MACHINE, rule.name(machine)));
            alarm.expiry = null;
            result.written().remove(from);
            result.removed().add(from);
            result.written().put(to, alarm.entry(state.due(from)));
        }
    }

    private Map<String, Object> group(Limit limit) {
        Map<String, Object> group = new LinkedHashMap<>(machine);
        group.putAll(limit.names());
        return group;
    }
}
