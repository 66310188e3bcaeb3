package io.aion.sweeper.waiting;

/**
 * Tracks the watermark of one queue: all messages that arrived before this time have left the queue.
 *
 * <p>The watermark advances when the queue is empty. For a FIFO queue, it also advances by counting. For example, if a
 * reference sample shows 100 messages, these are gone once 100 more messages have left.
 *
 * <p>Times are in milliseconds. RabbitMQ's statistics may be up to {@link SafetyMargins#statisticsLagMillis} old, so the watermark stays
 * that far behind the sample from which it is derived.
 */
final class QueueWatermark {

    private final SafetyMargins margins;
    /**
     * The current watermark. A new value first stays pending for {@link SafetyMargins#releaseDelayMillis}, because a
     * message that has left may still be redelivered, or be on its way to the dead-letter queue.
     */
    private long watermark = Long.MIN_VALUE;

    private long pendingWatermark = Long.MIN_VALUE;
    private long pendingSince = Long.MIN_VALUE;

    /** The time of the reference sample, or {@link Long#MIN_VALUE} if there is none. */
    private long referenceTime = Long.MIN_VALUE;
    /** The number of messages in the queue at the reference sample. */
    private long referenceDepth;
    /** The queue's count of departed messages, read shortly after the reference sample; -1 until then. */
    private long departedBaseline = -1;

    QueueWatermark(SafetyMargins margins) {
        this.margins = margins;
    }

    /**
     * Processes a sample of the queue's statistics.
     *
     * @param isEmpty whether the queue is confirmed to be empty
     */
    void update(long now, QueueCount count, boolean isEmpty) {
        applyPending(now);
        if (isEmpty) {
            referenceTime = Long.MIN_VALUE;
            propose(now - margins.statisticsLagMillis(), now);
        } else if (!count.isFifo()) {
            referenceTime = Long.MIN_VALUE;
        } else if (referenceTime == Long.MIN_VALUE) {
            // Take a reference sample, unless the depth is 0. A depth of 0 is unconfirmed here, and would advance the
            // watermark although no message has left.
            referenceTime = count.depth() > 0 ? now : Long.MIN_VALUE;
            referenceDepth = count.depth();
            departedBaseline = -1;
        } else if (departedBaseline < 0 || count.departedCount() < departedBaseline) {
            // Take the baseline only from statistics that are newer than the reference sample, so that earlier
            // departures do not count. If the counter has dropped, RabbitMQ has restarted, so take the baseline again.
            departedBaseline = now - referenceTime >= margins.statisticsLagMillis() ? count.departedCount() : -1;
        } else if (count.departedCount() - departedBaseline >= referenceDepth) {
            propose(referenceTime - margins.statisticsLagMillis(), now);
            referenceTime = Long.MIN_VALUE;
        }
    }

    /** Returns the time before which all messages have left the queue. */
    long watermark() {
        return watermark;
    }

    /** Schedules a new watermark, unless one is already pending. */
    private void propose(long newWatermark, long now) {
        if (pendingSince == Long.MIN_VALUE) {
            pendingWatermark = newWatermark;
            pendingSince = now;
        }
    }

    private void applyPending(long now) {
        if (pendingSince != Long.MIN_VALUE && now - pendingSince >= margins.releaseDelayMillis()) {
            watermark = Math.max(watermark, pendingWatermark);
            pendingSince = Long.MIN_VALUE;
        }
    }
}
