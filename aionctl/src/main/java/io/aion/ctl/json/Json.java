package io.aion.ctl.json;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An immutable JSON value. A missing field reads as {@link Null}, so that aionctl can also use responses from an AION
 * version other than its own.
 */
public sealed interface Json {

    /** Stands for both JSON null and a missing value. */
    Json NULL = new Null();

    /** A JSON object, which keeps the order of its fields. */
    record Obj(Map<String, Json> fields) implements Json {
        public Obj {
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }
    }

    /** A JSON array. */
    record Arr(List<Json> values) implements Json {
        public Arr {
            values = List.copyOf(values);
        }
    }

    /** A JSON string. */
    record Text(String value) implements Json {}

    /** A JSON number, with its exact digits. */
    record Num(BigDecimal value) implements Json {

        /**
         * Creates a number that was written with a decimal point or an exponent. A scale of 0 marks an integer, so such
         * a scale is raised to 1. For example, {@code 1.2E1} becomes 12.0 and stays distinct from the integer 12.
         */
        static Num decimal(BigDecimal value) {
            return new Num(value.scale() == 0 ? value.setScale(1) : value);
        }
    }

    /** A JSON boolean. */
    record Bool(boolean value) implements Json {}

    /** The JSON null. */
    record Null() implements Json {}

    static Json of(String text) {
        return new Text(text);
    }

    static Json of(long number) {
        return new Num(BigDecimal.valueOf(number));
    }

    /** Returns the value at a path of keys, or {@link #NULL} if it is missing. */
    default Json at(String... path) {
        Json json = this;
        for (String key : path) {
            json = json instanceof Obj obj ? obj.fields().getOrDefault(key, NULL) : NULL;
        }
        return json;
    }

    /** Returns the elements of the array at a path, or an empty list for any other value. */
    default List<Json> items(String... path) {
        return at(path) instanceof Arr arr ? arr.values() : List.of();
    }

    /** Returns the {@link #text} of each element of the array at a path. */
    default List<String> texts(String... path) {
        return items(path).stream().map(Json::text).toList();
    }

    /** Returns the fields of an object, or an empty map for any other value. */
    default Map<String, Json> fields() {
        return this instanceof Obj obj ? obj.fields() : Map.of();
    }

    /** Returns a copy of this object with a field added or replaced. Treats any other value as an empty object. */
    default Json with(String key, Json value) {
        Map<String, Json> fields = new LinkedHashMap<>(fields());
        fields.put(key, value);
        return new Obj(fields);
    }

    /** Returns a copy of this object with a string field added or replaced. */
    default Json with(String key, String text) {
        return with(key, of(text));
    }

    /** Returns a copy of this object with a number field added or replaced. */
    default Json with(String key, long number) {
        return with(key, of(number));
    }

    /** Returns the value at a path: a scalar as plain text, null as an empty string, and an array or object as JSON. */
    default String text(String... path) {
        return switch (at(path)) {
            case Text text -> text.value();
            case Num number -> number.value().toPlainString();
            case Bool bool -> Boolean.toString(bool.value());
            case Null none -> "";
            case Obj obj -> JsonWriter.compact(obj);
            case Arr arr -> JsonWriter.compact(arr);
        };
    }

    /** Returns the number at a path, or 0 for any other value. */
    default double number(String... path) {
        return at(path).number(0);
    }

    /** Returns the number, or {@code defaultValue} if this is not a number. */
    default double number(double defaultValue) {
        return this instanceof Num number ? number.value().doubleValue() : defaultValue;
    }

    /** Returns whether the value at a path is the boolean true. */
    default boolean isTrue(String... path) {
        return at(path) instanceof Bool bool && bool.value();
    }

    /** Returns whether a path leads to a value other than null. */
    default boolean has(String... path) {
        return !at(path).isNull();
    }

    /** Returns whether this value is null or missing. */
    default boolean isNull() {
        return this instanceof Null;
    }
}
