package io.aion.messaging.state;

import io.aion.kanban.BadKanban;
import io.aion.kanban.JsonValues;
import io.aion.kanban.KanbanLimits;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One line of the journal, the file that stores a handler's values and timers. A handler call that uses the state or
 * comes from a timer writes a record with its changes and its outputs. When RabbitMQ has confirmed the outputs, a
 * second record marks them as sent. See docs/clients/amqp.md for the format.
 *
 * @param state the changed values as JSON, by name. A null value deletes the entry
 * @param timers the changed timers by name, each as a UUIDv7 that encodes its due time. A null value deletes the timer
 * @param handled the ID of the input kanban that caused the changes; may be empty
 * @param unsent the outputs that RabbitMQ has not yet confirmed, or null
 * @param sent the ID of an input kanban whose outputs are now confirmed and need not be resent; may be empty
 */
public record JournalRecord(
        Map<String, @Nullable String> state,
        Map<String, @Nullable String> timers,
        String handled,
        @Nullable UnsentOutputs unsent,
        String sent) {

    /**
     * The outputs of a handler call, with the tracing data needed to resend them.
     *
     * @param id the ID of the input kanban
     * @param entered when the handler started, in epoch microseconds
     * @param left when the handler returned, in epoch microseconds
     * @param outputs empty if the handler produced no output. A receipt then tells the log that the input was handled
     */
    public record UnsentOutputs(
            String id, String flow, String traceparent, long entered, long left, List<StoredOutput> outputs) {}

    /** An output with its routing key. */
    public record StoredOutput(String key, String body) {}

    /** Returns a copy with the ID of the handled kanban and its outputs. */
    public JournalRecord withHandled(String kanbanId, @Nullable UnsentOutputs outputs) {
        return new JournalRecord(state, timers, kanbanId, outputs, sent);
    }

    static JournalRecord of(Map<String, @Nullable String> state, Map<String, @Nullable String> timers) {
        return new JournalRecord(state, timers, "", null, "");
    }

    /** Parses a line. Returns empty if it is not a JSON object. */
    static Optional<JournalRecord> read(byte[] line) {
        try {
            return JsonValues.read(line) instanceof Map<?, ?> fields
                    ? Optional.of(new JournalRecord(
                            toStringMap(fields.get("state")),
                            toStringMap(fields.get("timers")),
                            stringField(fields, "handled"),
                            fields.get("unsent") instanceof Map<?, ?> unsent ? parseUnsent(unsent) : null,
                            stringField(fields, "sent")))
                    : Optional.empty();
        } catch (BadKanban ignored) {
            return Optional.empty();
        }
    }

    /** Encodes the record without a line terminator. */
    byte[] write() {
        Map<String, Object> fields =
                new LinkedHashMap<>(Map.of("state", state, "timers", timers, "handled", handled, "sent", sent));
        fields.values().removeIf(value -> value.equals("") || value.equals(Map.of()));
        if (unsent != null) {
            List<Map<String, String>> outputs = unsent.outputs().stream()
                    .map(output -> Map.of("key", output.key(), "body", output.body()))
                    .toList();
            fields.put(
                    "unsent",
                    Map.of(
                            "id", unsent.id(),
                            "flow", unsent.flow(),
                            "traceparent", unsent.traceparent(),
                            "entered", unsent.entered(),
                            "left", unsent.left(),
                            "outputs", outputs));
        }
        return JsonValues.write("record", fields, KanbanLimits.GRPC);
    }

    private static UnsentOutputs parseUnsent(Map<?, ?> fields) {
        List<?> outputs = fields.get("outputs") instanceof List<?> list ? list : List.of();
        return new UnsentOutputs(
                stringField(fields, "id"),
                stringField(fields, "flow"),
                stringField(fields, "traceparent"),
                fields.get("entered") instanceof Long entered ? entered : 0,
                fields.get("left") instanceof Long left ? left : 0,
                outputs.stream()
                        .map(JournalRecord::toStringMap)
                        .map(output -> new StoredOutput(stringField(output, "key"), stringField(output, "body")))
                        .toList());
    }

    private static Map<String, @Nullable String> toStringMap(@Nullable Object object) {
        Map<String, @Nullable String> strings = new HashMap<>();
        if (object instanceof Map<?, ?> map) {
            map.forEach((name, value) -> strings.put(String.valueOf(name), value == null ? null : value.toString()));
        }
        return strings;
    }

    private static String stringField(Map<?, ?> fields, String name) {
        return fields.get(name) instanceof String text ? text : "";
    }
}
