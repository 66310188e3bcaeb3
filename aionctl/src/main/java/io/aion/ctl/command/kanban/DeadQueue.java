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

    /** Lists the kanban in one queue, or in both if {@code only} is null. Each result has the field {@code queue}. */
    static List<Json> list(AionApi api, @Nullable DeadQueue only) {
        List<Json> letters = new ArrayList<>();
        for (DeadQueue queue : values()) {
            if (only == null || only == queue) {
                for (Json letter : api.get("/api/dead?queue=" + queue).items()) {
                    Map<String, Json> fields = new LinkedHashMap<>(letter.fields());
                    fields.putIfAbsent("queue", Json.of(queue.name()));
                    letters.add(new Json.Obj(fields));
                }
            }
        }
        return letters;
    }
}
