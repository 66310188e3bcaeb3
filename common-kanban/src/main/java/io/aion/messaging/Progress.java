package io.aion.messaging;

import io.aion.json.JsonErrors;
import io.aion.kanban.BadKanban;
import java.io.ByteArrayOutputStream;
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
 * A handler's progress report on its current kanban, for AION's live status display. It is published to the service's
 * output exchange with {@link io.aion.topology.Names#progressKey}. The report passes through the RabbitMQ stream that
 * logs all kanban, but is not stored in the log's database.
 *
 * @param kanban the ID of the kanban being handled, or {@link #OUTAGE} or {@link #WARNING}
 * @param flow its flow ID
 * @param done the completed fraction, from 0 to 1
 * @param text describes the current activity, in at most {@value #MAX_TEXT} characters
 */
public record Progress(String kanban, String flow, double done, String text) {

    /** The content type of a progress report. */
    public static final String CONTENT_TYPE = "application/vnd.aion.progress+json";

    /** The maximum length of the text, about two terminal lines. */
    public static final int MAX_TEXT = 200;

    /**
     * The value of {@code kanban} that marks an outage report. The text says why a remote system, such as a machine or
     * a cloud, is unavailable. An empty text ends the outage.
     */
    public static final String OUTAGE = "outage";

    /** Like {@link #OUTAGE}, for a problem despite which the instance works, such as a low frame rate. */
    public static final String WARNING = "warning";

    private static final int MAX_STRING_LENGTH = 255;
    private static final int MAX_FIELDS = 8;
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(1)
                    .maxStringLength(MAX_STRING_LENGTH)
                    .maxNameLength(MAX_STRING_LENGTH)
                    .maxNumberLength(32)
                    .build())
            .build();

    /** Truncates the text and clamps the fraction instead of failing, because both are only displayed. */
    public Progress {
        // The comparison is false for NaN, which thus becomes 0.
        done = done >= 0 ? Math.min(done, 1) : 0;
        text = text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT);
    }

    /** Encodes the report as a message body. */
    public byte[] write() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(200);
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes, JsonEncoding.UTF8)) {
            out.writeStartObject();
            // In the JSON, the kanban being handled is called the report's parent.
            out.writeStringProperty("parent", kanban);
            out.writeStringProperty("flow", flow);
            out.writeNumberProperty("done", done);
            out.writeStringProperty("text", text);
            out.writeEndObject();
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a message body.
     *
     * @throws BadKanban if the body is not a progress report
     */
    public static Progress read(byte[] body) {
        String kanban = "";
        String flow = "";
        double done = 0;
        String text = "";
        int fieldCount = 0;
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), body)) {
            expect(in.nextToken() == JsonToken.START_OBJECT);
            for (String name = in.nextName(); name != null; name = in.nextName()) {
                JsonToken token = in.nextToken();
                expect(token.isScalarValue() && ++fieldCount <= MAX_FIELDS);
                switch (name) {
                    case "parent" -> kanban = readString(in);
                    case "flow" -> flow = readString(in);
                    case "text" -> text = readString(in);
                    case "done" -> {
                        expect(token.isNumeric());
                        done = in.getDoubleValue();
                    }
                    default -> in.skipChildren();
                }
            }
            expect(in.currentToken() == JsonToken.END_OBJECT && in.nextToken() == null && !kanban.isEmpty());
        } catch (JacksonException e) {
            throw new BadKanban("the progress is not valid JSON: " + JsonErrors.describe(e));
        }
        return new Progress(kanban, flow.isEmpty() ? kanban : flow, done, text);
    }

    private static String readString(JsonParser in) {
        expect(in.currentToken() == JsonToken.VALUE_STRING);
        return in.getString();
    }

    private static void expect(boolean condition) {
        if (!condition) {
            throw new BadKanban("the progress report is not a JSON object with the fields parent, flow, done and text");
        }
    }
}
