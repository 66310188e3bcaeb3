package io.aion.kanban;

import java.util.Collections;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Single values as JSON in UTF-8, with the types that they have in a kanban's metadata. */
public final class JsonValues {

    private static final JsonFactory JSON = new JsonFactory();

    private JsonValues() {}

    /**
     * Writes one, without a limit to its bytes.
     *
     * @param name for the reason of a refusal
     * @throws BadKanban if it is no JSON value, or breaks another of the limits
     */
    public static byte[] write(String name, @Nullable Object value, KanbanLimits limits) {
        Object frozen =
                Kanban.of(Collections.singletonMap(name, value)).metadata().get(name);
        Bytes bytes = new Bytes();
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes, JsonEncoding.UTF8)) {
            KanbanJsonWriter.value(out, name, frozen, limits);
        }
        return bytes.toArray();
    }

    /** Reads one; its lists and maps can't be changed. Throws {@link BadKanban} if it is no JSON. */
    public static @Nullable Object read(byte[] json) {
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json)) {
            if (in.nextToken() == null) {
                throw new BadKanban("the value is empty");
            }
            return KanbanJsonReader.value(in);
        } catch (JacksonException _) {
            throw new BadKanban("the value is not valid JSON");
        }
    }
}
