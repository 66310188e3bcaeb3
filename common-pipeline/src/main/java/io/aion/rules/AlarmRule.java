package io.aion.rules;

import io.aion.kanban.Kanban;
import io.aion.rules.AlarmEntry.Phase;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code alarm} rule, which reports when a condition ({@code when}) has held for a time, or when no kanban has
 * arrived ({@code silence}).
 *
 * <p>Each series has its own alarm in a named state entry. A series is one value of the field {@code by} or, without
 * {@code by}, usually one machine. Cameras and MQTT devices count as machines. This class finds the entry for each
 * kanban. It passes readings to {@link AlarmReading}, and timers and operator actions to {@link AlarmStep}.
 *
 * <p>An alarm that belongs to no named machine uses the shared entry, whose name contains no machine.
 *
 * <p>Besides its main entry, a series may have two copies. One exists while an operator has shelved (temporarily
 * suppressed) the alarm. The other holds an alarm that cleared unacknowledged.
 *
 * <p>A machine's former name is the name that it had before its connector was renamed.
 */
sealed class AlarmRule implements Rule permits LimitRule {

    final AlarmSettings settings;
    final Series series;
    final Sources sources;
    final OriginWatch origins;
    /**
     * Whether each machine gets its own alarm without {@code by}. Otherwise a healthy machine would reset another
     * machine's delay.
     */
    private final boolean perMachine;

    AlarmRule(RuleSettings written) {
        settings = new AlarmSettings(written);
        series = settings.series;
        sources = written.context.sources();
        origins = new OriginWatch(written);
        // An upstream rule without 'by' merges the values of all machines. If all fields of the condition come from
        // such a rule, they belong to no single machine, so there is only one alarm.
        boolean joined = !settings.fields.isEmpty()
                && settings.fields.stream().map(sources::groupOf).allMatch(""::equals);
        perMachine = series.by().isEmpty() && !settings.isSilence() && !written.combines() && !joined;
    }

    @Override
    public boolean sends(String key) {
        return key.equals(AlarmStep.RAISED) || key.equals(AlarmStep.CLEARED) || AlarmStep.ON_REQUEST.contains(key);
    }

    @Override
    public long maxDelay() {
        return settings.delay + settings.clearAfter;
    }

    /** Clears the alarms that no longer match the settings, and adapts the timers of the others. */
    @Override
    public Step start(RuleState state, long now) {
        String prefix = settings.entryPrefix() + series.prefix();
        Predicate<String> isCurrent =
                name -> series.by().isEmpty() && !perMachine ? name.equals(prefix) : name.startsWith(prefix);
        Step dropped = drop(state, isCurrent.negate(), now, AlarmStep.REMOVED);
        Map<String, StateEntry> written = new HashMap<>();
        state.entries().forEach((name, entry) -> {
            if (isCurrent.test(name)) {
                AlarmEntry alarm = new AlarmEntry(entry.value());
                long due = alarm.adjustWait(settings.delay, settings.clearAfter, entry.due(), now);
                alarm.expiry = settings.expiry.adjusted(entry.value(), now);
                if (due != entry.due()
                        || !Objects.equals(alarm.expiry, entry.value().get(Expiry.KEY))) {
                    written.put(name, alarm.entry(due));
                }
            }
        });
        // A silence alarm without 'by' starts counting before the first kanban.
        if (settings.isSilence() && series.by().isEmpty() && state.value(prefix).isEmpty()) {
            AlarmEntry alarm = new AlarmEntry(Map.of());
            alarm.startPending(now, settings.delay);
            written.put(prefix, alarm.entry(alarm.deadline));
        }
        return new Step(dropped.outputs(), written, dropped.removed());
    }

    @Override
    public Step receive(RuleState state, RuleInput received, long now) {
        String machine = perMachine ? machineOf(state, received) : "";
        boolean hasMachine = !machine.isEmpty();
        RuleInput input = hasMachine ? MachineId.withName(received, machine) : series.withIdentity(received);
        OperatorAction action = OperatorAction.of(input, series).orElse(null);
        Map<String, Object> group = hasMachine ? Map.of(Limits.MACHINE, machine) : series.group(input.metadata());
        String entryName =
                hasMachine ? entryNameOf(state, machine, input.sender()) : settings.entryPrefix() + series.name(group);
        if (action == null) {
            // A reset applies to all machines if it names none, or names only a connector that has no alarm itself.
            boolean forAllMachines = !hasMachine
                    || (state.value(entryName).isEmpty() && machine.equals(MachineId.source(received.metadata(), "")));
            if (perMachine && forAllMachines && settings.isReset(received.metadata())) {
                return resetAll(state, received, now);
            }
            origins.record(
                    entryName,
                    settings.fields.stream()
                            .filter(received.metadata()::containsKey)
                            .toList(),
                    received);
            return new AlarmReading(settings, state, entryName, input).byCondition(group, now);
        }
        return action.kind() == OperatorAction.Kind.FORGET
                ? forget(
                        state, each -> hasMachine ? each.equals(entryName) : action.forgets(group(each)), action, input)
                : new AlarmStep(settings, state, perMachine && !hasMachine ? onlyListed(state, entryName) : entryName)
                        .apply(action, input.time(), now);
    }

    /**
     * Returns the machine that the input belongs to, or an empty string if the input uses the shared entry. If only one
     * machine feeds the rule, it uses the shared entry, unless the kanban or an existing entry names that machine.
     */
    private String machineOf(RuleState state, RuleInput input) {
        String machine = machineOf(input.metadata(), input.sender());
        boolean named = !sources.isOnly(machine)
                || Metadata.has(input.metadata(), Limits.MACHINE)
                || !state.value(machineEntry(machine)).isEmpty()
                || !state.value(machineEntry(sources.formerName(machine))).isEmpty();
        return named ? machine : "";
    }

    /** Returns the camera, MQTT device, machine or connector that a kanban's values come from, or empty if unknown. */
    private String machineOf(Map<String, @Nullable Object> metadata, String sender) {
        // An explicit machine.name takes precedence over a camera or an MQTT device.
        String device = MachineId.info(metadata).containsKey("name") ? "" : Origin.device(metadata);
        // The field "window" marks the output of a window rule. That rule is not a machine, so its output has a source
        // only if exactly one source feeds it.
        String source = metadata.containsKey("window")
                ? sources.bySender().getOrDefault(sender, "")
                : MachineId.isReading(metadata) ? sources.sourceOf(sender) : "";
        return device.isEmpty() ? MachineId.of(metadata, source) : device;
    }

    /**
     * Applies a reset to all raised alarms. A reset is a kanban, such as one from a reset button, that has a field of
     * the clearing condition {@code until} and none of {@code when}.
     */
    private Step resetAll(RuleState state, RuleInput input, long now) {
        Step all = Step.mutable();
        new TreeMap<>(state.entries()).forEach((name, entry) -> {
            if (AlarmEntry.is(entry.value(), Phase.RAISED)) {
                Map<String, Object> group = new AlarmEntry(entry.value()).group;
                RuleInput named = MachineId.withName(
                        input, group.getOrDefault(Limits.MACHINE, "").toString());
                all.add(new AlarmReading(settings, state, name, named).byCondition(group, now));
            }
        });
        // If no alarm is raised, evaluate the reset against the shared entry.
        return all.written().isEmpty()
                ? new AlarmReading(settings, state, settings.entryPrefix() + series.prefix(), input)
                        .byCondition(Map.of(), now)
                : all;
    }

    /**
     * Returns the entry name of the only alarm in the alarm list, or else the fallback. An operator then need not name
     * the machine.
     */
    private static String onlyListed(RuleState state, String fallback) {
        List<String> listed = listed(state, _ -> true).toList();
        return listed.size() == 1 ? listed.getFirst() : fallback;
    }

    /** Returns the entry names of the series that are in the alarm list and whose group matches the filter. */
    private static Stream<String> listed(RuleState state, Predicate<Map<String, @Nullable Object>> by) {
        return state.entries().keySet().stream()
                .filter(name -> AlarmEntry.isListed(state.value(name))
                        && by.test(Metadata.object(state.value(name).get("by"))))
                .map(AlarmStep::seriesOf)
                .distinct();
    }

    /** Builds a machine's entry name. The quote marks a string value, as in {@link Series#name}. */
    private String machineEntry(String machine) {
        return settings.entryPrefix() + series.prefix() + '"' + machine;
    }

    /**
     * Returns the name of a machine's state entry. Earlier releases stored one shared entry for all machines. A machine
     * whose alarm is still in that entry keeps using it until the alarm ends.
     */
    private String entryNameOf(RuleState state, String machine, String sender) {
        String shared = settings.entryPrefix() + series.prefix();
        for (String known : List.of(machineEntry(machine), machineEntry(sources.formerName(machine)))) {
            if (!state.value(known).isEmpty()) {
                return known;
            }
        }
        // Find out whether the alarm in the shared entry, or else its shelved or unacknowledged copy, came from this
        // machine. An alarm without a group is attributed by its stored kanban, or else by its sender.
        boolean continues = Stream.of("", AlarmStep.SHELF, AlarmStep.UNSEEN)
                .map(copy -> state.value(copy + shared))
                .filter(entry -> entry.containsKey("metadata"))
                .limit(1)
                .map(AlarmEntry::new)
                .anyMatch(old -> old.group.isEmpty()
                        ? machineOf(old.kanban.metadata(), old.sender).equals(machine)
                                || (old.sender.equals(sender)
                                        && machineOf(old.kanban.metadata(), "").isEmpty())
                        : old.group.containsValue(machine));
        return continues ? shared : machineEntry(machine);
    }

    /** Removes the matching series at an operator's request, and reports their raised alarms as cleared. */
    Step forget(RuleState state, Predicate<String> names, OperatorAction action, RuleInput input) {
        return drop(state, names, input.time(), Map.of("user", action.user(), "reason", "forgotten"));
    }

    @Override
    public Optional<String> mixingAlert(long now) {
        return origins.report(now);
    }

    @Override
    public Step wake(RuleState state, String name, long now) {
        return new AlarmStep(settings, state, name).wake(name);
    }

    /**
     * Erases a person's data. Deletes the alarms whose {@code by} value is that person. Other alarms stay, but lose the
     * kanban and text that name the person.
     */
    @Override
    public Step erase(RuleState state, Erasure erasure) {
        return state.rewrite((name, entry) -> {
            AlarmEntry alarm = new AlarmEntry(entry);
            Map<String, @Nullable Object> group = Metadata.nested(group(AlarmStep.seriesOf(name)));
            if (!group.isEmpty() && erasure.covers(group, Math.max(0, alarm.latest))) {
                return Map.of();
            }
            if (alarm.clearing != null && erasure.covers(alarm.clearing.metadata(), alarm.latest)) {
                alarm.clearing = Kanban.of(group);
            }
            if (alarm.phase != Phase.NORMAL && erasure.covers(alarm.kanban.metadata(), alarm.since)) {
                alarm.kanban = Kanban.of(group);
                alarm.text = settings.text(group, alarm.sender);
            }
            // If nothing was erased, return the stored entry itself, so that it is not rewritten.
            return alarm.value().equals(new AlarmEntry(entry).value()) ? entry : alarm.value();
        });
    }

    @Override
    public List<ListedAlarm> alarmsOf(RuleState state, Predicate<Map<String, @Nullable Object>> by) {
        return listed(state, by)
                .flatMap(name -> new AlarmStep(settings, state, name).listed().stream())
                .sorted(Comparator.comparing(ListedAlarm::since)
                        .thenComparing(alarm -> alarm.by().toString()))
                .toList();
    }

    /** Extracts the {@code by} field and its value from an entry name, whose first line is the kind of alarm. */
    static Map<String, Object> group(String name) {
        return Series.groupOf(name.substring(name.indexOf('\n') + 1));
    }

    /**
     * Removes all entries of the matching series, and reports their raised alarms as cleared.
     *
     * @param extra additional fields for those outputs, such as the reason
     */
    Step drop(RuleState state, Predicate<String> names, long time, Map<String, String> extra) {
        Set<String> removed = state.entries().keySet().stream()
                .filter(entry -> names.test(AlarmStep.seriesOf(entry)))
                .collect(Collectors.toSet());
        List<Output> outputs = removed.stream()
                .map(AlarmStep::seriesOf)
                .distinct()
                .sorted()
                .flatMap(name -> new AlarmStep(settings, state, name).drop(time, extra).stream())
                .toList();
        return new Step(outputs, Map.of(), removed);
    }
}
