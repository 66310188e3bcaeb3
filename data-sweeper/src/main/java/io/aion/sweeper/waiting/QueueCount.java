package io.aion.sweeper.waiting;

/**
 * RabbitMQ's statistics for one queue.
 *
 * @param held the number of kanban in the queue, including unacknowledged ones
 * @param left the number of kanban that have left the queue since RabbitMQ started counting
 * @param ordered whether kanban leave in arrival order, because the queue has one consumer at a time
 */
public record QueueCount(long held, long left, boolean ordered) {

    /** The statistics of a missing or unused queue. */
    static final QueueCount NOTHING = new QueueCount(0, 0, false);

    /** Combines the statistics of a queue and of the queue that replaces it. The combination is not FIFO. */
    QueueCount plus(QueueCount other) {
        return new QueueCount(held + other.held, left + other.left, false);
    }
}
