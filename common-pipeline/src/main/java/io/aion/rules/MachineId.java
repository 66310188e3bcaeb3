package io.aion.rules;

import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines which machine a kanban belongs to, from the object {@code machine} in its metadata. There, {@code name} is
 * an explicit name, {@code source} is the connector (the microservice that read the machine), and {@code unit} is one
 * of several machines on that connection. The Python connectors use the same definition.
 */
public final class MachineId {

    static final String SOURCE = "machine.source";
    static final String UNIT = "machine.unit";

    private MachineId() {}

    /**
     * Returns the machine's identity: its name, or else its source followed by any unit, as in {@code ovens/left}.
     *
     * @param sender the microservice to use if the kanban has no {@code machine.source}; empty if unknown
     * @return the identity, or an empty string if nothing identifies a machine
     */
    public static String of(Map<String, @Nullable Object> metadata, String sender) {
        if (info(metadata).get("name") instanceof Object name) {
            return Metadata.text(name);
        }
        String source = source(metadata, sender);
        return info(metadata).get("unit") instanceof Object unit
                ? (source.isEmpty() ? "" : source + "/") + Metadata.text(unit)
                : source;
    }

    /** Returns {@code left} for {@code ovens/left}, and an identity without a unit as it is. */
    public static String unit(String identity) {
        return identity.substring(identity.indexOf('/') + 1);
    }

    /** Returns {@code ovens} for {@code ovens/left}, and an identity without a unit as it is. */
    public static String connector(String identity) {
        return identity.split("/", 2)[0];
    }

    /** Works like {@link #of}, but also treats a camera or an MQTT device as a machine. */
    static String ofAny(Map<String, @Nullable Object> metadata, String sender) {
        String device = of(metadata, "").isEmpty() ? Origin.device(metadata) : "";
        return device.isEmpty() ? of(metadata, sender) : device;
    }

    /** Returns {@code machine.source}, or else the sender. */
    static String source(Map<String, @Nullable Object> metadata, String sender) {
        return info(metadata).get("source") instanceof String source ? source : sender;
    }

    /**
     * Returns whether the kanban is a reading from a connector, as opposed to a user's kanban with a field
     * {@code machine}.
     */
    static boolean isReading(Map<String, @Nullable Object> metadata) {
        return Stream.of("source", "faults", "unit", "partial").anyMatch(info(metadata)::containsKey);
    }

    /** Sets {@code machine.name} in a reading that lacks it. */
    static RuleInput withName(RuleInput input) {
        boolean known =
                isReading(input.metadata()) || !Origin.device(input.metadata()).isEmpty();
        return known ? withName(input, ofAny(input.metadata(), input.sender())) : input;
    }

    /** Sets {@code machine.name} to the ID, unless the ID is empty or would replace a value. */
    static RuleInput withName(RuleInput input, String id) {
        boolean free = input.metadata().getOrDefault("machine", Map.of()) instanceof Map
                && !Metadata.has(input.metadata(), Limits.MACHINE);
        return free && !id.isEmpty() ? input.with(Limits.MACHINE, id) : input;
    }

    /** Sets {@code machine.source} in an unnamed reading, since the next rule will see a different sender. */
    static RuleInput withSource(RuleInput input) {
        Map<String, @Nullable Object> info = info(input.metadata());
        boolean lacks = !info.isEmpty() && !info.containsKey("name") && !Metadata.has(input.metadata(), SOURCE);
        return lacks && !input.sender().isEmpty() && isReading(input.metadata())
                ? input.with(SOURCE, input.sender())
                : input;
    }

    /** Returns the object {@code machine}, or an empty map. */
    static Map<String, @Nullable Object> info(Map<String, @Nullable Object> metadata) {
        return Metadata.object(metadata.get("machine"));
    }
}
