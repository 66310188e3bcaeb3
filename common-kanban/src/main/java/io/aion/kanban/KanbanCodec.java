package io.aion.kanban;

import io.aion.kanbanpb.StatusKanban;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes kanban, either as the protobuf message {@code StatusKanban} or as UTF-8 JSON with its fields in
 * lowerCamelCase. AION accepts both everywhere. It writes JSON to RabbitMQ and protobuf to gRPC.
 *
 * <p>Integers up to 2^53 are exact in both encodings. Larger ones lose digits in protobuf, whose {@code Struct} has
 * only doubles.
 */
public final class KanbanCodec {

    /** Content type of the JSON form. */
    public static final String JSON_CONTENT_TYPE = "application/json";
    /** Content type of the protobuf form. */
    public static final String PROTOBUF_CONTENT_TYPE = "application/x-protobuf";

    private KanbanCodec() {}

    /**
     * A decoded message body.
     *
     * @param kanban the kanban; a foreign body appears in its metadata
     * @param foreign whether the body is not a kanban in either encoding. AION forwards such a body unchanged
     */
    public record DecodedBody(Kanban kanban, boolean foreign) {}

    /** Encodes a kanban as JSON. Throws {@link BadKanban} if it exceeds {@link KanbanLimits#STANDARD}. */
    public static byte[] toJson(Kanban kanban) {
        return toJson(kanban, KanbanLimits.STANDARD);
    }

    /** Encodes all fields of a kanban as JSON. Throws {@link BadKanban} if it exceeds the limits. */
    public static byte[] toJson(Kanban kanban, KanbanLimits limits) {
        return KanbanJsonWriter.write(kanban, limits);
    }

    /** Reads the JSON form within {@link KanbanLimits#STANDARD}; see {@link #decode(String, byte[], KanbanLimits)}. */
    public static Kanban fromJson(byte[] json) {
        return decode(JSON_CONTENT_TYPE, json, KanbanLimits.STANDARD).kanban();
    }

    /** Converts a kanban to protobuf. Throws {@link BadKanban} if the metadata contains a non-JSON value. */
    public static StatusKanban toProto(Kanban kanban) {
        return ProtoCodec.toMessage(kanban);
    }

    /**
     * Throws {@link BadKanban} if the kanban exceeds protobuf's default nesting limit of 100 messages, which would
     * abort a gRPC client's stream. A kanban within {@link KanbanLimits#maxDepth} can still fail, because each metadata
     * object counts as three messages, and each list as two.
     */
    public static void checkGrpcNesting(Kanban kanban) {
        ProtoCodec.checkNesting(kanban);
    }

    /**
     * Returns the first metadata key with an integer that gRPC would round to a double, or null. Send such numbers as
     * strings to keep their digits.
     */
    public static @Nullable String findKeyRoundedByGrpc(Kanban kanban) {
        return ProtoCodec.firstRoundedKey(kanban.metadata());
    }

    /** Converts a message that gRPC has parsed. Throws {@link BadKanban} if it exceeds the limits. */
    public static Kanban fromProto(StatusKanban message, KanbanLimits limits) {
        limits.checkBytes(message.getSerializedSize());
        return ProtoCodec.fromMessage(message, limits);
    }

    /** Converts a message that gRPC has parsed, within {@link KanbanLimits#GRPC}. */
    public static Kanban fromProto(StatusKanban message) {
        return fromProto(message, KanbanLimits.GRPC);
    }

    /** Calls {@link #decode(String, byte[], KanbanLimits)} with {@link KanbanLimits#STANDARD}. */
    public static DecodedBody decode(@Nullable String contentType, byte[] body) {
        return decode(contentType, body, KanbanLimits.STANDARD);
    }

    /**
     * Decodes a body according to its content type. Extra JSON members are added to the metadata, as
     * docs/clients/message-format.md specifies.
     *
     * <p>A body is foreign if it is in another format, or is JSON without any field of {@code StatusKanban}. JSON is
     * also foreign if it has both an invalid field and an extra member.
     *
     * <p>Throws {@link BadKanban} if the body does not match its content type, exceeds a limit, or has a field of the
     * wrong type and no extra member.
     */
    public static DecodedBody decode(@Nullable String contentType, byte[] body, KanbanLimits limits) {
        return decode(contentType, body, limits, false);
    }

    /**
     * Decodes a body. With {@code exactDecimals}, a JSON number with a fraction or an exponent becomes a
     * {@code BigDecimal}.
     */
    public static DecodedBody decode(
            @Nullable String contentType, byte[] body, KanbanLimits limits, boolean exactDecimals) {
        limits.checkBytes(body.length);
        String type = contentType == null ? "" : mediaType(contentType);
        return switch (type) {
            case JSON_CONTENT_TYPE -> ForeignBody.decodeJson(body, limits, exactDecimals);
            case PROTOBUF_CONTENT_TYPE, "application/protobuf" ->
                new DecodedBody(ProtoCodec.parse(body, limits), false);
            default -> ForeignBody.decodeUnknownType(type, body, limits, exactDecimals);
        };
    }

    /**
     * Returns the body with new paths, after its files have moved. Everything else is preserved, including unknown
     * fields.
     *
     * @param body a body that {@link #decode(String, byte[], KanbanLimits)} accepts and that is not foreign
     * @param metadataReplacements the metadata entries to replace
     */
    public static byte[] withPaths(
            @Nullable String contentType,
            byte[] body,
            String dataPath,
            List<String> fileList,
            Map<String, ? extends @Nullable Object> metadataReplacements) {
        String type = contentType == null ? "" : mediaType(contentType);
        return type.equals(JSON_CONTENT_TYPE) || (type.isEmpty() && ForeignBody.looksLikeJson(body))
                ? JsonFilePathRewriter.replacePaths(body, dataPath, fileList, metadataReplacements)
                : ProtoCodec.withPaths(body, dataPath, fileList, metadataReplacements);
    }

    private static String mediaType(String contentType) {
        if (contentType.equals(JSON_CONTENT_TYPE)) {
            return JSON_CONTENT_TYPE;
        }
        int semicolon = contentType.indexOf(';');
        String type = semicolon < 0 ? contentType : contentType.substring(0, semicolon);
        return type.strip().toLowerCase(Locale.ROOT);
    }
}
