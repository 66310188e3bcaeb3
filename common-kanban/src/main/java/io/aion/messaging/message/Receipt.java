package io.aion.messaging.message;

import com.rabbitmq.client.AMQP;
import io.aion.json.JsonErrors;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Trail;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * A message that records in the log which kanban were handled without an output. It is published to the service's
 * output exchange with {@link io.aion.topology.Names#receiptKey}.
 *
 * <p>The body is a JSON array with one object per kanban: {@code id} (the ID that its first output would have had),
 * {@code flow}, {@code parent} (the handled kanban), {@code entered} and {@code left} (when the handler started and
 * returned, in epoch microseconds), and an optional {@code traceparent}.
 */
public final class Receipt {

    /** The content type of a receipt. */
    public static final String CONTENT_TYPE = "application/vnd.aion.receipt+json";

    /** The maximum number of kanban per receipt, which equals the largest prefetch. */
    static final int MAX_KANBAN_PER_RECEIPT = 2_000;

    private static final int MAX_STRING_LENGTH = 255;
    private static final int MAX_FIELDS = 8;
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(2)
                    .maxStringLength(MAX_STRING_LENGTH)
                    .maxNameLength(MAX_STRING_LENGTH)
                    .maxNumberLength(20)
                    .build())
            .build();

    private Receipt() {}

    /** Encodes a receipt from one trail per handler call. A trail's first parent is the handled kanban. */
    public static byte[] write(List<Trail> trails) {
        // 200 bytes per kanban is only an estimate for the initial capacity.
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(trails.size() * 200);
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes, JsonEncoding.UTF8)) {
            out.writeStartArray();
            for (Trail trail : trails) {
                out.writeStartObject();
                out.writeStringProperty("id", trail.id());
                out.writeStringProperty("flow", trail.flow());
                out.writeStringProperty("parent", trail.parents().get(0));
                out.writeNumberProperty("entered", trail.entered());
                out.writeNumberProperty("left", trail.left());
                if (!trail.traceparent().isEmpty()) {
                    out.writeStringProperty("traceparent", trail.traceparent());
                }
                out.writeEndObject();
            }
            out.writeEndArray();
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a receipt into one {@link Trail} (IDs and times) for each handled kanban. The service name, instance
     * number and send time are the same for all, and come from the message's properties.
     *
     * @throws BadKanban if the receipt is malformed
     */
    public static List<Trail> read(AMQP.BasicProperties properties, byte[] body) {
        Map<String, Object> headers = properties.getHeaders() == null ? Map.of() : properties.getHeaders();
        String service = properties.getAppId() == null ? "" : properties.getAppId();
        int instanceNumber = (int) TrailHeaders.toLong(headers.get(TrailHeaders.INSTANCE_NUMBER));
        long sentMicros = TrailHeaders.toLong(headers.get(TrailHeaders.SENT));
        List<Trail> trails = new ArrayList<>();
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), body)) {
            expect(in.nextToken() == JsonToken.START_ARRAY);
            while (in.nextToken() == JsonToken.START_OBJECT) {
                expect(trails.size() < MAX_KANBAN_PER_RECEIPT);
                trails.add(readTrail(in, service, instanceNumber, sentMicros));
            }
            expect(in.currentToken() == JsonToken.END_ARRAY && in.nextToken() == null);
        } catch (JacksonException e) {
            throw new BadKanban("the receipt is not valid JSON: " + JsonErrors.describe(e));
        }
        return trails;
    }

    private static Trail readTrail(JsonParser in, String service, int instanceNumber, long sentMicros) {
        // The strings are id, flow, parent and traceparent. The times are the handler's start and end.
        String[] strings = {"", "", "", ""};
        long[] times = {0, 0};
        int fieldCount = 0;
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            JsonToken token = in.nextToken();
            expect(token.isScalarValue() && ++fieldCount <= MAX_FIELDS);
            switch (name) {
                case "id" -> strings[0] = readString(in);
                case "flow" -> strings[1] = readString(in);
                case "parent" -> strings[2] = readString(in);
                case "traceparent" -> strings[3] = readString(in);
                case "entered" -> times[0] = readMicros(in);
                case "left" -> times[1] = readMicros(in);
                default -> in.skipChildren();
            }
        }
        // The id and the parent are required. The flow defaults to the parent.
        expect(!strings[0].isEmpty() && !strings[2].isEmpty());
        String flow = strings[1].isEmpty() ? strings[2] : strings[1];
        return new Trail(
                strings[0],
                flow,
                List.of(strings[2]),
                service,
                instanceNumber,
                sentMicros,
                times[0],
                times[1],
                strings[3]);
    }

    private static String readString(JsonParser in) {
        expect(in.currentToken() == JsonToken.VALUE_STRING);
        return in.getString();
    }

    private static long readMicros(JsonParser in) {
        expect(in.currentToken() == JsonToken.VALUE_NUMBER_INT);
        return in.getLongValue();
    }

    private static void expect(boolean condition) {
        if (!condition) {
            throw new BadKanban(
                    "the receipt (a microservice's report of handled kanban) is malformed. It must be an array of objects with the fields id, flow, parent, entered, left");
        }
    }
}
