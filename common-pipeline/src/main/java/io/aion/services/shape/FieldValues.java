package io.aion.services.shape;

import io.aion.services.shape.ParsedItem.Field;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.ParsedItem.Items;
import io.aion.services.shape.ParsedItem.Leaf;
import java.util.List;
import java.util.Optional;

/**
 * Typed accessors for the parsed values of a YAML mapping. The values have been validated against their {@link Shape},
 * so the caller must use the accessor for the key's type.
 */
public final class FieldValues {

    private FieldValues() {}

    /** Returns whether the key is present, even with an invalid value. */
    public static boolean has(Fields fields, String key) {
        return fields.fields().containsKey(key) || fields.invalidKeys().contains(key);
    }

    private static Optional<ParsedItem> value(Fields fields, String key) {
        return Optional.ofNullable(fields.fields().get(key)).map(Field::value);
    }

    /** Returns the mapping under a key, or empty if the key is missing or has another type. */
    public static Optional<Fields> group(Fields fields, String key) {
        return value(fields, key).filter(Fields.class::isInstance).map(Fields.class::cast);
    }

    /** Returns the mappings in the list under a key, or its single mapping. */
    public static List<Fields> groups(Fields fields, String key) {
        return value(fields, key).stream()
                .flatMap(value -> value instanceof Items list ? list.items().stream() : List.of(value).stream())
                .map(Fields.class::cast)
                .toList();
    }

    /** Returns the items of a list as texts. */
    public static List<String> list(Fields fields, String key) {
        return value(fields, key).stream()
                .flatMap(value -> ((Items) value).items().stream())
                .map(item -> ((Leaf) item).value().toString())
                .toList();
    }

    /** Returns a string, or empty if the key is missing. */
    public static Optional<String> text(Fields fields, String key) {
        return value(fields, key).map(value -> (String) ((Leaf) value).value());
    }

    /** Returns an integer, or the default if the key is missing. */
    public static long integer(Fields fields, String key, long fallback) {
        return value(fields, key).map(value -> (Long) ((Leaf) value).value()).orElse(fallback);
    }

    /** Returns a boolean that defaults to false. */
    public static boolean flag(Fields fields, String key) {
        return flag(fields, key, false);
    }

    /** Returns a boolean, or the default if the key is missing. */
    public static boolean flag(Fields fields, String key, boolean fallback) {
        return value(fields, key).map(value -> (Boolean) ((Leaf) value).value()).orElse(fallback);
    }
}
