package io.aion.ctl.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between {@link Json} and the plain Java values in kanban metadata. */
public final class PlainValues {

    private PlainValues() {}

    /** Converts an object to a map. Returns an empty map for any other value. */
    public static Map<String, @Nullable Object> toMap(Json json) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        json.fields().forEach((name, value) -> fields.put(name, toPlain(value)));
        return fields;
    }

    /** Converts a plain value to {@link Json}. */
    public static Json toJson(@Nullable Object value) {
        return switch (value) {
            case null -> Json.NULL;
            case Map<?, ?> map -> {
                Map<String, Json> fields = new LinkedHashMap<>();
                map.forEach((name, fieldValue) -> fields.put(String.valueOf(name), toJson(fieldValue)));
                yield new Json.Obj(fields);
            }
            case List<?> list ->
                new Json.Arr(list.stream().map(PlainValues::toJson).toList());
            case Boolean bool -> new Json.Bool(bool);
            case Double number -> Json.Num.decimal(new BigDecimal(number.toString()));
            case Number number -> new Json.Num(new BigDecimal(number.toString()));
            default -> Json.of(value.toString());
        };
    }

    /** Serializes a plain value as JSON on one line. */
    public static String toCompactJson(@Nullable Object value) {
        return JsonWriter.compact(toJson(value));
    }

    private static @Nullable Object toPlain(Json json) {
        return switch (json) {
            case Json.Obj object -> toMap(object);
            case Json.Arr array -> {
                List<@Nullable Object> values = new ArrayList<>();
                array.values().forEach(value -> values.add(toPlain(value)));
                yield values;
            }
            case Json.Num(BigDecimal number) when number.scale() == 0 -> narrow(number.toBigInteger());
            case Json.Num number -> number.value().doubleValue();
            case Json.Text text -> text.value();
            case Json.Bool bool -> bool.value();
            case Json.Null _ -> null;
        };
    }

    /**
     * Returns the integer as a {@link Long} if it fits, and otherwise unchanged. Kanban metadata represents integers
     * the same way.
     */
    public static Number narrow(BigInteger number) {
        return number.bitLength() < Long.SIZE ? (Number) number.longValue() : number;
    }
}
