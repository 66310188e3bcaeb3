package io.aion.rules;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the settings {@code set} and {@code drop} of a {@code compute} rule, which add and remove fields. Each
 * operation copies the kanban's top-level map only once.
 */
final class FieldEdits {

    private final Map<String, Expression> expressionByField = new LinkedHashMap<>();
    private final List<?> fieldsToDrop;

    FieldEdits(RuleSettings settings) {
        for (String field : settings.getObject("set").keySet()) {
            settings.parseExpression("set", field).ifPresent(expression -> expressionByField.put(field, expression));
        }
        fieldsToDrop = settings.getList("drop");
    }

    /**
     * Sets the fields in order. Each expression sees the results of the earlier ones. A field that is computed from a bad
     * value is bad too.
     *
     * @param failedFields collects the fields that became null, because they can't be computed from an unreadable value
     */
    Map<String, @Nullable Object> setFields(
            Map<String, @Nullable Object> metadata, ExpressionScope scope, Set<String> failedFields) {
        Map<String, @Nullable Object> copy = expressionByField.isEmpty() ? metadata : new LinkedHashMap<>(metadata);
        expressionByField.forEach((field, expression) -> {
            Expression.Result result = expression.evaluateField(copy, scope);
            List<BadValues.Read> reads = result.badReads();
            Metadata.put(copy, field, result.value());
            if (result.value() != null && !reads.isEmpty() && reads.stream().allMatch(BadValues.Read::isOnlyTested)) {
                BadValues.clear(copy, field); // A spare value may replace the broken one under the same name.
            } else {
                reads.forEach(read -> BadValues.record(copy, field, read.reason()));
            }
            if (result.hasFailed()) {
                failedFields.add(field);
            }
        });
        return copy;
    }

    RuleOutput dropFields(RuleOutput output) {
        if (fieldsToDrop.isEmpty()) {
            return output;
        }
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(output.metadata());
        fieldsToDrop.forEach(field -> Metadata.remove(copy, field.toString()));
        return RuleOutput.of(output.kanban(), output.key(), copy, output.time());
    }
}
