package io.aion.kanban;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts message bodies from third-party senders to kanban, by putting their content into the metadata. There are two
 * cases: a body that is not a kanban at all, which {@link KanbanCodec.DecodedBody} flags as foreign, and a kanban with
 * extra JSON members.
 */
final class ForeignBody {

    /** The metadata key for a body that is not a JSON object. */
    static final String BODY_KEY = "body";
    /** The metadata key for a binary body, in Base64. */
    static final String BODY_BASE64_KEY = "bodyBase64";
    /** The metadata key for the body's content type. */
    static final String CONTENT_TYPE_KEY = "contentType";

    private static final String METADATA_FIELD = "metadata";
    private static final Set<String> KANBAN_FIELDS = Set.of(
            "startAt",
            "finishAt",
            "nextDeviceName",
            "connectionKey",
            "processNumber",
            "priorSuccess",
            "dataPath",
            "fileList",
            METADATA_FIELD);

    private ForeignBody() {}

    /**
     * Parses a JSON body. If the body is not a valid kanban and has a member that is not a kanban field, it is
     * third-party data and becomes the metadata. An example is {@code {"startAt": 5, "speed": 3}}.
     *
     * @param exactDecimals whether to read decimals as {@code BigDecimal} instead of {@code Double}
     */
    static KanbanCodec.DecodedBody decodeJson(byte[] body, KanbanLimits limits, boolean exactDecimals) {
        try {
            return KanbanJsonReader.read(body, limits, exactDecimals);
        } catch (BadKanban e) {
            Map<String, @Nullable Object> members =
                    looksLikeJson(body) ? KanbanJsonReader.readMembers(body, limits, exactDecimals) : Map.of();
            if (KANBAN_FIELDS.containsAll(members.keySet())) {
                throw e;
            }
            return new KanbanCodec.DecodedBody(Kanban.of(members), true);
        }
    }

    /**
     * Copies a body's top-level members into the metadata. If the body has all {@link #KANBAN_FIELDS}, it is a real
     * kanban, and only its extra members are copied. Otherwise a member such as {@code startAt} may be the sender's own
     * data, so all members except {@code metadata} are copied.
     */
    static Kanban copyMembersToMetadata(Kanban kanban, Map<String, @Nullable Object> members) {
        Map<String, @Nullable Object> added = new LinkedHashMap<>(members);
        added.keySet().removeAll(members.keySet().containsAll(KANBAN_FIELDS) ? KANBAN_FIELDS : Set.of(METADATA_FIELD));
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(kanban.metadata());
        if (!Collections.disjoint(metadata.keySet(), added.keySet())) {
            // A member is about to overwrite a metadata entry, so keep the original metadata under "metadata".
            added.put(METADATA_FIELD, kanban.metadata());
        }
        metadata.putAll(added);
        return kanban.withMetadata(new FrozenMap(metadata));
    }

    /** Converts a body whose content type is missing or is not one of AION's. */
    static KanbanCodec.DecodedBody decodeUnknownType(
            String contentType, byte[] body, KanbanLimits limits, boolean exactDecimals) {
        if (contentType.isEmpty() && looksLikeJson(body)) {
            try {
                return decodeJson(body, limits, exactDecimals);
            } catch (KanbanJsonReader.NotJsonException e) {
                // The sender did not declare the body as JSON, so treat the body as text.
            }
        }
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>();
        if (!contentType.isEmpty()) {
            metadata.put(CONTENT_TYPE_KEY, contentType);
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString();
            limits.checkText(text.length());
            metadata.put(BODY_KEY, text);
            metadata.putAll(parseTextAsJson(body, limits, exactDecimals));
        } catch (CharacterCodingException e) {
            metadata.put(BODY_BASE64_KEY, Base64.getEncoder().encodeToString(body));
        }
        return new KanbanCodec.DecodedBody(Kanban.of(metadata), true);
    }

    /**
     * Returns the metadata that a text body yields as JSON, or an empty map. Some libraries label every string as text,
     * even JSON.
     */
    private static Map<String, @Nullable Object> parseTextAsJson(
            byte[] body, KanbanLimits limits, boolean exactDecimals) {
        try {
            return looksLikeJson(body)
                    ? decodeJson(body, limits, exactDecimals).kanban().metadata()
                    : Map.of();
        } catch (BadKanban e) {
            return Map.of();
        }
    }

    /** Returns whether the body starts like a JSON object. */
    static boolean looksLikeJson(byte[] body) {
        for (byte b : body) {
            if (b != ' ' && b != '\t' && b != '\r' && b != '\n') {
                return b == '{';
            }
        }
        return false;
    }
}
