package io.aion.broker.topology;

import java.time.Instant;

/**
 * How full a queue is, and whether anybody works it off.
 *
 * @param kanban all that it holds
 * @param bytes of those that wait; RabbitMQ compares this with the limit
 * @param acknowledged since RabbitMQ began to count
 * @param stillSince since when it has held kanban while none was acknowledged
 */
public record QueueLoad(long kanban, long bytes, int consumers, long acknowledged, Instant stillSince) {
    /** That of a queue which does not exist. */
    public static final QueueLoad NONE = new QueueLoad(0, 0, 0, 0, Instant.MAX);

    /** The same with the start of its standstill, if that goes on from an earlier look. */
    public QueueLoad after(QueueLoad before) {
        boolean still = kanban > 0 && before.kanban > 0 && acknowledged == before.acknowledged;
        return still ? new QueueLoad(kanban, bytes, consumers, acknowledged, before.stillSince) : this;
    }

    /** Whether none of its kanban was acknowledged since then. */
    public boolean isStill(Instant since) {
        return kanban > 0 && !stillSince.isAfter(since);
    }

    /** Whether it is time for a spill. The other half takes the kanban that come until the spill has begun. */
    public boolean isHalfFull(long limit) {
        return bytes >= limit / 2;
    }

    /** Whether it may refuse kanban. A full quorum queue takes some again below 80 % of its limit. */
    public boolean isFull(long limit) {
        return bytes >= limit * 0.8;
    }
}
