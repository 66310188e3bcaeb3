package io.aion.messaging.message;

import com.rabbitmq.client.AMQP;
import io.aion.json.JsonErrors;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Trail;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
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
 * A message that carries copies of several kanban to the kanban log. It is needed for kanban sent through in-memory
 * queues, which bypass the log.
 *
 * <p>Each kanban takes two lines. The first is a JSON object with its routing key and {@link Trail} (ID, origin and
 * timing). The second is its unchanged body. A reader can thus forward a body without parsing it.
 */
public final class LogBatch {

    /** The content type of a batch. */
    public static final String CONTENT_TYPE = "application/vnd.aion.batch+ndjson";

    /** The maximum number of kanban per batch, which bounds a reader's memory. Clients send far fewer. */
    private static final int MAX_KANBAN_PER_BATCH = 1_000;

    private static final JsonFactory JSON = new JsonFactory();

    private LogBatch() {}

    /**
     * One kanban of a batch.
     *
     * @param body JSON without a line end
     */
    @SuppressWarnings("ArrayRecordComponent") // not copied and not compared
    public record KanbanCopy(String routingKey, Trail trail, byte[] body) {}

    /** One kanban of a batch, with the start (inclusive) and end (exclusive) offsets of its body. */
    public record IndexEntry(String routingKey, Trail trail, int bodyStart, int bodyEnd) {}

    /** Encodes a batch. */
    public static byte[] write(List<KanbanCopy> copies) {
        // 600 bytes per kanban is only an estimate for the initial capacity.
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(copies.size() * 600);
        for (KanbanCopy copy : copies) {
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
                out.writeStringProperty("parent", trail.parents().get(0));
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
     * Indexes the kanban of a batch without copying their bodies. The service name and instance number come from the
     * message's properties.
     *
     * @throws BadKanban if the batch is malformed or empty
     */
    public static List<IndexEntry> index(AMQP.BasicProperties properties, byte[] body) {
        Map<String, Object> headers = properties.getHeaders() == null ? Map.of() : properties.getHeaders();
        String service = properties.getAppId() == null ? "" : properties.getAppId();
        int number = (int) TrailHeaders.toLong(headers.get(TrailHeaders.INSTANCE_NUMBER));
        // Concatenate the trails for a single parser, because creating a parser costs as much as reading a trail.
        ByteArrayOutputStream trails = new ByteArrayOutputStream(body.length / 3);
        List<int[]> bodyBounds = new ArrayList<>();
        int start = 0;
        do {
            expect(bodyBounds.size() < MAX_KANBAN_PER_BATCH);
            int trailEnd = findLineEnd(body, start);
            int bodyEnd = findLineEnd(body, trailEnd + 1);
            trails.write(body, start, trailEnd + 1 - start);
            bodyBounds.add(new int[] {trailEnd + 1, bodyEnd});
            start = bodyEnd + 1;
        } while (start < body.length);
        List<IndexEntry> entries = new ArrayList<>(bodyBounds.size());
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), trails.toByteArray())) {
            for (int[] bounds : bodyBounds) {
                TrailLine line = TrailLine.read(in);
                entries.add(new IndexEntry(line.routingKey, line.toTrail(service, number), bounds[0], bounds[1]));
            }
            expect(in.nextToken() == null);
        } catch (JacksonException e) {
            throw new BadKanban("the batch is not valid JSON: " + JsonErrors.describe(e));
        }
        return entries;
    }

    /**
     * Returns the ID of a batch's last kanban, without reading the others.
     *
     * @throws BadKanban if the last two lines are not a kanban
     */
    public static String lastId(AMQP.BasicProperties properties, byte[] body) {
        // Go back to the end of the kanban before, which is the third line end from the back.
        int start = body.length;
        for (int lineEnds = 0; start > 0 && (body[start - 1] != '\n' || ++lineEnds < 3); ) {
            start--;
        }
        return index(properties, Arrays.copyOfRange(body, start, body.length))
                .get(0)
                .trail()
                .id();
    }

    /**
     * The first of a kanban's two lines. A scalar of the wrong type counts as absent, except that a time may be a
     * numeric string. An object or array as a value makes the batch malformed.
     */
    private static final class TrailLine {
        String routingKey = "";
        String id = "";
        String flow = "";
        String parent = "";
        String traceparent = "";
        long sentMicros;
        long handlerStartMicros;
        long handlerEndMicros;

        static TrailLine read(JsonParser in) {
            TrailLine line = new TrailLine();
            expect(in.nextToken() == JsonToken.START_OBJECT);
            for (String name = in.nextName(); name != null; name = in.nextName()) {
                expect(in.nextToken().isScalarValue());
                line.readField(name, in);
            }
            expect(!line.routingKey.isEmpty() && !line.id.isEmpty());
            return line;
        }

        Trail toTrail(String service, int number) {
            return new Trail(
                    id,
                    flow.isEmpty() ? id : flow,
                    TrailHeaders.parseParents(parent),
                    service,
                    number,
                    sentMicros,
                    handlerStartMicros,
                    handlerStartMicros == 0 ? 0 : handlerEndMicros,
                    traceparent);
        }

        private void readField(String name, JsonParser in) {
            switch (name) {
                case "key" -> routingKey = readString(in);
                case "id" -> id = readString(in);
                case "flow" -> flow = readString(in);
                case "parent" -> parent = readString(in);
                case "traceparent" -> traceparent = readString(in);
                case "sent" -> sentMicros = readMicros(in);
                case "entered" -> handlerStartMicros = readMicros(in);
                case "left" -> handlerEndMicros = readMicros(in);
                default -> in.skipChildren();
            }
        }

        private static String readString(JsonParser in) {
            return in.currentToken() == JsonToken.VALUE_STRING ? TrailHeaders.validOrEmpty(in.getString()) : "";
        }

        private static long readMicros(JsonParser in) {
            return in.currentToken() == JsonToken.VALUE_NUMBER_INT
                    ? in.getLongValue()
                    : TrailHeaders.toLong(in.getString());
        }
    }

    private static int findLineEnd(byte[] body, int from) {
        int end = from;
        while (end < body.length && body[end] != '\n') {
            end++;
        }
        expect(end < body.length);
        return end;
    }

    private static void expect(boolean condition) {
        if (!condition) {
            throw new BadKanban("the log batch is malformed: each kanban needs a header line and a body line");
        }
    }
}
