package io.aion.status.board;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Corrects the depth of one queue for batches. A sender may pack several kanban into one message, a batch, which
 * RabbitMQ counts only once. This class remembers the size of each batch until the receiver has handled it. Times are
 * in microseconds.
 */
final class QueuedBatches {
    /** The maximum number of batches to remember. Senders stop batching long before a queue has this many. */
    private static final int MAX_BATCHES = 2_000;

    private record QueuedBatch(long offset, String lastId, int size, long sentAt) {}

    private final Deque<QueuedBatch> batches = new ArrayDeque<>();

    /** Records a sent kanban. The kanban of one batch have the same offset in the kanban log. */
    void recordSent(long offset, String id, long now) {
        int sizeSoFar = !batches.isEmpty() && batches.getLast().offset() == offset
                ? batches.removeLast().size()
                : 0;
        batches.add(new QueuedBatch(offset, id, sizeSoFar + 1, now));
        if (batches.size() > MAX_BATCHES) {
            batches.remove();
        }
    }

    /** Records a handled kanban. If it is the last of a batch, forgets that batch and all earlier ones. */
    void recordFinished(String id) {
        while (!batches.isEmpty()
                && batches.stream().anyMatch(batch -> batch.lastId().equals(id))) {
            batches.remove();
        }
    }

    /**
     * Returns how many more kanban than messages the queue holds.
     *
     * @param messages RabbitMQ's count, which may be up to {@link QueueHealth#COUNT_LAG_MICROS} old
     */
    long extraKanbanCount(long messages, long now) {
        // This class may remember more batches than RabbitMQ counts. That is normal while the surplus batches are too
        // new to be in the count. Once they are old enough, the oldest batches must have left the queue without being
        // reported as handled, so forget them.
        while (batches.stream()
                .skip(messages)
                .limit(1)
                .anyMatch(batch -> Math.abs(now - batch.sentAt()) > QueueHealth.COUNT_LAG_MICROS)) {
            batches.remove();
        }
        return batches.stream()
                .limit(messages)
                .mapToLong(batch -> batch.size() - 1)
                .sum();
    }
}
