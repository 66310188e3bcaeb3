package io.aion.ctl.trial.engine;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Flattens and compares the values in kanban metadata. */
public final class MetadataValues {

    private MetadataValues() {}

    /**
     * Returns each leaf value by its path, such as {@code bar.max} or {@code rows.0.id}. An empty list or map is a
     * leaf.
     */
    public static Map<String, @Nullable Object> flatten(Map<String, ? extends @Nullable Object> metadata) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        metadata.forEach((name, value) -> addLeaves(name, value, values));
        return values;
    }

    /** Returns whether two leaf values are equal. Numbers may differ by the tolerance, and 200 equals 200.0. */
    public static boolean areEqual(@Nullable Object first, @Nullable Object second, BigDecimal tolerance) {
        if (first instanceof Number a && second instanceof Number b && !a.equals(b)) {
            return toBigDecimal(a).subtract(toBigDecimal(b)).abs().compareTo(tolerance) <= 0;
        }
        return first == null ? second == null : first.equals(second);
    }

    private static BigDecimal toBigDecimal(Number number) {
        return new BigDecimal(number.toString());
    }

    private static void addLeaves(String path, @Nullable Object value, Map<String, @Nullable Object> values) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach((name, inner) -> addLeaves(path + "." + name, inner, values));
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            for (int i = 0; i < list.size(); i++) {
                addLeaves(path + "." + i, list.get(i), values);
            }
        } else {
            values.put(path, value);
        }
    }
}
