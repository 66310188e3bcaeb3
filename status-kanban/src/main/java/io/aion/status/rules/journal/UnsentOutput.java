package io.aion.status.rules.journal;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;

/**
 * A kanban that leaves its group, and is stored until RabbitMQ has confirmed it. It keeps its id if it is sent again.
 *
 * @param sequence orders those of an instance
 * @param reason why it goes to {@code dead}; else empty
 */
public record UnsentOutput(long sequence, Kanban kanban, Trail trail, Way way, String reason) {

    /** Where it goes. Stored outputs have these names. */
    public enum Way {
        /** The instance has finished it. */
        NEXT,
        /** The instance could not take it from the rule before it. */
        OWN_QUEUE,
        /** The instance has given it up. */
        DEAD
    }
}
