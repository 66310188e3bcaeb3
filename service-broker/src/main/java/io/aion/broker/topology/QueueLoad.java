package io.aion.broker.topology;

import java.time.Instant;

/**
 * The fill level of a queue and the progress of its consumers.
 *
 * @param kanbanCount the number of kanban, including unacknowledged ones
 * @param bytes the size of the ready kanban, which RabbitMQ compares with the limit
 * @param ackCount RabbitMQ's running total of acknowledgements
 * @param stalledSince the time since which the queue has held kanban without any acknowledgement
 */
public record QueueLoad(long kanbanCount, long bytes, int consumers, long ackCount, Instant stalledSince) {
    /** The load of a queue that does not exist. */
    public static final QueueLoad NONE = new QueueLoad(0, 0, 0, 0, Instant.MAX);

    /** Returns this load with the previous observation's {@code stalledSince}, if the queue is still stalled. */
    public QueueLoad withStallFrom(QueueLoad previous) {
        boolean isStillStalled = kanbanCount > 0 && previous.kanbanCount > 0 && ackCount == previous.ackCount;
        return isStillStalled ? new QueueLoad(kanbanCount, bytes, consumers, ackCount, previous.stalledSince) : this;
    }

    /** Returns whether the queue has held kanban without any acknowledgement since the given time. */
    public boolean isStalledSince(Instant since) {
        return kanbanCount > 0 && !stalledSince.isAfter(since);
    }

    /**
     * Returns whether the queue is full enough to start a spill (a disk buffer). The free half of the queue takes the
     * kanban that arrive while the spill is set up.
     */
    public boolean isHalfFull(long limitBytes) {
        return bytes >= limitBytes / 2;
    }

    /**
     * Returns whether the queue may be rejecting kanban. A full quorum queue accepts them again below 80% of its limit.
     */
    public boolean isFull(long limitBytes) {
        return bytes >= limitBytes * 0.8;
    }
}
