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
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSxxx").withZone(ZoneOffset.ofHours(9));

    private StartKanban() {}

    /**
     * Creates the start kanban for an instance.
     *
     * @param dataDir the data directory, {@code AION_HOME/Data}
     */
    static Kanban of(Instance instance, Path dataDir, Instant now) {
        return Kanban.empty()
                .withTimes(TIME_FORMAT.format(now), "")
                .withProcessNumber(instance.number())
                .withFiles(instanceDir(dataDir, instance).toString(), List.of());
    }

    /** Returns an instance's data directory. */
    static Path instanceDir(Path dataDir, Instance instance) {
        return dataDir.resolve(instance.service() + "_" + instance.number());
    }
}
