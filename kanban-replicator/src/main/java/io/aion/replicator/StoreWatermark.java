package io.aion.replicator;

/**
 * Tracks how far the replicator has copied RabbitMQ's log stream into the database. The watermark is the send time, in
 * epoch microseconds, up to which the stream counts as stored. That includes kanban that are still in the store's
 * memory buffer. During a backlog, the watermark follows the stored kanban. At the end of the stream, it follows the
 * clock. Only one thread updates it.
 */
final class StoreWatermark {

    /**
     * The number of consecutive empty polls after which the reader counts as caught up. One is not enough, because a
     * poll of a busy RabbitMQ can be empty despite a backlog.
     */
    private static final int EMPTY_POLLS_AT_END = 5;

    private volatile long watermarkMicros;
    private int emptyPolls;
    private boolean isCaughtUp;

    StoreWatermark(long startMicros) {
        watermarkMicros = startMicros;
    }

    long get() {
        return watermarkMicros;
    }

    /** Records a stored batch with the send time of its newest kanban. */
    void recordBatch(long newestMicros, long nowMicros) {
        // If the reader has caught up, an old kanban (such as one from another device) does not mean that there is a
        // backlog. The watermark therefore does not move back.
        if (!isCaughtUp || newestMicros > watermarkMicros) {
            watermarkMicros = Math.min(newestMicros, nowMicros);
        }
        // If the reader had caught up, or the kanban is less than a second old, a single empty poll is enough to detect
        // the end of the stream.
        emptyPolls = isCaughtUp || nowMicros - newestMicros < 1_000_000 ? EMPTY_POLLS_AT_END - 1 : 0;
        isCaughtUp = false;
    }

    /** Records a poll that found nothing new. */
    void recordEmptyPoll(long nowMicros) {
        isCaughtUp = isCaughtUp || ++emptyPolls >= EMPTY_POLLS_AT_END;
        if (isCaughtUp) {
            watermarkMicros = nowMicros;
        }
    }

    /** Records a failure of the stream or the store. */
    void recordFailure() {
        isCaughtUp = false;
        emptyPolls = 0;
    }
}
