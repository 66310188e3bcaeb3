package io.aion.status.rules.journal;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;

/**
 * A kanban that an instance of a rule (a built-in microservice, such as an alarm) must publish to RabbitMQ. It is
 * stored until RabbitMQ confirms it, and keeps its ID when it is resent.
 *
 * <p>Usually the kanban is a result of the rule. It can also be an input: connected rules hand kanban to each other in
 * memory, so an input that the instance can't process must be published to a queue.
 *
 * @param sequence its position among the kanban that the instance publishes
 * @param rejection why it goes to the dead-letter queue; empty for other destinations
 */
public record UnsentOutput(
        long sequence, Kanban kanban, Trail trail, OutputDestination destination, Rejection rejection) {

    /** The destination of the kanban. The names of the constants are persisted. */
    public enum OutputDestination {
        /** The instance's next services, for a result of the rule. */
        NEXT,
        /** The instance's own queue, for an input that it could not take directly from the preceding rule. */
        OWN_QUEUE,
        /** The dead-letter queue, for an input that the instance rejected or an output that can't be sent. */
        DEAD
    }
}
