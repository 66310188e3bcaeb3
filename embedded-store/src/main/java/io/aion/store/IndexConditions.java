package io.aion.store;

import de.bwaldvogel.mongo.bson.BsonRegularExpression;
import de.bwaldvogel.mongo.bson.Document;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the field conditions of a query that an index can use. The conditions only narrow the search: each candidate
 * document is later matched against the full query.
 */
final class IndexConditions {

    /** The values of the equality and {@code $in} conditions, by field. */
    private final Map<String, List<@Nullable Object>> allowedValues = new HashMap<>();
    /** The lower bounds, by field. Lower and upper bounds are inclusive, and match only values of the bound's type. */
    private final Map<String, Object> lowerBounds = new HashMap<>();

    private final Map<String, Object> upperBounds = new HashMap<>();

    static IndexConditions of(Document query) {
        IndexConditions conditions = new IndexConditions();
        conditions.addQuery(query);
        return conditions;
    }

    @Nullable
    List<@Nullable Object> allowedValues(String field) {
        return allowedValues.get(field);
    }

    @Nullable
    Object lowerBound(String field) {
        return lowerBounds.get(field);
    }

    @Nullable
    Object upperBound(String field) {
        return upperBounds.get(field);
    }

    private void addQuery(Document query) {
        query.forEach((field, value) -> {
            if (field.equals("$and") && value instanceof Collection<?> clauses) {
                clauses.forEach(clause -> {
                    if (clause instanceof Document document) {
                        addQuery(document);
                    }
                });
            } else if (!field.startsWith("$")) {
                addField(field, value);
            }
        });
    }

    private void addField(String field, @Nullable Object value) {
        if (!(value instanceof Document document) || document.keySet().stream().noneMatch(key -> key.startsWith("$"))) {
            addEquality(field, Collections.singletonList(value));
            return;
        }
        document.forEach((operator, operand) -> {
            switch (operator) {
                case "$eq" -> addEquality(field, Collections.singletonList(operand));
                case "$in" -> {
                    if (operand instanceof Collection<?> values) {
                        addEquality(field, values);
                    }
                }
                case "$gt", "$gte" -> addBound(lowerBounds, field, operand);
                case "$lt", "$lte" -> addBound(upperBounds, field, operand);
                default -> {} // Left to the full match.
            }
        });
    }

    private void addEquality(String field, Collection<?> values) {
        for (Object value : values) {
            // The index can't look up a regular expression or a whole array, because it holds only single values.
            if (value instanceof Collection<?> || BsonRegularExpression.isRegularExpression(value)) {
                return;
            }
        }
        allowedValues.putIfAbsent(field, new ArrayList<>(values));
    }

    private static void addBound(Map<String, Object> bounds, String field, @Nullable Object value) {
        if (value != null && KeyBytes.supportsRanges(value)) {
            bounds.putIfAbsent(field, value);
        }
    }
}
