package io.aion.messaging;

/**
 * The counters of a {@code KanbanReader} since it was opened.
 *
 * @param delivered kanban passed to the consumer
 * @param handled kanban that the consumer handled successfully
 * @param parked dead letters: kanban moved to the dead-letter queue
 * @param duplicates duplicates that were acknowledged without delivery
 * @param repeated redeliveries: delivered kanban that were marked as redelivered
 * @param foreign third-party messages: delivered messages whose body was not a kanban
 * @param subscriptions subscriptions to the queue, including the first
 * @param inHand kanban in progress: delivered, but not yet acknowledged, dead-lettered or requeued
 */
public record ReaderStats(
        long delivered,
        long handled,
        long parked,
        long duplicates,
        long repeated,
        long foreign,
        long subscriptions,
        int inHand) {}
