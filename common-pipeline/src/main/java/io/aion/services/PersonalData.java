package io.aion.services;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Declares the personal data of a microservice.
 *
 * @param keep the retention period; if empty, the data stays until an operator erases it
 * @param folders the folders with personal data, relative to an instance's folder and without leading or trailing
 *     slashes; an empty string means all files
 * @param metadata the dotted paths of the fields that identify a person, in the notation of {@code GET /api/kanban}
 */
public record PersonalData(Optional<Duration> keep, List<String> folders, List<String> metadata) {

    /** The value of {@code folders} that covers all files of a microservice. */
    public static final List<String> ALL_FOLDERS = List.of("");

    public PersonalData {
        folders = List.copyOf(folders);
        metadata = List.copyOf(metadata);
    }
}
