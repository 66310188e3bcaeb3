package io.aion.replicator.store;

import java.util.List;

/**
 * The result of a query.
 *
 * @param isComplete false if the result was cut off by a limit
 */
public record KanbanResult(List<StoredKanban> kanban, boolean isComplete) {}
