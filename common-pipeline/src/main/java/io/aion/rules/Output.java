package io.aion.rules;

import io.aion.kanban.Kanban;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kanban that a rule finishes.
 *
 * @param kanban with connection key, metadata and files; it names no number and no device
 * @param time its own time, in milliseconds since the epoch. If that is the time of the kanban being handled, the output
 *     continues its flow. Otherwise it begins a flow at this time
 */
public record Output(Kanban kanban, long time) {

    static Output of(Kanban files, String key, Map<String, @Nullable Object> metadata, long time) {
        return new Output(new Kanban("", "", "", key, 0, true, files.dataPath(), files.fileList(), metadata), time);
    }

    /** Its connection key; never empty. */
    public String key() {
        return kanban.routingConnectionKey();
    }

    /** Its metadata. */
    public Map<String, @Nullable Object> metadata() {
        return kanban.metadata();
    }
}
