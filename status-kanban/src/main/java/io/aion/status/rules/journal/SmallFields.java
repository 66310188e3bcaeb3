package io.aion.status.rules.journal;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reduces an oversized output to its small metadata fields, so that it fits into the dead-letter queue. */
final class SmallFields {

    /** The limits that a field must meet to be kept: 4,096 bytes, a nesting depth of 10, and 1,000 values. */
    static final KanbanLimits LIMITS = new KanbanLimits(4_096, 10, 0, 1_000, 4_096, 4_096);

    private static final int MAX_FIELDS = 50;

    private SmallFields() {}

    /** Returns a kanban with the first {@value #MAX_FIELDS} fields that meet {@link #LIMITS}. */
    static Kanban of(Map<String, @Nullable Object> metadata) {
        Map<String, @Nullable Object> smallFields = new LinkedHashMap<>();
        metadata.entrySet().stream()
                .filter(SmallFields::isSmall)
                .limit(MAX_FIELDS)
                .forEach(field -> smallFields.put(field.getKey(), field.getValue()));
        return Kanban.of(smallFields);
    }

    private static boolean isSmall(Map.Entry<String, @Nullable Object> field) {
        try {
            KanbanCodec.toJson(Kanban.of(Collections.singletonMap(field.getKey(), field.getValue())), LIMITS);
            return true;
        } catch (BadKanban e) {
            return false;
        }
    }
}
