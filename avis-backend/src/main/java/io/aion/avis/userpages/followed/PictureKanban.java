package io.aion.avis.userpages.followed;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The kanban that a {@code picture} entry of a dashboard displays: an image file, with metadata for its caption. */
public final class PictureKanban {

    private static final Pattern PICTURE_FILE_NAME = Pattern.compile("(?is).*\\.(jpe?g|png|gif|webp|avif|bmp)");

    private final JsonNode json;
    private final long sentAt;

    public PictureKanban(ShownKanban kanban) {
        json = JsonMapper.shared().readTree(kanban.json());
        sentAt = kanban.finished();
    }

    public String id() {
        return json.path("id").asString();
    }

    public JsonNode metadata() {
        return json.path("metadata");
    }

    /** Returns the absolute paths of the kanban's files. */
    public List<String> files(Path dataDir) {
        return json.path("files")
                .valueStream()
                .map(ShownKanban::filePath)
                .map(path -> path.startsWith("/") ? path : dataDir + "/" + path)
                .toList();
    }

    /** Returns the data for the browser: only the first picture and the caption's fields, and no other metadata. */
    public ObjectNode toJson(List<String> captionFields) {
        ObjectNode result = JsonMapper.shared()
                .createObjectNode()
                .put("id", id())
                .put("at", sentAt)
                .put("url", firstPictureUrl().orElse(""));
        Object metadata = JsonMapper.shared().treeToValue(metadata(), Object.class);
        ArrayNode captionJson = result.putArray("caption");
        for (String field : captionFields) {
            FieldValue.find(metadata, field)
                    .ifPresent(found -> captionJson
                            .addObject()
                            .put("field", field)
                            .put("json", FieldValue.of(found, sentAt, null).json()));
        }
        return result;
    }

    private Optional<String> firstPictureUrl() {
        return json.path("files")
                .valueStream()
                .filter(file ->
                        PICTURE_FILE_NAME.matcher(file.path("name").asString()).matches())
                .map(file -> file.path("url").asString())
                .findFirst();
    }
}
