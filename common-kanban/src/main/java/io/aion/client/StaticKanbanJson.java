package io.aion.client;

import io.aion.client.StaticKanban.Kept;
import io.aion.json.JsonErrors;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Parses the HTTP responses for {@link StaticKanban}. A static kanban is a value that AION's service status-kanban
 * retains under a topic. Each value is parsed into a {@link Kept}, which holds the kanban and its ID.
 */
final class StaticKanbanJson {

    private static final JsonFactory JSON = new JsonFactory();

    private StaticKanbanJson() {}

    static Kept parseOne(byte[] json) {
        return parseList(json).get(0);
    }

    /** Parses an object with {@code id} and an optional {@code kanban}, or an array of such objects. */
    static List<Kept> parseList(byte[] json) {
        List<Kept> entries = new ArrayList<>();
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json)) {
            for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
                if (token == JsonToken.START_OBJECT) {
                    entries.add(readEntry(in));
                }
            }
        } catch (JacksonException e) {
            throw new BadKanban("status-kanban's answer is not JSON: " + JsonErrors.describe(e));
        }
        return entries;
    }

    private static Kept readEntry(JsonParser in) {
        String id = "";
        Kanban kanban = Kanban.empty();
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            in.nextToken();
            if (name.equals("id")) {
                id = in.getString();
            } else if (name.equals("kanban")) {
                kanban = KanbanCodec.decode(KanbanCodec.JSON_CONTENT_TYPE, copyCurrentValue(in), KanbanLimits.GRPC)
                        .kanban();
            } else {
                in.skipChildren();
            }
        }
        return new Kept(id, kanban);
    }

    /** Copies the current value to a separate document, so that {@link KanbanCodec} can parse it with its limits. */
    private static byte[] copyCurrentValue(JsonParser in) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes, JsonEncoding.UTF8)) {
            out.copyCurrentStructureExact(in);
        }
        return bytes.toByteArray();
    }
}
