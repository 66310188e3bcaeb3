package io.aion.broker.topology;

import java.time.Instant;

/**
 * The fill level of a queue and the progress of its consumers.
 *
 * @param kanban the number of kanban, including unacknowledged ones
 * @param bytes the size of the ready kanban, which RabbitMQ compares with the limit
 * @param acknowledged RabbitMQ's running total of acknowledgements
 * @param stillSince the time since which the queue has held kanban without any acknowledgement
 */
public record QueueLoad(long kanban, long bytes, int consumers, long acknowledged, Instant stillSince) {
    /** The load of a queue that does not exist. */
    public static final QueueLoad NONE = new QueueLoad(0, 0, 0, 0, Instant.MAX);

    /** Returns this load with the previous observation's {@code stillSince}, if the queue is still stalled. */
    public QueueLoad after(QueueLoad previous) {
        boolean stalled = kanban > 0 && previous.kanban > 0 && acknowledged == previous.acknowledged;
        return stalled ? new QueueLoad(kanban, bytes, consumers, acknowledged, previous.stillSince) : this;
    }

    /** Returns whether the queue has held kanban without any acknowledgement since the given time. */
    public boolean isStalledSince(Instant since) {
        return kanban > 0 && !stillSince.isAfter(since);
    }

    /**
     * Returns whether the queue is full enough to start a spill (a disk buffer). The free half of the queue takes the
     * kanban that arrive while the spill is set up.
     */
    public boolean isHalfFull(long limit) {
        return bytes >= limit / 2;
    }

    /**
     * Returns whether the queue may be rejecting kanban. A full quorum queue accepts them again below 80% of its limit.
     */
    public boolean isFull(long limit) {
        return bytes >= limit * 0.8;
    }
}
