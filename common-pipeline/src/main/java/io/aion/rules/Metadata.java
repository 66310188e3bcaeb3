package io.aion.rules;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes JSON values by path, such as {@code load} or {@code sensor.load}. For reading, a path may also index
 * a list: {@code values.0} or {@code values[0]}.
 */
public final class Metadata {

    /** The maximum length of a value in a text. Texts appear in mail subjects and on screens, and a field may have megabytes. */
    private static final int MAX_VALUE_LENGTH = 200;

    /** The overhead that {@link #estimateSize} counts for each map entry or list element. */
    static final long OVERHEAD_BYTES = 16;

    /** Marks a missing field, since null is a valid value. */
    private enum Absent {
        FIELD
    }

    private Metadata() {}

    /** Returns the value at a path, or throws {@link RuleRefusalException} if the field is missing. */
    static @Nullable Object get(Map<String, @Nullable Object> metadata, String path) {
        Object value = find(metadata, path);
        if (value instanceof Absent) {
            throw new RuleRefusalException(missingFieldMessage(path));
        }
        return value;
    }

    /** Returns whether the field exists, even if its value is null. */
    public static boolean has(Map<String, @Nullable Object> metadata, String path) {
        return !(find(metadata, path) instanceof Absent);
    }

    private static @Nullable Object find(Map<String, @Nullable Object> metadata, String path) {
        Object value = walk(metadata, path);
        return value instanceof Absent && path.contains("[")
                ? walk(metadata, path.replaceAll("\\[([0-9]+)]", ".$1"))
                : value;
    }

    /**
     * Follows a dotted path, or returns {@link Absent#FIELD}. A top-level key that equals the whole path, such as
     * {@code "a.b"}, takes precedence.
     */
    private static @Nullable Object walk(Map<String, @Nullable Object> metadata, String path) {
        if (metadata.containsKey(path)) {
            return metadata.get(path);
        }
        Object value = metadata;
        for (String segment : path.split("\\.", -1)) {
            value = switch (value) {
                case Map<?, ?> map when map.containsKey(segment) -> map.get(segment);
                case List<?> list
                when segment.matches("[0-9]{1,9}") && Integer.parseInt(segment) < list.size() ->
                    list.get(Integer.parseInt(segment));
                case null, default -> Absent.FIELD;
            };
        }
        return value;
    }

    /** Returns whether two paths are equal, or one leads into the other. */
    public static boolean overlap(String path, String other) {
        return (path + ".").startsWith(other + ".") || other.startsWith(path + ".");
    }

    static String missingFieldMessage(String path) {
        return "the kanban has no field " + path;
    }

    /**
     * Returns a copy with the value set at the path. Intermediate objects are created as needed, and replace any
     * non-object value on the path.
     */
    static Map<String, @Nullable Object> with(
            Map<String, @Nullable Object> metadata, String path, @Nullable Object value) {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(metadata);
        put(copy, path, value);
        return copy;
    }

    /** Sets a value in a map that the caller owns. Nested objects on the path are copied rather than modified. */
    static void put(Map<String, @Nullable Object> target, String path, @Nullable Object value) {
        int dot = path.indexOf('.');
        if (dot < 0 || target.containsKey(path)) {
            target.put(path, value);
        } else {
            String firstSegment = path.substring(0, dot);
            target.put(firstSegment, with(asObject(target.get(firstSegment)), path.substring(dot + 1), value));
        }
    }

    /** Removes a field from a map that the caller owns, if it is there. */
    static void remove(Map<String, @Nullable Object> target, String path) {
        int dot = path.indexOf('.');
        if (dot < 0 || target.containsKey(path)) {
            target.remove(path);
        } else if (target.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
            Map<String, @Nullable Object> copy = new LinkedHashMap<>(asObject(inner));
            remove(copy, path.substring(dot + 1));
            target.put(path.substring(0, dot), copy);
        }
    }

    /** Returns the value as an object, or an empty map if it has another type. */
    @SuppressWarnings("unchecked")
    public static Map<String, @Nullable Object> asObject(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? (Map<String, @Nullable Object>) map : Map.of();
    }

    /** Returns a required integer from a rule's state. */
    static long getLong(Map<String, @Nullable Object> state, String key) {
        return ((Number) Objects.requireNonNull(state.get(key), key)).longValue();
    }

    /** Returns an optional integer from a rule's state, such as one that an earlier release did not store. */
    static long getLong(Map<String, @Nullable Object> state, String key, long fallback) {
        return state.get(key) instanceof Number number ? number.longValue() : fallback;
    }

    /** Returns the value as a list, or an empty list if it has another type. */
    static List<?> asList(@Nullable Object value) {
        return value instanceof List<?> list ? list : List.of();
    }

    /** Builds nested metadata from a map of paths to values. */
    static Map<String, @Nullable Object> nest(Map<String, ? extends @Nullable Object> valuesByPath) {
        Map<String, @Nullable Object> metadata = Map.of();
        for (String path : valuesByPath.keySet()) {
            metadata = with(metadata, path, valuesByPath.get(path));
        }
        return metadata;
    }

    /** Formats a value as text. 7 and 7.0 give the same text, because senders differ in their number types. */
    public static String toText(Object value) {
        return value instanceof Double number
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : value.toString();
    }

    /** Shortens a value for a text or a name. */
    public static String truncate(String value) {
        return value.codePointCount(0, value.length()) <= MAX_VALUE_LENGTH
                ? value
                : value.substring(0, value.offsetByCodePoints(0, MAX_VALUE_LENGTH)) + "...";
    }

    /**
     * Describes the type of a value for a dead-letter reason. The value itself is omitted, because it may be personal
     * data.
     */
    static String describeType(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case String _ -> "a text";
            case Number _ -> "a number";
            case Boolean _ -> "true or false";
            case List<?> _ -> "a list";
            default -> "an object";
        };
    }

    /** Estimates the size of a value in bytes. */
    static long estimateSize(@Nullable Object value) {
        long size = 0;
        switch (value) {
            case Map<?, ?> map -> {
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    size += OVERHEAD_BYTES + estimateSize(entry.getKey()) + estimateSize(entry.getValue());
                }
            }
            case List<?> list -> {
                for (Object element : list) {
                    size += OVERHEAD_BYTES + estimateSize(element);
                }
            }
            case String text -> size = text.length();
            case null, default -> {}
        }
        return size;
    }
}
