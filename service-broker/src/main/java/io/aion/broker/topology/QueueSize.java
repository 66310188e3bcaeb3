package io.aion.broker.topology;

/**
 * The size or size limit of a queue that a user names in services.yml. Bytes cost disk space, and each message costs
 * memory in RabbitMQ.
 */
public record QueueSize(long bytes, long messages) {

    /** The size of an empty queue. */
    public static final QueueSize ZERO = new QueueSize(0, 0);

    /** Returns the sum. */
    public QueueSize plus(QueueSize other) {
        return new QueueSize(bytes + other.bytes, messages + other.messages);
    }

    /** Returns whether the bytes or the messages reach this fraction of a limit. */
    public boolean reaches(double fraction, QueueSize limit) {
        return bytes >= fraction * limit.bytes || messages >= fraction * limit.messages;
    }
}
