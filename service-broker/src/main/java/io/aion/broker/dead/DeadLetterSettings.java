package io.aion.broker.dead;

import java.time.Duration;

/**
 * Limits on the dead-lettered or unrouted kanban (messages) that are held in memory for inspection.
 *
 * @param maxMessages the maximum number of kanban per queue
 * @param maxTotalBytes the maximum total size of the kanban of all queues. Even if other queues have used it up, each
 *     queue may hold an equal share of this size, and at least one kanban
 * @param confirmTimeout the maximum wait for a publisher confirm
 */
public record DeadLetterSettings(int maxMessages, long maxTotalBytes, Duration confirmTimeout) {}
