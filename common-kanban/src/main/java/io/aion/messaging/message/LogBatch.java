package io.aion.messaging.message;

import com.rabbitmq.client.AMQP;
import io.aion.json.JsonErrors;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Trail;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * A message with the log's copies of kanban that were sent in memory. Its body has two lines for each kanban: a JSON object with
 * its routing key and trail, and its body as it was sent. So a reader passes the body on without parsing it.
 */
public final class LogBatch {

    /** The content type of a batch. */
    public static final String CONTENT_TYPE = "application/vnd.aion.batch+ndjson";

    /** Far more than a client puts into one. It bounds what a single message can become in a reader's memory. */
    private static final int MOST = 1_000;

    private static final JsonFactory JSON = new JsonFactory();

    private LogBatch() {}

    /**
     * One kanban of a batch.
     *
     * @param body JSON without a line end
     */
    @SuppressWarnings("ArrayRecordComponent") // not copied and not compared
    public record Copy(String routingKey, Trail trail, byte[] body) {}

    /** The body of a batch. */
    public static byte[] write(List<Copy> copies) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(copies.size() * 600);
        for (Copy copy : copies) {
            writeTrail(copy.routingKey(), copy.trail(), bytes);
            bytes.write('\n');
            bytes.writeBytes(copy.body());
            bytes.write('\n');
        }
        return bytes.toByteArray();
    }

    private static void writeTrail(String routingKey, Trail trail, ByteArrayOutputStream bytes) {
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes, JsonEncoding.UTF8)) {
            out.writeStartObject();
            out.writeStringProperty("key", routingKey);
            out.writeStringProperty("id", trail.id());
            out.writeStringProperty("flow", trail.flow());
            out.writeNumberProperty("sent", trail.sent());
            if (!trail.parents().isEmpty()) {
                out.writeStringProperty("parent", trail.parents().getFirst());
                out.writeNumberProperty("entered", trail.entered());
                out.writeNumberProperty("left", trail.left());
            }
            if (!trail.traceparent().isEmpty()) {
                out.writeStringProperty("traceparent", trail.traceparent());
            }
            out.writeEndObject();
        }
    }

    /**
     * The kanban of a batch, at least one. Their service and number are those of the message.
     *
     * @throws BadKanban if it is no batch
     */
    public static List<Copy> read(AMQP.BasicProperties properties, byte[] body) {
        Map<String, Object> headers = properties.getHeaders() == null ? Map.of() : properties.getHeaders();
        String service = properties.getAppId() == null ? "" : properties.getAppId();
        int number = (int) TrailHeaders.number(headers.get(TrailHeaders.NUMBER));
        List<Copy> copies = new ArrayList<>();
        int start = 0;
        do {
            expect(copies.size() < MOST);
            int middle = lineEnd(body, start);
            int end = lineEnd(body, middle + 1);
            Map<String, Object> line = members(body, start, middle);
            expect(!text(line, "key").isEmpty() && !text(line, "id").isEmpty());
            copies.add(new Copy(
                    text(line, "key"), trail(line, service, number), Arrays.copyOfRange(body, middle + 1, end)));
            start = end + 1;
        } while (start < body.length);
        return copies;
    }

    private static Trail trail(Map<String, Object> line, String service, int number) {
        String parent = text(line, "parent");
        return new Trail(
                text(line, "id"),
                text(line, "flow"),
                parent.isEmpty() ? List.of() : List.of(parent),
                service,
                number,
                TrailHeaders.number(line.get("sent")),
                TrailHeaders.number(line.get("entered")),
                TrailHeaders.number(line.get("left")),
                text(line, "traceparent"));
    }

    private static Map<String, Object> members(byte[] body, int start, int end) {
        Map<String, Object> members = new HashMap<>();
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), body, start, end - start)) {
            expect(in.nextToken() == JsonToken.START_OBJECT);
            for (String name = in.nextName(); name != null; name = in.nextName()) {
                JsonToken token = in.nextToken();
                expect(token.isScalarValue());
                members.put(name, token == JsonToken.VALUE_NUMBER_INT ? (Object) in.getLongValue() : in.getString());
            }
        } catch (JacksonException e) {
            throw new BadKanban("the batch is not valid JSON: " + JsonErrors.describe(e));
        }
        return members;
    }

    private static String text(Map<String, Object> line, String name) {
        return line.get(name) instanceof String text ? text : "";
    }

    private static int lineEnd(byte[] body, int from) {
        int end = from;
        while (end < body.length && body[end] != '\n') {
            end++;
        }
        expect(end < body.length);
        return end;
    }

    private static void expect(boolean so) {
        if (!so) {
            throw new BadKanban("the batch does not have two lines for each kanban: its key and id, and its body");
        }
    }
}
