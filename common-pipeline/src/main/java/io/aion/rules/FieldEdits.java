package io.aion.rules;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies the settings {@code set} and {@code drop} of a {@code compute} rule, which add and remove fields. Each
 * operation copies the kanban's top-level map only once.
 */
final class FieldEdits {

    private final Map<String, Expression> set = new LinkedHashMap<>();
    private final List<?> drop;

    FieldEdits(RuleSettings settings) {
        for (String field : settings.object("set").keySet()) {
            settings.expression("set", field).ifPresent(expression -> set.put(field, expression));
        }
        drop = settings.list("drop");
    }

    /** Sets the fields in order. Each expression sees the results of the earlier ones. */
    Map<String, @Nullable Object> set(Map<String, @Nullable Object> metadata, Scope scope) {
        Map<String, @Nullable Object> copy = set.isEmpty() ? metadata : new LinkedHashMap<>(metadata);
        set.forEach((field, expression) -> Metadata.put(copy, field, expression.value(copy, scope)));
        return copy;
    }

    Output drop(Output output) {
        if (drop.isEmpty()) {
            return output;
        }
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(output.metadata());
        drop.forEach(field -> Metadata.remove(copy, field.toString()));
        return Output.of(output.kanban(), output.key(), copy, output.time());
    }
}
