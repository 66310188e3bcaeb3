package io.aion.replicator.store;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/**
 * Requires a metadata field to have one of the given values. Matching follows MongoDB: a path traverses lists, a list
 * matches if any element does, 1 equals 1.0, and {@code null} also matches a missing field.
 *
 * @param path the dot-separated field names, as returned by {@link MetadataKeys#toFieldPath}
 */
public record MetadataCondition(String path, List<@Nullable Object> values) {

    boolean matches(Document kanban) {
        return matches(kanban.get(KanbanFields.METADATA), List.of(path.split("\\.", -1)));
    }

    private boolean matches(@Nullable Object value, List<String> pathSegments) {
        if (pathSegments.isEmpty()) {
            return value instanceof List<?> list
                    ? list.stream().anyMatch(this::isExpectedValue)
                    : isExpectedValue(value);
        }
        String name = pathSegments.getFirst();
        List<String> remainingSegments = pathSegments.subList(1, pathSegments.size());
        if (value instanceof List<?> list) {
            // The name may be an index into the list, or a field of its elements. If the name is not a number, use an
            // index that is out of range.
            int index = name.matches("0|[1-9]\\d{0,8}") ? Integer.parseInt(name) : list.size();
            return (index < list.size() && matches(list.get(index), remainingSegments))
                    || list.stream().anyMatch(element -> element instanceof Document && matches(element, pathSegments));
        }
        return matches(value instanceof Document document ? document.get(name) : null, remainingSegments);
    }

    private boolean isExpectedValue(@Nullable Object value) {
        return values.stream()
                .anyMatch(expected -> value instanceof Number actualNumber && expected instanceof Number expectedNumber
                        ? isSameNumber(actualNumber, expectedNumber)
                        : Objects.equals(value, expected));
    }

    /** Compares two numbers exactly. As doubles, adjacent large integers would be equal. */
    private static boolean isSameNumber(Number first, Number second) {
        return first.doubleValue() == second.doubleValue()
                && toBigDecimal(first).compareTo(toBigDecimal(second)) == 0;
    }

    private static BigDecimal toBigDecimal(Number number) {
        return number instanceof Double value ? new BigDecimal(value) : BigDecimal.valueOf(number.longValue());
    }
}
