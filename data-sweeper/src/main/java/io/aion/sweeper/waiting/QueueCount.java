package io.aion.sweeper.waiting;

/**
 * RabbitMQ's statistics for one queue.
 *
 * @param depth the number of kanban in the queue, including unacknowledged ones
 * @param departedCount the number of kanban that have left the queue since RabbitMQ started counting
 * @param isFifo whether kanban leave in arrival order, because the queue has one consumer at a time
 */
public record QueueCount(long depth, long departedCount, boolean isFifo) {

    /** The statistics of a missing or unused queue. */
    static final QueueCount EMPTY = new QueueCount(0, 0, false);

    /** Combines the statistics of a queue and of the queue that replaces it. The combination is not FIFO. */
    QueueCount plus(QueueCount other) {
        return new QueueCount(depth + other.depth, departedCount + other.departedCount, false);
    }
}
