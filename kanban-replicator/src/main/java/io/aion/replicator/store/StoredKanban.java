package io.aion.replicator.store;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kanban read from the log. Times are in epoch microseconds. Missing values are 0 or empty.
 *
 * @param service the microservice that sent the kanban
 * @param number the instance number of the sender
 * @param key the connection key
 * @param at the timestamp that orders the log; see {@link Fields#AT}
 * @param entered when the handler that produced the kanban started
 * @param left when that handler returned
 * @param toDevice the remote device that the kanban itself addressed, or empty if it was routed by {@code services.yml}
 * @param toService the microservice that it was sent to directly, or empty if it was routed by {@code services.yml}
 * @param size the size of the body in bytes
 * @param foreign whether the body was not a kanban, and is stored in the metadata
 * @param bad the reason why the body was not stored, or empty if it was
 */
public record StoredKanban(
        String id,
        String flow,
        List<String> parents,
        String service,
        int number,
        String key,
        long at,
        long sent,
        long entered,
        long left,
        String device,
        String toDevice,
        String toService,
        String dataPath,
        List<String> fileList,
        boolean priorSuccess,
        String startAt,
        String finishAt,
        Map<String, @Nullable Object> metadata,
        long size,
        boolean foreign,
        String bad) {

    /** Returns the size of the body in bytes, or 0 if the body was not stored. */
    long storedSize() {
        return bad.isEmpty() ? size : 0;
    }

    @SuppressWarnings("unchecked")
    static StoredKanban of(RawKanban raw) {
        Map<String, @Nullable Object> document = BsonMaps.read(raw.bytes(), false);
        return new StoredKanban(
                String.valueOf(document.get(Fields.ID)),
                text(document, Fields.FLOW),
                texts(document, Fields.PARENTS),
                text(document, Fields.SERVICE),
                (int) number(document, Fields.NUMBER),
                text(document, Fields.KEY),
                number(document, Fields.AT),
                number(document, Fields.SENT),
                number(document, Fields.ENTERED),
                number(document, Fields.LEFT),
                text(document, Fields.DEVICE),
                text(document, Fields.TO_DEVICE),
                text(document, Fields.TO_SERVICE),
                text(document, Fields.DATA_PATH),
                texts(document, Fields.FILE_LIST),
                Boolean.TRUE.equals(document.get(Fields.PRIOR_SUCCESS)),
                text(document, Fields.START_AT),
                text(document, Fields.FINISH_AT),
                document.get(Fields.METADATA) instanceof Map<?, ?> map ? (Map<String, @Nullable Object>) map : Map.of(),
                number(document, Fields.SIZE),
                Boolean.TRUE.equals(document.get(Fields.FOREIGN)),
                text(document, Fields.BAD));
    }

    static String text(Map<String, ?> document, String field) {
        return document.get(field) instanceof String text ? text : "";
    }

    static long number(Map<String, ?> document, String field) {
        return document.get(field) instanceof Number number ? number.longValue() : 0;
    }

    static List<String> texts(Map<String, ?> document, String field) {
        if (!(document.get(field) instanceof List<?> list)) {
            return List.of();
        }
        return list.stream().map(String::valueOf).toList();
    }
}
