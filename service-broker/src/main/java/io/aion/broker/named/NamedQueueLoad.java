package io.aion.broker.named;

import io.aion.broker.topology.QueueSize;
import java.util.Optional;

/**
 * The load of a queue, from RabbitMQ's latest statistics.
 *
 * @param size the queue's size, including messages that wait to be dead-lettered
 * @param limit the size limit that AION has set from the {@link NamedQueueBudget}; empty if AION has set none
 * @param hasReader whether a program consumes or polls the queue
 */
public record NamedQueueLoad(QueueSize size, Optional<QueueSize> limit, boolean hasReader) {

    /** Returns whether AION's limit may be refusing messages. */
    public boolean isFull() {
        return limit.filter(max -> NamedQueueBudget.isFull(size, max)).isPresent();
    }
}
