package io.aion.avis.logs.forward;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A log record in JSON. The record is converted to MessagePack, so that {@link RecordReader} interprets both formats
 * alike.
 */
public record JsonRecord(JsonNode fields) {

    private static final List<String> TIME_FIELDS = List.of("time", "@timestamp", "timestamp");

    /**
     * Parses a record.
     *
     * @throws JacksonException if the bytes are not JSON
     */
    public JsonRecord(byte[] json) {
        this(JsonMapper.shared().readValue(json, JsonNode.class));
    }

    /**
     * Interprets the record's fields.
     *
     * @param defaultService the service name to use if the record has none
     * @param defaultTimestamp the timestamp to use if the record has none, in epoch milliseconds
     */
    public ReceivedRecord toReceivedRecord(String defaultService, long defaultTimestamp) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (MessagePacker packer = MessagePack.newDefaultPacker(packed)) {
            pack(fields, packer);
            packer.flush();
            try (MessageUnpacker in = MessagePack.newDefaultUnpacker(packed.toByteArray())) {
                return new RecordReader(in).read(defaultService, findTimestamp(defaultTimestamp));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("in memory nothing fails", e);
        }
    }

    private long findTimestamp(long fallback) {
        for (String name : TIME_FIELDS) {
            JsonNode value = fields.path(name);
            OptionalLong timestamp =
                    value.isValueNode() ? RecordTimestamps.parseMillis(value.asString("")) : OptionalLong.empty();
            if (timestamp.isPresent()) {
                return timestamp.getAsLong();
            }
        }
        return fallback;
    }

    private static void pack(JsonNode value, MessagePacker out) throws IOException {
        switch (value.getNodeType()) {
            case OBJECT -> {
                out.packMapHeader(value.size());
                for (Map.Entry<String, JsonNode> field : value.properties()) {
                    out.packString(field.getKey());
                    pack(field.getValue(), out);
                }
            }
            case ARRAY -> {
                out.packArrayHeader(value.size());
                for (JsonNode item : value) {
                    pack(item, out);
                }
            }
            case STRING -> out.packString(value.stringValue());
            case BOOLEAN -> out.packBoolean(value.booleanValue());
            case NUMBER -> {
                if (value.isIntegralNumber() && value.canConvertToLong()) {
                    out.packLong(value.longValue());
                } else {
                    out.packDouble(value.doubleValue());
                }
            }
            default -> out.packNil();
        }
    }
}
