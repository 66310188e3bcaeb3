package io.aion.rules;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the object {@code machine} in a kanban's metadata, as the Python connectors do. {@link OriginResolver} decides
 * what the rules keep apart.
 *
 * <p>The field {@code machine.name} is an explicit name. {@code machine.source} is the connector, the microservice that
 * read the machine. If a connector reads several machines over one connection, {@code machine.unit} says which one.
 */
public final class MachineId {

    /** The field with the connector that has read the machine. */
    public static final String SOURCE_FIELD = "machine.source";

    /** The field that tells the machines of one connection apart. */
    public static final String UNIT_FIELD = "machine.unit";

    private MachineId() {}

    /**
     * Returns the machine's identity: its name, or else its source followed by any unit, as in {@code ovens/left}.
     *
     * @param sender the microservice to use if the kanban has no {@code machine.source}; empty if unknown
     * @return the identity, or an empty string if nothing identifies a machine
     */
    public static String of(Map<String, @Nullable Object> metadata, String sender) {
        if (machineInfo(metadata).get("name") instanceof Object name) {
            return Metadata.toText(name);
        }
        String source = sourceOf(metadata, sender);
        return machineInfo(metadata).get("unit") instanceof Object unit
                ? (source.isEmpty() ? "" : source + "/") + Metadata.toText(unit)
                : source;
    }

    /** Returns {@code left} for {@code ovens/left}, and an identity without a unit as it is. */
    public static String unitOf(String identity) {
        return identity.substring(identity.indexOf('/') + 1);
    }

    /** Returns {@code ovens} for {@code ovens/left}, and an identity without a unit as it is. */
    public static String connectorOf(String identity) {
        return identity.split("/", 2)[0];
    }

    /** Returns {@code machine.source}, or else the sender. */
    public static String sourceOf(Map<String, @Nullable Object> metadata, String sender) {
        return machineInfo(metadata).get("source") instanceof String source ? source : sender;
    }

    /**
     * Returns whether the kanban is a reading from a connector, as opposed to a user's kanban with a field
     * {@code machine}.
     */
    public static boolean isReading(Map<String, @Nullable Object> metadata) {
        return Stream.of("source", "faults", "unit", "partial").anyMatch(machineInfo(metadata)::containsKey);
    }

    /** Sets {@code machine.name} to the ID, unless the ID is empty or would replace a value. */
    public static RuleInput withName(RuleInput input, String id) {
        boolean canSetName = input.metadata().getOrDefault("machine", Map.of()) instanceof Map
                && !Metadata.has(input.metadata(), LimitTable.MACHINE_FIELD);
        return canSetName && !id.isEmpty() ? input.with(LimitTable.MACHINE_FIELD, id) : input;
    }

    /** Sets {@code machine.source} in an unnamed reading, since the next rule will see a different sender. */
    public static RuleInput withSource(RuleInput input) {
        Map<String, @Nullable Object> info = machineInfo(input.metadata());
        boolean lacksSource =
                !info.isEmpty() && !info.containsKey("name") && !Metadata.has(input.metadata(), SOURCE_FIELD);
        // A window adds machine.faults to some results only. A source on those would make them a second machine.
        boolean isWindowResult = Set.of("faults", FailedFields.MEMBER).containsAll(info.keySet())
                && input.metadata().get("window") instanceof Map;
        return lacksSource && !isWindowResult && !input.sender().isEmpty() && isReading(input.metadata())
                ? input.with(SOURCE_FIELD, input.sender())
                : input;
    }

    /** Returns the object {@code machine}, or an empty map. */
    public static Map<String, @Nullable Object> machineInfo(Map<String, @Nullable Object> metadata) {
        return Metadata.asObject(metadata.get("machine"));
    }
}
