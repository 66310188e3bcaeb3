package io.aion.ctl.command.kanban;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The queues for kanban that could not be processed or delivered. */
enum DeadQueue {
    /** Kanban whose processing failed. */
    dead,
    /** Kanban whose connection key matches no entry of {@code nextService}. */
    unrouted;

    /** Lists the kanban in one queue, or in both if {@code filter} is null. Each result has the field {@code queue}. */
    static List<Json> list(AionApi api, @Nullable DeadQueue filter) {
        List<Json> deadLetters = new ArrayList<>();
        for (DeadQueue queue : values()) {
            if (filter == null || filter == queue) {
                for (Json deadLetter : api.get("/api/dead?queue=" + queue).items()) {
                    Map<String, Json> fields = new LinkedHashMap<>(deadLetter.fields());
                    fields.putIfAbsent("queue", Json.of(queue.name()));
                    deadLetters.add(new Json.Obj(fields));
                }
            }
        }
        return deadLetters;
    }
}
