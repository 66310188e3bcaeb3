package io.aion.messaging.message;

import io.aion.kanban.Kanban;
import io.aion.topology.Names;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a person did to a parked kanban, as a record in the log: a kanban of {@link #SERVICE} whose parent is the parked one. The time
 * in {@code dead} then counts as no hop, and a trace still shows it afterwards. The record has no content of the kanban, nor the reason.
 *
 * @param action {@link #SENT_AGAIN} or {@link #DROPPED}: the connection key of the record
 * @param instance who had given it up; without a name for an unrouted kanban
 */
public record ByHand(String action, Names.Instance instance) {

    /** The sender in the log of everything that a person does; no microservice can have this name. */
    public static final String SERVICE = "(by hand)";
    /** The kanban was sent again. */
    public static final String SENT_AGAIN = "sent-again";
    /** The kanban was deleted. */
    public static final String DROPPED = "dropped";

    /** The connection key with which the log shows a kanban that {@code aionctl replay} has sent. It has no parent. */
    public static final String REPLAYED = "replayed";

    private static final String GIVEN_UP_BY = "givenUpBy";
    private static final String NUMBER = "number";

    /** Whether a kanban of the log is such a record. One that a person sends anew has no parent. */
    public static boolean isRecord(String service, List<String> parents) {
        return service.equals(SERVICE) && !parents.isEmpty();
    }

    /** Reads a record from its connection key and metadata. */
    public static ByHand read(String key, Map<String, ? extends @Nullable Object> metadata) {
        String service = metadata.get(GIVEN_UP_BY) instanceof String name ? name : "";
        int number = metadata.get(NUMBER) instanceof Number given ? given.intValue() : 0;
        return new ByHand(key, new Names.Instance(service, number));
    }

    /** The body of the record. */
    public Kanban kanban() {
        Map<String, Object> metadata = new TreeMap<>();
        if (!instance.service().isEmpty()) {
            metadata.put(GIVEN_UP_BY, instance.service());
            metadata.put(NUMBER, instance.number());
        }
        return Kanban.of(metadata).withConnectionKey(action);
    }
}
