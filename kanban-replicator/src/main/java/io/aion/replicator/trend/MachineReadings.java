package io.aion.replicator.trend;

import io.aion.replicator.store.LogSection;
import io.aion.replicator.store.StoredKanban;
import io.aion.rules.LimitTable;
import io.aion.rules.MachineId;
import io.aion.rules.SourceOutage;
import io.aion.rules.TagValues;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects the readings of one machine from the kanban of a microservice. After the first match, it accepts only
 * readings of that same machine, so machines are never mixed.
 */
final class MachineReadings {

    /** The microservice's current and former names. */
    final List<String> services;

    private final String groupField;
    /** The machine's current and former values in {@link #groupField}; empty for any value. */
    private final List<String> groupValues;

    final ServiceRenames renames;

    /** The machine of the first accepted reading; empty until then. */
    private String selectedMachine = "";

    /**
     * Creates a selector.
     *
     * @param groupField the metadata field that tells machines apart, such as {@code machine.name}
     * @param groupValue the required value of the field named by {@code groupField}, or empty for any value
     */
    MachineReadings(String service, String groupField, String groupValue, ServiceRenames renames) {
        this.groupField = groupField;
        this.renames = renames;
        services = renames.allNames(service);
        boolean namesConnector =
                List.of(LimitTable.MACHINE_FIELD, MachineId.SOURCE_FIELD).contains(groupField);
        groupValues =
                groupValue.isEmpty() ? List.of() : namesConnector ? renames.allNames(groupValue) : List.of(groupValue);
    }

    /** Returns texts of which every matching kanban contains one, so that a scan need not decode the others. */
    List<String> searchTexts() {
        // Numbers and booleans are not stored as text, so a text search can't find them. For a name such as
        // connector/press1, search only for the machine's own part, press1.
        return (groupValues.isEmpty() ? Stream.of("") : groupValues.stream())
                .map(value -> value.matches("[-0-9.]*|true|false") ? "" : MachineId.unitOf(value))
                .toList();
    }

    /**
     * Returns the keys of the {@link LogSection}s, the partitions of the log, that hold this machine's readings. The log
     * is partitioned by machine name. The list is empty, which means all partitions, if no name is given or the machine
     * is selected by another field.
     */
    List<String> sectionKeys() {
        return machineNames().map(LogSection::keyOf).distinct().toList();
    }

    /** Returns the keys of this machine's summaries, or none if it is not selected by its name. */
    List<String> summaryKeys() {
        return machineNames()
                .flatMap(name -> services.stream().map(service -> MachineSummary.keyOf(service, name)))
                .toList();
    }

    private Stream<String> machineNames() {
        return groupField.equals(LimitTable.MACHINE_FIELD) ? groupValues.stream() : Stream.empty();
    }

    /** Rejects an empty kanban, a bare "online" notice and an outage's record. Each would look like a reading without tags. */
    static boolean isReading(StoredKanban kanban) {
        return kanban.metadata().size() > (kanban.key().equals("online") ? 1 : 0)
                && !kanban.key().equals(SourceOutage.KEY);
    }

    /** Returns whether the kanban is a reading of the selected machine. The first match selects the machine. */
    boolean accept(StoredKanban kanban) {
        if (!isReading(kanban)) {
            return false;
        }
        if (!groupValues.isEmpty()
                && !groupValues.contains(TagValues.groupName(kanban.metadata(), groupField, kanban.service()))) {
            return false;
        }
        String machine = MachineId.of(kanban.metadata(), kanban.service());
        selectedMachine = selectedMachine.isEmpty() ? machine : selectedMachine;
        return renames.isSameMachine(selectedMachine, machine);
    }

    /**
     * Returns whether an alarm concerns this machine. An alarm that names no machine always matches, because an alarm
     * rule omits the name if all its readings come from one machine.
     */
    boolean isSubjectOf(StoredKanban alarm) {
        String alarmMachine = TagValues.groupName(alarm.metadata(), groupField, "");
        return alarmMachine.isEmpty()
                || groupValues.contains(alarmMachine)
                || (groupValues.isEmpty() && (selectedMachine.isEmpty() || isMachine(alarmMachine)));
    }

    /** Returns whether an identity is that of the selected machine. */
    boolean isMachine(String identity) {
        return groupValues.contains(identity) || renames.isSameMachine(selectedMachine, identity);
    }

    String machine() {
        return selectedMachine;
    }

    /** Returns when the reading was measured, or else when its flow began, in epoch milliseconds. */
    static long eventTimeMillis(StoredKanban kanban) {
        return TagValues.eventTime(kanban.metadata(), kanban.flow(), kanban.at() / 1_000);
    }
}
