package io.aion.replicator.store;

/**
 * What became of the kanban that were written.
 *
 * @param added how many are new
 * @param known how many were there already
 */
public record Written(int added, int known) {}
