package io.aion.replicator.trend;

import io.aion.replicator.store.LogSection;
import io.aion.replicator.store.StoredKanban;
import io.aion.rules.LimitTable;
import io.aion.rules.MachineId;
import io.aion.rules.TagValues;
import java.util.List;

/**
 * Selects the readings of one machine from the kanban of a microservice. After the first match, it accepts only
 * readings of that same machine, so machines are never mixed.
 */
final class MachineReadings {

    final String service;
    private final String by;
    private final String thing;
    /** A text that every matching kanban contains, so that a scan need not decode the others. May be empty. */
    final String searchText;

    /** The machine of the first accepted reading; empty until then. */
    private String machine = "";

    /**
     * Creates a selector.
     *
     * @param by the metadata field that tells machines apart, such as {@code machine.name}
     * @param thing the required value of the field named by {@code by}, or empty for any value
     */
    MachineReadings(String service, String by, String thing) {
        this.service = service;
        this.by = by;
        this.thing = thing;
        // Numbers and booleans are not stored as text, so a text search can't find them. For a name such as
        // connector/press1, search only for the machine's own part, press1.
        searchText = thing.matches("[-0-9.]*|true|false") ? "" : MachineId.unitOf(thing);
    }

    /**
     * Returns the key of the {@link LogSection}, the partition of the log, that holds this machine's readings. The log
     * is partitioned by machine name. Without a name, the list is empty, which means all partitions.
     */
    List<String> sections() {
        return by.equals(LimitTable.MACHINE_FIELD) && !thing.isEmpty() ? List.of(LogSection.keyOf(thing)) : List.of();
    }

    /** Returns whether the kanban is a reading of the selected machine. The first match selects the machine. */
    boolean accepts(StoredKanban kanban) {
        if (kanban.metadata().size() <= (kanban.key().equals("online") ? 1 : 0)) {
            // An empty kanban, or a bare "online" notice, would look like a full reading without any tags.
            return false;
        }
        if (!thing.isEmpty() && !thing.equals(TagValues.groupName(kanban.metadata(), by, service))) {
            return false;
        }
        String sender = MachineId.of(kanban.metadata(), service);
        machine = machine.isEmpty() ? sender : machine;
        return machine.equals(sender);
    }

    /**
     * Returns whether an alarm concerns this machine. An alarm that names no machine always matches, because an alarm
     * rule omits the name if all its readings come from one machine.
     */
    boolean isSubjectOf(StoredKanban alarm) {
        String named = TagValues.groupName(alarm.metadata(), by, "");
        return named.isEmpty()
                || named.equals(thing)
                || (thing.isEmpty() && (machine.isEmpty() || named.equals(machine)));
    }

    String machine() {
        return machine;
    }

    /** Returns when the reading was measured, or else when its flow began, in epoch milliseconds. */
    static long time(StoredKanban kanban) {
        return TagValues.eventTime(kanban.metadata(), kanban.flow(), kanban.at() / 1_000);
    }
}
