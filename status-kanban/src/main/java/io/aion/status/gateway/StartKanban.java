package io.aion.status.gateway;

import io.aion.kanban.Kanban;
import io.aion.topology.Names.Instance;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** Creates the initial kanban that a microservice can request when it starts. */
final class StartKanban {

    /**
     * Uses the offset +09:00 regardless of the device's time zone, for compatibility with aion-core (this project's
     * predecessor).
     */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSxxx").withZone(ZoneOffset.ofHours(9));

    private StartKanban() {}

    /**
     * Creates the start kanban for an instance.
     *
     * @param data the data directory, {@code AION_HOME/Data}
     */
    static Kanban of(Instance instance, Path data, Instant now) {
        return Kanban.empty()
                .withTimes(TIME.format(now), "")
                .withProcessNumber(instance.number())
                .withFiles(folder(data, instance).toString(), List.of());
    }

    /** Returns an instance's data directory. */
    static Path folder(Path data, Instance instance) {
        return data.resolve(instance.service() + "_" + instance.number());
    }
}
