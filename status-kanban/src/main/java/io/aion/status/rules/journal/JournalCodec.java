package io.aion.status.rules.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.rules.StateEntry;
import io.aion.topology.Names.Instance;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the state entries and unsent outputs of rules for Redis. Each is wrapped in the metadata of a kanban
 * (AION's message type), because the JSON of a kanban preserves every value exactly.
 */
public final class JournalCodec {

    /**
     * Limits that are large enough for an entry that contains a received kanban. In order, they are 64 MiB in total, a
     * nesting depth of 110, 10,000 files, two million values, the length of a string, and the length of a name.
     */
    private static final KanbanLimits LIMITS = new KanbanLimits(64 << 20, 110, 10_000, 2_000_000, 64 << 20, 4_096);

    private JournalCodec() {}

    /** Serializes an entry with its name. */
    public static String encodeEntry(String name, StateEntry entry) {
        return toJson(Kanban.of(
                Map.of("name", name, "value", entry.value(), "due", entry.due(), "evictable", entry.evictable())));
    }

    /** Deserializes an entry and its name. */
    public static Map.Entry<String, StateEntry> decodeEntry(String stored) {
        Map<String, @Nullable Object> fields = fromJson(stored).metadata();
        return Map.entry(
                (String) requiredField(fields, "name"),
                new StateEntry(objectField(fields, "value"), (Long) requiredField(fields, "due"), (Boolean)
                        requiredField(fields, "evictable")));
    }

    /** Serializes an output. */
    static String encodeOutput(UnsentOutput output) {
        Trail trail = output.trail();
        return toJson(output.kanban()
                .withMetadata(Map.ofEntries(
                        Map.entry("metadata", output.kanban().metadata()),
                        Map.entry("way", output.destination().name()),
                        Map.entry("reason", output.rejection().reason()),
                        Map.entry("cause", output.rejection().cause()),
                        Map.entry("service", trail.service()),
                        Map.entry("number", trail.number()),
                        Map.entry("id", trail.id()),
                        Map.entry("flow", trail.flow()),
                        Map.entry("parents", trail.parents()),
                        Map.entry("entered", trail.entered()),
                        Map.entry("traceparent", trail.traceparent()))));
    }

    /** Deserializes an output. {@code instance} is the rule that stored it, which may since have been renamed. */
    static UnsentOutput decodeOutput(long sequence, String stored, Instance instance) {
        Kanban kanban = fromJson(stored);
        Map<String, @Nullable Object> fields = kanban.metadata();
        long handlerStart = (Long) requiredField(fields, "entered");
        // The field "way" is the destination. Earlier releases did not store it, because all their outputs went to the
        // next services.
        UnsentOutput.OutputDestination destination = fields.get("way") instanceof String name
                ? UnsentOutput.OutputDestination.valueOf(name)
                : UnsentOutput.OutputDestination.NEXT;
        // An output for the next services is sent under the rule's current name. Any other keeps its original sender.
        Instance sender = destination == UnsentOutput.OutputDestination.NEXT
                ? instance
                : new Instance(
                        (String) requiredField(fields, "service"), ((Long) requiredField(fields, "number")).intValue());
        Trail trail = new Trail(
                (String) requiredField(fields, "id"),
                (String) requiredField(fields, "flow"),
                ((List<?>) requiredField(fields, "parents"))
                        .stream().map(Object::toString).toList(),
                sender.service(),
                sender.number(),
                // The send time is not stored. The handler's start also stands in for its end.
                0,
                handlerStart,
                handlerStart,
                (String) requiredField(fields, "traceparent"));
        return new UnsentOutput(
                sequence,
                kanban.withMetadata(objectField(fields, "metadata")).withProcessNumber(sender.number()),
                trail,
                destination,
                new Rejection(Objects.toString(fields.get("reason"), ""), Objects.toString(fields.get("cause"), "")));
    }

    private static String toJson(Kanban kanban) {
        return new String(KanbanCodec.toJson(kanban, LIMITS), UTF_8);
    }

    private static Kanban fromJson(String stored) {
        return fromJson(stored.getBytes(UTF_8));
    }

    static Kanban fromJson(byte[] json) {
        return KanbanCodec.decode(KanbanCodec.JSON_CONTENT_TYPE, json, LIMITS).kanban();
    }

    private static Object requiredField(Map<String, @Nullable Object> fields, String name) {
        return Objects.requireNonNull(fields.get(name), name);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, @Nullable Object> objectField(Map<String, @Nullable Object> fields, String name) {
        return (Map<String, @Nullable Object>) requiredField(fields, name);
    }
}
