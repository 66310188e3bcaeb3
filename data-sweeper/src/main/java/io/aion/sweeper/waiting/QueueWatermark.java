package io.aion.sweeper.waiting;

/**
 * Tracks the watermark of one queue: all messages that arrived before this time have left the queue.
 *
 * <p>The watermark advances when the queue is empty. For a FIFO queue, it also advances by counting. For example, if a
 * reference sample shows 100 messages, these are gone once 100 more messages have left.
 *
 * <p>Times are in milliseconds. RabbitMQ's statistics may be up to {@link Delays#stale} old, so the watermark stays
 * that far behind the sample from which it is derived.
 */
final class QueueWatermark {

    private final Delays delays;
    /**
     * A new value stays pending for {@link Delays#hold}, because a message that has left may still be redelivered, or
     * be on its way to the dead-letter queue.
     */
    private long watermark = Long.MIN_VALUE;

    private long pending = Long.MIN_VALUE;
    private long pendingSince = Long.MIN_VALUE;

    /** The time of the reference sample, or {@link Long#MIN_VALUE} if there is none. */
    private long markAt = Long.MIN_VALUE;
    /** The number of messages in the queue at the reference sample. */
    private long markDepth;
    /** The queue's count of departed messages, read shortly after the reference sample; -1 until then. */
    private long markLeft = -1;

    QueueWatermark(Delays delays) {
        this.delays = delays;
    }

    /**
     * Processes a sample of the queue's statistics.
     *
     * @param empty whether the queue is confirmed to be empty
     */
    void update(long now, QueueCount count, boolean empty) {
        applyPending(now);
        if (empty) {
            markAt = Long.MIN_VALUE;
            propose(now - delays.stale(), now);
        } else if (!count.ordered()) {
            markAt = Long.MIN_VALUE;
        } else if (markAt == Long.MIN_VALUE) {
            // Take a reference sample, unless its depth is 0. That depth is unconfirmed here, and would advance the
            // watermark although no message has left.
            markAt = count.held() > 0 ? now : Long.MIN_VALUE;
            markDepth = count.held();
            markLeft = -1;
        } else if (markLeft < 0 || count.left() < markLeft) {
            // Take the baseline only from statistics that are newer than the reference sample, so that earlier
            // departures do not count. If the counter has dropped, RabbitMQ has restarted, so take the baseline again.
            markLeft = now - markAt >= delays.stale() ? count.left() : -1;
        } else if (count.left() - markLeft >= markDepth) {
            propose(markAt - delays.stale(), now);
            markAt = Long.MIN_VALUE;
        }
    }

    /** Returns the time before which all messages have left the queue. */
    long watermark() {
        return watermark;
    }

    /** Schedules a new watermark, unless one is already pending. */
    private void propose(long before, long now) {
        if (pendingSince == Long.MIN_VALUE) {
            pending = before;
            pendingSince = now;
        }
    }

    private void applyPending(long now) {
        if (pendingSince != Long.MIN_VALUE && now - pendingSince >= delays.hold()) {
            watermark = Math.max(watermark, pending);
            pendingSince = Long.MIN_VALUE;
        }
    }
}
