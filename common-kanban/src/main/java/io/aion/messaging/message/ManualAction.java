package io.aion.messaging.message;

import io.aion.kanban.Kanban;
import io.aion.topology.Names;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A log record of an operator's action on a kanban in the queue {@code dead} or {@code unrouted}. The record is itself
 * a kanban. Its sender is {@link #SERVICE}, and its parent is the affected kanban. A trace thus shows the action, and
 * the time spent in those queues does not count as delivery time. The record omits the affected kanban's content and
 * failure reason.
 *
 * @param action {@link #SENT_AGAIN} or {@link #DROPPED}, used as the record's connection key
 * @param instance the instance that failed on the kanban; its service name is empty for an unrouted kanban
 */
public record ManualAction(String action, Names.Instance instance) {

    /** The sender name of all manual actions in the log. It is not a valid microservice name. */
    public static final String SERVICE = "(by hand)";
    /** The kanban was sent again. */
    public static final String SENT_AGAIN = "sent-again";
    /** The kanban was deleted. */
    public static final String DROPPED = "dropped";

    /**
     * The connection key under which the log lists a kanban from {@code aionctl replay}. Such a kanban has no parent.
     */
    public static final String REPLAYED = "replayed";

    private static final String FAILED_SERVICE_KEY = "givenUpBy";
    private static final String INSTANCE_NUMBER_KEY = "number";

    /**
     * Returns whether a logged kanban records an operator's action. A new kanban that an operator sends has no parent,
     * and does not count.
     */
    public static boolean isRecord(String service, List<String> parents) {
        return service.equals(SERVICE) && !parents.isEmpty();
    }

    /** Reads a record from its connection key and metadata. */
    public static ManualAction read(String connectionKey, Map<String, ? extends @Nullable Object> metadata) {
        String service = metadata.get(FAILED_SERVICE_KEY) instanceof String name ? name : "";
        int number = metadata.get(INSTANCE_NUMBER_KEY) instanceof Number value ? value.intValue() : 0;
        return new ManualAction(connectionKey, new Names.Instance(service, number));
    }

    /** Returns the body of the record. */
    public Kanban toKanban() {
        Map<String, Object> metadata = new TreeMap<>();
        if (!instance.service().isEmpty()) {
            metadata.put(FAILED_SERVICE_KEY, instance.service());
            metadata.put(INSTANCE_NUMBER_KEY, instance.number());
        }
        return Kanban.of(metadata).withConnectionKey(action);
    }
}
