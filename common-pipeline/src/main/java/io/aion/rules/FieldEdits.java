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
    private final boolean mayFeedCompute;

    FieldEdits(RuleSettings settings, FieldDependencies dependencies) {
        for (String field : settings.getObject("set").keySet()) {
            settings.parseExpression("set", field).ifPresent(expression -> expressionByField.put(field, expression));
        }
        expressionByField.forEach(dependencies::add);
        fieldsToDrop = settings.getList("drop");
        mayFeedCompute = settings.context.mayFeedCompute();
    }

    /**
     * Sets the fields in order. Each expression sees the results of the earlier ones. A field that is computed from a bad
     * value is bad too.
     *
     * @param failed the failed fields of the metadata, which this updates
     * @param brokenFields collects the fields in whose expression an operation could not work with a null
     */
    Map<String, @Nullable Object> setFields(
            Map<String, @Nullable Object> metadata,
            ExpressionScope scope,
            FailedFields failed,
            Set<String> brokenFields) {
        Map<String, @Nullable Object> copy = expressionByField.isEmpty() ? metadata : new LinkedHashMap<>(metadata);
        expressionByField.forEach((field, expression) -> {
            Expression.Result result = expression.evaluateField(copy, failed, scope);
            List<BadValues.Read> reads = result.badReads();
            Metadata.put(copy, field, result.value());
            failed.remove(field);
            if (result.failedParts().isEmpty()
                    && result.value() != null
                    && !reads.isEmpty()
                    && reads.stream().allMatch(BadValues.Read::isOnlyTested)) {
                BadValues.clear(copy, field); // A spare value may replace the broken one under the same name.
            } else {
                reads.forEach(read -> BadValues.record(copy, field, read.reason()));
            }
            result.failedParts()
                    .forEach(part -> failed.add(field + part, reads.getFirst().reason()));
            if (result.hasBroken()) {
                brokenFields.add(field);
            }
        });
        return copy;
    }

    /** Drops fields, and marks the failed ones that remain. The mark outlasts {@code drop} if a later rule needs it. */
    Map<String, @Nullable Object> finish(Map<String, @Nullable Object> metadata, FailedFields failed) {
        if (fieldsToDrop.isEmpty() && failed.paths().isEmpty() && !FailedFields.isMarked(metadata)) {
            return metadata;
        }
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(metadata);
        fieldsToDrop.forEach(field -> Metadata.remove(copy, field.toString()));
        if (FailedFields.isMarked(copy)) {
            Metadata.remove(copy, FailedFields.MARK);
        }
        if (mayFeedCompute || (copy.get("machine") instanceof Map && !fieldsToDrop.contains(FailedFields.MARK))) {
            failed.mark(copy);
        }
        return copy;
    }
}
