package io.aion.sweeper.waiting;

/**
 * The safety margins with which the sweeper decides whether a kanban may still be queued and need its files.
 *
 * @param stale the maximum age of RabbitMQ's statistics
 * @param hold how long a kanban still counts as queued after it left its queue. It may be on its way to the dead-letter
 *     queue, or be redelivered because its consumer was killed before acknowledging
 */
public record Delays(long stale, long hold) {}
