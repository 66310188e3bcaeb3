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
    static final int MAX_KANBAN = 2_000;

    private static final int MAX_TEXT = 255;
    private static final int MAX_FIELDS = 8;
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(2)
                    .maxStringLength(MAX_TEXT)
                    .maxNameLength(MAX_TEXT)
                    .maxNumberLength(20)
                    .build())
            .build();

    private Receipt() {}

    /** Encodes a receipt from the tracing data of each handler call. A trail's first parent is the handled kanban. */
    public static byte[] write(List<Trail> handled) {
        // 200 bytes per kanban is only an estimate for the initial capacity.
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(handled.size() * 200);
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes, JsonEncoding.UTF8)) {
            out.writeStartArray();
            for (Trail trail : handled) {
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
        int number = (int) TrailHeaders.number(headers.get(TrailHeaders.NUMBER));
        long sent = TrailHeaders.number(headers.get(TrailHeaders.SENT));
        List<Trail> trails = new ArrayList<>();
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), body)) {
            expect(in.nextToken() == JsonToken.START_ARRAY);
            while (in.nextToken() == JsonToken.START_OBJECT) {
                expect(trails.size() < MAX_KANBAN);
                trails.add(readTrail(in, service, number, sent));
            }
            expect(in.currentToken() == JsonToken.END_ARRAY && in.nextToken() == null);
        } catch (JacksonException e) {
            throw new BadKanban("the receipt is not valid JSON: " + JsonErrors.describe(e));
        }
        return trails;
    }

    private static Trail readTrail(JsonParser in, String service, int number, long sent) {
        // The strings are id, flow, parent and traceparent. The times are the handler's start and end.
        String[] texts = {"", "", "", ""};
        long[] times = {0, 0};
        int fields = 0;
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            JsonToken token = in.nextToken();
            expect(token.isScalarValue() && ++fields <= MAX_FIELDS);
            switch (name) {
                case "id" -> texts[0] = text(in);
                case "flow" -> texts[1] = text(in);
                case "parent" -> texts[2] = text(in);
                case "traceparent" -> texts[3] = text(in);
                case "entered" -> times[0] = time(in);
                case "left" -> times[1] = time(in);
                default -> in.skipChildren();
            }
        }
        // The id and the parent are required. The flow defaults to the parent.
        expect(!texts[0].isEmpty() && !texts[2].isEmpty());
        String flow = texts[1].isEmpty() ? texts[2] : texts[1];
        return new Trail(texts[0], flow, List.of(texts[2]), service, number, sent, times[0], times[1], texts[3]);
    }

    private static String text(JsonParser in) {
        expect(in.currentToken() == JsonToken.VALUE_STRING);
        return in.getString();
    }

    private static long time(JsonParser in) {
        expect(in.currentToken() == JsonToken.VALUE_NUMBER_INT);
        return in.getLongValue();
    }

    private static void expect(boolean condition) {
        if (!condition) {
            throw new BadKanban(
                    "the receipt is not an array of handled kanban, each with id, flow, parent, entered, left");
        }
    }
}
