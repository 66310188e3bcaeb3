package io.aion.status.rules.journal;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;

/**
 * An output that is stored until RabbitMQ has confirmed it. It keeps its id if it is sent again.
 *
 * @param sequence orders the outputs of an instance
 */
public record UnsentOutput(long sequence, Kanban kanban, Trail trail) {}
