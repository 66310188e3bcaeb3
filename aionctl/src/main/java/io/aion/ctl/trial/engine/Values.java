package io.aion.ctl.trial.engine;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Flattens and compares the values in kanban metadata. */
public final class Values {

    private Values() {}

    /**
     * Returns each leaf value by its path, such as {@code bar.max} or {@code rows.0.id}. An empty list or map is a
     * leaf.
     */
    public static Map<String, @Nullable Object> byPath(Map<String, ? extends @Nullable Object> metadata) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        metadata.forEach((name, value) -> add(name, value, values));
        return values;
    }

    /** Returns whether two leaf values are equal. Numbers may differ by the tolerance, and 200 equals 200.0. */
    public static boolean same(@Nullable Object one, @Nullable Object other, BigDecimal tolerance) {
        if (one instanceof Number a && other instanceof Number b && !a.equals(b)) {
            return exact(a).subtract(exact(b)).abs().compareTo(tolerance) <= 0;
        }
        return one == null ? other == null : one.equals(other);
    }

    private static BigDecimal exact(Number number) {
        return new BigDecimal(number.toString());
    }

    private static void add(String path, @Nullable Object value, Map<String, @Nullable Object> values) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach((name, inner) -> add(path + "." + name, inner, values));
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            for (int i = 0; i < list.size(); i++) {
                add(path + "." + i, list.get(i), values);
            }
        } else {
            values.put(path, value);
        }
    }
}
