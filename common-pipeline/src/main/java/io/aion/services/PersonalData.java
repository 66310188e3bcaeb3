package io.aion.services;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What of a microservice is about people.
 *
 * @param keep how long it may stay; empty where only a person erases it
 * @param folders below the folder of an instance, without a slash at either end; an empty text is all of that folder
 * @param metadata paths of the fields that name a person, as in {@code GET /api/kanban}: with dots between keys
 */
public record PersonalData(Optional<Duration> keep, List<String> folders, List<String> metadata) {

    /** All files of a microservice. */
    public static final List<String> ALL = List.of("");

    public PersonalData {
        folders = List.copyOf(folders);
        metadata = List.copyOf(metadata);
    }
}
