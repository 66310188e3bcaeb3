package io.aion.sweeper.waiting;

/**
 * The safety margins with which the sweeper decides whether a kanban may still be queued and need its files.
 *
 * @param statisticsLagMillis the maximum age of RabbitMQ's statistics
 * @param releaseDelayMillis how long a kanban still counts as queued after it left its queue. It may be on its way to the dead-letter
 *     queue, or be redelivered because its consumer was killed before acknowledging
 */
public record SafetyMargins(long statisticsLagMillis, long releaseDelayMillis) {}
