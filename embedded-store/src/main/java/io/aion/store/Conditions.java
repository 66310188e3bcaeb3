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
final class Conditions {

    /** The values of the equality and {@code $in} conditions, by field. */
    private final Map<String, List<@Nullable Object>> oneOf = new HashMap<>();
    /** The lower bounds, by field. Lower and upper bounds are inclusive, and match only values of the bound's type. */
    private final Map<String, Object> low = new HashMap<>();

    private final Map<String, Object> high = new HashMap<>();

    static Conditions of(Document query) {
        Conditions conditions = new Conditions();
        conditions.read(query);
        return conditions;
    }

    @Nullable
    List<@Nullable Object> oneOf(String field) {
        return oneOf.get(field);
    }

    @Nullable
    Object low(String field) {
        return low.get(field);
    }

    @Nullable
    Object high(String field) {
        return high.get(field);
    }

    private void read(Document query) {
        query.forEach((field, value) -> {
            if (field.equals("$and") && value instanceof Collection<?> parts) {
                parts.forEach(part -> {
                    if (part instanceof Document document) {
                        read(document);
                    }
                });
            } else if (!field.startsWith("$")) {
                readField(field, value);
            }
        });
    }

    private void readField(String field, @Nullable Object value) {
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
                case "$gt", "$gte" -> addBound(low, field, operand);
                case "$lt", "$lte" -> addBound(high, field, operand);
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
        oneOf.putIfAbsent(field, new ArrayList<>(values));
    }

    private static void addBound(Map<String, Object> bounds, String field, @Nullable Object value) {
        if (value != null && KeyBytes.isOrdered(value)) {
            bounds.putIfAbsent(field, value);
        }
    }
}
