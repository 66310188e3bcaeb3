package io.aion.kanban;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Converts single values to and from UTF-8 JSON, with the same types as a kanban's metadata. */
public final class JsonValues {

    private static final JsonFactory JSON = new JsonFactory();

    private JsonValues() {}

    /**
     * Encodes a value. The limit on the total size does not apply.
     *
     * @param name the value's name, for error messages
     * @throws BadKanban if it is not a JSON value, or exceeds another limit
     */
    public static byte[] write(String name, @Nullable Object value, KanbanLimits limits) {
        // Wrapping the value in a kanban normalizes it like metadata: for example, a record becomes a map.
        Object frozen =
                Kanban.of(Collections.singletonMap(name, value)).metadata().get(name);
        ByteCollector bytes = new ByteCollector();
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes, JsonEncoding.UTF8)) {
            KanbanJsonWriter.writeValue(out, name, frozen, limits);
        }
        return bytes.toArray();
    }

    /**
     * Returns whether a value consists only of strings, numbers, booleans, nulls, lists and maps. A map that
     * {@link Kanban} has created from a Java record does not count, because the record may need its own serialization.
     */
    public static boolean isPlain(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return !(map instanceof FrozenMap frozen && frozen.sourceRecord() != null) && allPlain(map.values());
        }
        return value instanceof List<?> list
                ? allPlain(list)
                : value == null || value instanceof String || value instanceof Number || value instanceof Boolean;
    }

    private static boolean allPlain(Iterable<?> values) {
        for (Object value : values) {
            if (!isPlain(value)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Copies a value, and replaces each non-null leaf with the function's result. A map that was created from a Java
     * record counts as a leaf: the function receives the original record.
     */
    public static @Nullable Object mapLeaves(@Nullable Object value, Function<Object, @Nullable Object> mapper) {
        if (value instanceof FrozenMap map && map.sourceRecord() != null) {
            return mapper.apply(map.sourceRecord());
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
            map.forEach((key, element) -> copy.put(key, mapLeaves(element, mapper)));
            return copy;
        } else if (value instanceof List<?> list) {
            return list.stream().map(element -> mapLeaves(element, mapper)).toList();
        }
        return value == null ? null : mapper.apply(value);
    }

    /** Decodes a value, with immutable lists and maps. Throws {@link BadKanban} if the JSON is invalid. */
    public static @Nullable Object read(byte[] json) {
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json)) {
            if (in.nextToken() == null) {
                throw new BadKanban("the value is empty");
            }
            return KanbanJsonReader.readValue(in);
        } catch (JacksonException ignored) {
            throw new BadKanban("the value is not valid JSON");
        }
    }
}
