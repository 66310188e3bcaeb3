package io.aion.rules;

import static io.aion.rules.LimitTable.MACHINE_FIELD;

import io.aion.rules.AlarmEntry.Phase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the state entry for each kanban of an alarm with {@code when} or {@code silence}.
 *
 * <p>Kanban are grouped into <em>series</em>, each with its own alarm and state entry. With the setting {@code by},
 * each value of the field that it names is a series. Without {@code by}, each {@linkplain OriginResolver origin} is
 * usually a series. An alarm without an origin uses the <em>shared entry</em>. If a connector is renamed, its machine
 * keeps using the entry under its former name.
 *
 * @param isPerOrigin whether each origin gets its own alarm. Otherwise a healthy machine would reset another machine's
 *     delay
 */
record AlarmSeries(AlarmSettings settings, OriginResolver origins, boolean isPerOrigin) {

    /** Precedes each inherited field and each of their values in an entry name. Earlier releases read it as a machine. */
    private static final String SEPARATOR = "\u001f";

    private static final List<String> COPY_PREFIXES =
            List.of("", AlarmTransition.SHELF_PREFIX, AlarmTransition.UNSEEN_PREFIX);

    /**
     * The series of one kanban.
     *
     * @param input the kanban with the name of its machine
     * @param group the fields that identify the series; empty for the shared entry
     */
    record Match(RuleInput input, Map<String, Object> group, String entryName) {}

    String sharedName() {
        return settings.entryPrefix() + settings.series.entryPrefix();
    }

    Match find(RuleState state, RuleInput received) {
        if (!isPerOrigin) {
            RuleInput input = settings.series.withIdentity(received);
            Map<String, Object> group = settings.series.groupIn(input.metadata());
            return new Match(input, group, settings.entryPrefix() + settings.series.entryName(group));
        }
        RuleInput input = origins.withReader(received, settings.whenFields.stream());
        String machine = machineOf(state, input);
        Map<String, Object> inherited = origins.inheritedGroup(input, machine);
        Map<String, Object> group = new LinkedHashMap<>(machine.isEmpty() ? Map.of() : Map.of(MACHINE_FIELD, machine));
        group.putAll(inherited);
        StringBuilder suffix = new StringBuilder();
        inherited.forEach((field, value) -> suffix.append(SEPARATOR + field + SEPARATOR + Metadata.toText(value)));
        String entryName = group.isEmpty()
                ? sharedName()
                : Stream.of(machine, origins.sources().formerName(machine))
                        .map(name -> entryNameOf(name) + suffix)
                        .filter(name -> !state.value(name).isEmpty())
                        .findFirst()
                        .orElseGet(() -> inherited.isEmpty() && ownsSharedEntry(state, machine, input.sender())
                                ? sharedName()
                                : entryNameOf(machine) + suffix);
        return new Match(
                machine.isEmpty() ? MachineId.withSource(input) : MachineId.withName(input, machine), group, entryName);
    }

    /** Extracts the fields that identify a series from its entry name, whose first line is the kind of alarm. */
    static Map<String, Object> groupOfEntry(String name) {
        String lines = name.substring(name.indexOf('\n') + 1);
        String[] parts = lines.startsWith("\n") ? lines.split(SEPARATOR, -1) : new String[] {lines};
        Map<String, Object> group = new LinkedHashMap<>(SeriesGrouping.groupOfEntry(parts[0]));
        if (parts.length > 1) {
            group.remove(MACHINE_FIELD, "");
        }
        for (int i = 2; i < parts.length; i += 2) {
            group.put(parts[i - 1], parts[i]);
        }
        return group;
    }

    /**
     * Moves each alarm to the series that its kanban belongs to now, so that the next kanban can clear it. A series
     * changes with an upgrade, or with the {@code by} of a rule before the alarm. If several alarms meet in one series,
     * all but the first end as removed.
     */
    Step regroup(RuleState state, long now) {
        Step step = Step.mutable();
        if (!isPerOrigin && !settings.series.by().equals(MACHINE_FIELD)) {
            return step;
        }
        for (String name : new TreeSet<>(state.entries().keySet())) {
            if (!(name.startsWith(sharedName())
                    && storedAlarm(state, name)
                                    .flatMap(alarm -> newSeries(state, name, alarm))
                                    .orElse(null)
                            instanceof Match match)) {
                continue;
            }
            boolean isTaken = step.written().containsKey(match.entryName())
                    || AlarmEntry.hasPhase(state.value(match.entryName()), Phase.RAISED);
            if (isTaken) {
                step.outputs()
                        .addAll(new AlarmTransition(settings, state, name).drop(now, AlarmTransition.REMOVED_REASON));
            }
            for (String prefix : COPY_PREFIXES) {
                if (!state.value(prefix + name).isEmpty()) {
                    step.removed().add(prefix + name);
                    AlarmEntry alarm = new AlarmEntry(state.value(prefix + name));
                    alarm.group = match.group();
                    alarm.kanban = match.input().kanban();
                    alarm.isWatched = true;
                    if (!isTaken
                            && (alarm.phase != Phase.NORMAL
                                    || state.value(match.entryName()).isEmpty())) {
                        step.written()
                                .put(prefix + match.entryName(), alarm.toStateEntry(state.dueTime(prefix + name)));
                    }
                }
            }
        }
        step.removed().removeAll(step.written().keySet());
        return step;
    }

    /** Returns the series to which an alarm must move, or empty if it stays. */
    private Optional<Match> newSeries(RuleState state, String name, AlarmEntry alarm) {
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(alarm.kanban.metadata());
        String formerName = origins.formerNameOf(metadata);
        String storedName = MachineId.of(metadata, "");
        boolean hasFormerName = !storedName.isEmpty()
                && ((!alarm.isWatched && formerName.equals(storedName))
                        || (isPerOrigin && storedName.equals(nameWithoutComparedPaths(metadata, alarm.sender))));
        if (hasFormerName) {
            Metadata.remove(metadata, MACHINE_FIELD);
            metadata.remove("machine", Map.of());
        } else if (!isPerOrigin || metadata.equals(Metadata.nest(groupOfEntry(name)))) {
            return Optional.empty(); // An erasure has left only the group.
        }
        try {
            Match match = find(state, new RuleInput(alarm.kanban.withMetadata(metadata), alarm.sender, 0, 0));
            // An alarm whose machine merely got a name stays in the shared entry, where a rollback still finds it.
            boolean stays = match.entryName().equals(name)
                    || (name.equals(sharedName()) && !match.entryName().contains(SEPARATOR));
            return stays ? Optional.empty() : Optional.of(match);
        } catch (RuleRefusalException e) {
            return Optional.empty(); // Without its former name, the kanban has no value for 'by'.
        }
    }

    /** Returns the name from the release in which no compared path was an origin, or empty if it is today's name. */
    private String nameWithoutComparedPaths(Map<String, @Nullable Object> metadata, String sender) {
        Map<String, @Nullable Object> unnamed = new LinkedHashMap<>(metadata);
        Metadata.remove(unnamed, MACHINE_FIELD);
        String name = new OriginResolver(origins.sources(), settings.comparedPaths.all()).machineOf(unnamed, sender);
        return name.equals(origins.machineOf(unnamed, sender)) ? "" : name;
    }

    /**
     * Returns the machine that the input belongs to, or an empty string. A machine needs no name if it is the rule's
     * sole source, the kanban has no machine field, and the machine has no entry yet.
     */
    private String machineOf(RuleState state, RuleInput input) {
        String machine = origins.machineOf(input.metadata(), input.sender());
        boolean needsName = !origins.sources().isOnlyOrigin(machine)
                || Metadata.has(input.metadata(), MACHINE_FIELD)
                || !state.value(entryNameOf(machine)).isEmpty()
                || !state.value(entryNameOf(origins.sources().formerName(machine)))
                        .isEmpty();
        return needsName ? machine : "";
    }

    /** Builds a machine's entry name. The leading {@code "} tags a string, as in {@link SeriesGrouping#entryName}. */
    private String entryNameOf(String machine) {
        return sharedName() + '"' + machine;
    }

    /**
     * Returns whether the alarm in the shared entry came from this machine, which then keeps using the entry until the
     * alarm ends. An alarm without a group is attributed by its stored kanban, or else by its sender.
     */
    private boolean ownsSharedEntry(RuleState state, String machine, String sender) {
        return storedAlarm(state, sharedName())
                .filter(alarm -> {
                    RuleInput stored = origins.withReader(
                            new RuleInput(alarm.kanban, alarm.sender, 0, 0), settings.whenFields.stream());
                    return alarm.group.containsValue(machine)
                            || origins.machineOf(stored.metadata(), alarm.sender)
                                    .equals(machine)
                            || (alarm.group.isEmpty()
                                    && alarm.sender.equals(sender)
                                    && origins.machineOf(stored.metadata(), "").isEmpty());
                })
                .isPresent();
    }

    /** Returns the active alarm of a series, or else its shelved or unacknowledged copy. */
    private static Optional<AlarmEntry> storedAlarm(RuleState state, String name) {
        return COPY_PREFIXES.stream()
                .map(prefix -> state.value(prefix + name))
                .filter(entry -> entry.containsKey("metadata"))
                .findFirst()
                .map(AlarmEntry::new);
    }
}
