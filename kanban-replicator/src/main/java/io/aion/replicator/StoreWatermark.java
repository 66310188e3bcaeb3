package io.aion.replicator;

/**
 * Tracks how far the replicator has copied RabbitMQ's log stream into the database. All kanban sent before the
 * watermark, in epoch microseconds, are stored. During a backlog, the watermark follows the stored kanban. At the end
 * of the stream, it follows the clock. Only one thread updates it.
 */
final class StoreWatermark {

    /**
     * The number of consecutive empty polls that mean that the end of the stream is reached. One is not enough, because
     * a poll of a busy RabbitMQ can be empty despite a backlog.
     */
    private static final int IDLE_POLLS = 5;

    private volatile long watermark;
    private int idlePolls;
    private boolean atEnd;

    StoreWatermark(long start) {
        watermark = start;
    }

    long get() {
        return watermark;
    }

    /** Records a stored batch with the send time of its newest kanban. */
    void stored(long newest, long now) {
        // If the reader has caught up, an old kanban (such as one from another device) does not mean that there is a
        // backlog. The watermark therefore does not move back.
        if (!atEnd || newest > watermark) {
            watermark = Math.min(newest, now);
        }
        // If the reader had caught up, or the kanban is under a second old, one more empty poll shows the end of the
        // stream.
        idlePolls = atEnd || now - newest < 1_000_000 ? IDLE_POLLS - 1 : 0;
        atEnd = false;
    }

    /** Records a poll that found nothing new. */
    void idle(long now) {
        atEnd = atEnd || ++idlePolls >= IDLE_POLLS;
        if (atEnd) {
            watermark = now;
        }
    }

    /** Records a failure of the stream or the store. */
    void interrupted() {
        atEnd = false;
        idlePolls = 0;
    }
}
