package io.aion.kanban;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Replaces the file paths in a kanban's JSON. It copies token by token, which preserves unknown members. */
final class JsonFilePathRewriter {

    private static final JsonFactory FACTORY = new JsonFactory();

    private static final String DATA_PATH = "dataPath";
    private static final String FILE_LIST = "fileList";
    private static final String METADATA = "metadata";

    private JsonFilePathRewriter() {}

    /** Implements {@link KanbanCodec#withPaths} for JSON. */
    static byte[] replacePaths(
            byte[] json, String dataPath, List<String> fileList, Map<String, ?> metadataReplacements) {
        ByteCollector bytes = new ByteCollector();
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), json);
                JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes, JsonEncoding.UTF8)) {
            in.nextToken();
            out.writeStartObject();
            out.writeStringProperty(DATA_PATH, dataPath);
            out.writeArrayPropertyStart(FILE_LIST);
            fileList.forEach(out::writeString);
            out.writeEndArray();
            for (String name = in.nextName(); name != null; name = in.nextName()) {
                JsonToken token = in.nextToken();
                if (name.equals(DATA_PATH) || name.equals(FILE_LIST)) {
                    in.skipChildren();
                } else if (name.equals(METADATA) && token == JsonToken.START_OBJECT) {
                    out.writeName(name);
                    copyObject(in, out, metadataReplacements);
                } else {
                    out.writeName(name);
                    out.copyCurrentStructureExact(in);
                }
            }
            out.writeEndObject();
        }
        return bytes.toArray();
    }

    /** Copies an object, replacing the values of the given members where they exist. */
    private static void copyObject(JsonParser in, JsonGenerator out, Map<String, ?> replacements) {
        out.writeStartObject();
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            in.nextToken();
            out.writeName(name);
            @Nullable Object value = replacements.get(name);
            if (value == null) {
                out.copyCurrentStructureExact(in);
            } else {
                in.skipChildren();
                KanbanJsonWriter.writeValue(out, name, value);
            }
        }
        out.writeEndObject();
    }
}
