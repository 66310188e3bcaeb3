package io.aion.status.gateway;

/**
 * Thrown when RabbitMQ has not accepted a kanban in time. The message says why, and whether the kanban may still
 * arrive.
 */
public final class KanbanRejectedException extends RuntimeException {

    KanbanRejectedException(String reason) {
        // Collect no stack trace, because this failure is expected.
        super(reason, null, false, false);
    }
}
