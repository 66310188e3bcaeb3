package io.aion.replicator.trace;

import io.aion.topology.Names;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Encodes spans as OTLP JSON ({@code ExportTraceServiceRequest} of opentelemetry-proto 1.x). IDs are hexadecimal,
 * 64-bit numbers are strings, and enums are numbers. Each microservice instance is a separate resource.
 */
final class OtlpJson {

    private static final JsonFactory JSON = new JsonFactory();
    private static final int SPAN_KIND_PRODUCER = 4;
    private static final int SPAN_KIND_CONSUMER = 5;

    private OtlpJson() {}

    /**
     * Returns the body of an export request.
     *
     * @param device the name of this device
     */
    static byte[] encode(List<KanbanSpan> spans, String device) {
        Map<SourceInstance, List<KanbanSpan>> bySource = new LinkedHashMap<>();
        for (KanbanSpan span : spans) {
            SourceInstance source =
                    new SourceInstance(span.service(), span.trail().number());
            bySource.computeIfAbsent(source, key -> new ArrayList<>()).add(span);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
            json.writeStartObject();
            json.writeArrayPropertyStart("resourceSpans");
            bySource.forEach((source, group) -> writeResource(json, source, group, device));
            json.writeEndArray();
            json.writeEndObject();
        }
        return out.toByteArray();
    }

    private static void writeResource(
            JsonGenerator json, SourceInstance source, List<KanbanSpan> spans, String device) {
        json.writeStartObject();
        json.writeObjectPropertyStart("resource");
        json.writeArrayPropertyStart("attributes");
        writeAttribute(json, "service.name", source.service());
        writeAttribute(json, "service.namespace", "aion");
        writeAttribute(json, "service.instance.id", Names.instanceName(source.service(), source.instanceNumber()));
        writeAttribute(json, "host.name", device);
        json.writeEndArray();
        json.writeEndObject();
        json.writeArrayPropertyStart("scopeSpans");
        json.writeStartObject();
        json.writeObjectPropertyStart("scope");
        json.writeStringProperty("name", "io.aion.kanban");
        json.writeEndObject();
        json.writeArrayPropertyStart("spans");
        spans.forEach(span -> writeSpan(json, span));
        json.writeEndArray();
        json.writeEndObject();
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void writeSpan(JsonGenerator json, KanbanSpan span) {
        List<String> parents = span.context().parents();
        json.writeStartObject();
        json.writeStringProperty("traceId", span.context().traceId());
        json.writeStringProperty("spanId", span.context().spanId());
        if (!parents.isEmpty()) {
            json.writeStringProperty("parentSpanId", parents.getFirst());
        }
        json.writeStringProperty("name", (span.isFromHandler() ? "process " : "send ") + span.service());
        json.writeNumberProperty("kind", span.isFromHandler() ? SPAN_KIND_CONSUMER : SPAN_KIND_PRODUCER);
        json.writeStringProperty("startTimeUnixNano", formatAsNanos(span.startMicros()));
        json.writeStringProperty("endTimeUnixNano", formatAsNanos(span.endMicros()));
        json.writeArrayPropertyStart("attributes");
        writeAttribute(json, "messaging.system", "rabbitmq");
        writeAttribute(json, "messaging.operation.type", span.isFromHandler() ? "process" : "send");
        writeAttribute(json, "messaging.message.id", span.trail().id());
        writeAttribute(json, "messaging.message.conversation_id", span.trail().flow());
        writeAttribute(json, "aion.connection_key", span.key());
        json.writeEndArray();
        if (parents.size() > 1) {
            json.writeArrayPropertyStart("links");
            for (String parentSpanId : parents.subList(1, parents.size())) {
                json.writeStartObject();
                json.writeStringProperty("traceId", span.context().traceId());
                json.writeStringProperty("spanId", parentSpanId);
                json.writeEndObject();
            }
            json.writeEndArray();
        }
        json.writeEndObject();
    }

    private static void writeAttribute(JsonGenerator json, String key, String value) {
        json.writeStartObject();
        json.writeStringProperty("key", key);
        json.writeObjectPropertyStart("value");
        json.writeStringProperty("stringValue", value);
        json.writeEndObject();
        json.writeEndObject();
    }

    private static String formatAsNanos(long micros) {
        return micros == 0 ? "0" : micros + "000";
    }

    private record SourceInstance(String service, int instanceNumber) {}
}
