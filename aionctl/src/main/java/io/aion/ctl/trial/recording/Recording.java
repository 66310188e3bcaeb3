package io.aion.ctl.trial.recording;

import io.aion.ctl.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The logged kanban of a time range. Each entry is a JSON object in the format of {@code GET /api/kanban}. */
public interface Recording {

    /** Passes each entry to the consumer, oldest first, and returns the time up to which the recording is complete. */
    Instant read(Consumer<Json> consumer);

    /** Returns the part between {@code from} (inclusive) and {@code to} (exclusive). */
    Recording between(Instant from, Instant to);

    /** Returns the fraction that has been read, from 0 to 1. */
    double progress();

    /**
     * Copies the files of an entry into a folder.
     *
     * @return the names of the copies, or empty if a file no longer exists
     */
    Optional<List<String>> copyFiles(Json entry, Path folder) throws IOException;
}
