package io.aion.replicator.store;

/**
 * The result of writing kanban to the log.
 *
 * @param added the number of new kanban
 * @param duplicates the number of kanban that were already stored
 */
public record WriteCounts(int added, int duplicates) {}
