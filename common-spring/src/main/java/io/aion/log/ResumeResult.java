package io.aion.log;

/**
 * The result of resuming the stream at a stored position. The reader requests the stored entry itself, because
 * receiving that entry again proves that the stream is the same.
 */
sealed interface ResumeResult {

    /** The stored entry is still there, so reading continues after it. */
    record Continuous() implements ResumeResult {}

    /**
     * RabbitMQ has dropped the stored entry, so reading continues with the oldest remaining one.
     *
     * @param missedCount the number of skipped offsets. It can slightly exceed the number of lost messages, because
     *     RabbitMQ uses some offsets internally
     */
    record Trimmed(long missedCount) implements ResumeResult {}

    /** The stream was deleted and recreated, so the position is invalid. */
    record Recreated() implements ResumeResult {}

    /** Compares the stored position with the first entry that RabbitMQ has delivered for it. */
    static ResumeResult classify(LogPosition stored, LogEntry first) {
        if (first.offset() > stored.offset()) {
            return new Trimmed(first.offset() - stored.offset() - 1);
        }
        return LogPosition.of(first).equals(stored) ? new Continuous() : new Recreated();
    }
}
