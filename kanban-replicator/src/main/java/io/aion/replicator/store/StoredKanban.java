package io.aion.replicator.store;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kanban read from the log. Times are in epoch microseconds. Missing values are 0 or empty.
 *
 * @param service the microservice that sent the kanban
 * @param instanceNumber the instance number of the sender
 * @param key the connection key
 * @param at the timestamp that orders the log; see {@link KanbanFields#AT}
 * @param sent the time at which the kanban was first published
 * @param entered the start time of the handler that produced the kanban
 * @param left the end time of that handler
 * @param device the {@code nextDeviceName} in the body, whether or not it was used for routing
 * @param toDevice the remote device that the kanban itself addressed, or empty if it was routed by {@code services.yml}
 * @param toService the microservice that the kanban was sent to directly, or empty if it was routed by
 *     {@code services.yml}
 * @param size the size of the body in bytes
 * @param foreign whether the message body was not in kanban format. The metadata then holds that body
 * @param bodyError the reason why the body was not stored, or empty if it was
 */
public record StoredKanban(
        String id,
        String flow,
        List<String> parents,
        String service,
        int instanceNumber,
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
        String bodyError) {

    /** Returns the size of the body in bytes, or 0 if the body was not stored. */
    long storedSize() {
        return bodyError.isEmpty() ? size : 0;
    }

    @SuppressWarnings("unchecked")
    static StoredKanban of(RawKanban raw) {
        Map<String, @Nullable Object> document = BsonMaps.read(raw.bytes(), false);
        return new StoredKanban(
                String.valueOf(document.get(KanbanFields.ID)),
                stringField(document, KanbanFields.FLOW),
                stringListField(document, KanbanFields.PARENTS),
                stringField(document, KanbanFields.SERVICE),
                (int) longField(document, KanbanFields.NUMBER),
                stringField(document, KanbanFields.KEY),
                longField(document, KanbanFields.AT),
                longField(document, KanbanFields.SENT),
                longField(document, KanbanFields.ENTERED),
                longField(document, KanbanFields.LEFT),
                stringField(document, KanbanFields.DEVICE),
                stringField(document, KanbanFields.TO_DEVICE),
                stringField(document, KanbanFields.TO_SERVICE),
                stringField(document, KanbanFields.DATA_PATH),
                stringListField(document, KanbanFields.FILE_LIST),
                Boolean.TRUE.equals(document.get(KanbanFields.PRIOR_SUCCESS)),
                stringField(document, KanbanFields.START_AT),
                stringField(document, KanbanFields.FINISH_AT),
                document.get(KanbanFields.METADATA) instanceof Map<?, ?> map
                        ? (Map<String, @Nullable Object>) map
                        : Map.of(),
                longField(document, KanbanFields.SIZE),
                Boolean.TRUE.equals(document.get(KanbanFields.FOREIGN)),
                stringField(document, KanbanFields.BAD));
    }

    static String stringField(Map<String, ?> document, String field) {
        return document.get(field) instanceof String text ? text : "";
    }

    static long longField(Map<String, ?> document, String field) {
        return document.get(field) instanceof Number number ? number.longValue() : 0;
    }

    static List<String> stringListField(Map<String, ?> document, String field) {
        if (!(document.get(field) instanceof List<?> list)) {
            return List.of();
        }
        return list.stream().map(String::valueOf).toList();
    }
}
