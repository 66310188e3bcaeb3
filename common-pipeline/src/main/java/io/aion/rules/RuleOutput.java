package io.aion.rules;

import io.aion.kanban.Kanban;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kanban that a rule emits.
 *
 * @param kanban the connection key, metadata and files; it names no instance or device
 * @param time the event time in epoch milliseconds. If it equals that of the input, the output continues the input's
 *     flow; otherwise it starts a new flow at this time
 */
public record RuleOutput(Kanban kanban, long time) {

    /** Creates an output that refers to the same files as the given kanban. */
    static RuleOutput of(Kanban fileSource, String key, Map<String, @Nullable Object> metadata, long time) {
        // The times, the device and the instance number stay empty. The argument true is priorSuccess.
        return new RuleOutput(
                new Kanban("", "", "", key, 0, true, fileSource.dataPath(), fileSource.fileList(), metadata), time);
    }

    /** Returns the connection key, which is never empty. */
    public String key() {
        return kanban.routingConnectionKey();
    }

    /** Returns the metadata of the kanban. */
    public Map<String, @Nullable Object> metadata() {
        return kanban.metadata();
    }
}
