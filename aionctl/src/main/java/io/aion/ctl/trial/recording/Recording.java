package io.aion.ctl.trial.recording;

import io.aion.ctl.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Kanban of a span of time. Each entry is a JSON object, as {@code GET /api/kanban} gives it. */
public interface Recording {

    /** Hands on each entry, oldest first, and returns the time up to which they are complete. */
    Instant read(Consumer<Json> entry);

    /** The part of it from that time to before the other. */
    Recording between(Instant from, Instant to);

    /** How much of it has been read, from 0 to 1. */
    double progress();

    /**
     * Copies the files of an entry into a folder.
     *
     * @return their names there; empty if one of them is gone
     */
    Optional<List<String>> copyFiles(Json entry, Path folder) throws IOException;
}
