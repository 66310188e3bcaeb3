package io.aion.messaging.connection;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads queue depths with passive declarations. RabbitMQ reports "no messages, no consumers" for an empty queue, but
 * also for a quorum queue that has no leader or does not respond within 250 ms. {@link #read} therefore trusts that
 * result only if it came quickly, on a connection that is not new.
 *
 * <p>Code that stops, moves or deletes something because a queue is empty needs a second check, such as
 * {@link #readWhileConsuming}. Not thread-safe.
 */
public final class QueueDepths {

    /** Stays below the 250 ms after which RabbitMQ reports an unresponsive queue as empty. */
    private static final long SLOW_REPLY_NANOS = Duration.ofMillis(200).toNanos();
    /**
     * How long a connection counts as new after {@link #read} first uses it. In measurements, queues looked empty for
     * up to 0.4 s after a RabbitMQ restart. The limit leaves a margin for slower devices.
     */
    private static final long NEW_CONNECTION_NANOS = Duration.ofSeconds(2).toNanos();

    private final LongSupplier nanoClock;
    private @Nullable Connection connection;
    private long connectedAtNanos;

    /** Creates a reader that treats its first connection as new. */
    public QueueDepths() {
        this(System::nanoTime);
    }

    QueueDepths(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * The depth of a queue.
     *
     * @param ready the waiting kanban, excluding unacknowledged ones
     * @param consumers the attached consumers, whether active or not
     */
    public record Depth(int ready, int consumers) {

        /** Returns whether both counts are zero, which RabbitMQ also reports for an unresponsive queue. */
        private boolean isZero() {
            return ready == 0 && consumers == 0;
        }
    }

    /**
     * Returns a queue's depth, or empty if RabbitMQ's reply cannot be trusted.
     *
     * @throws IOException if the queue does not exist, which closes the channel, or if RabbitMQ can't be reached
     */
    public Optional<Depth> read(Channel channel, String queue) throws IOException {
        if (channel.getConnection() != connection) {
            connection = channel.getConnection();
            connectedAtNanos = nanoClock.getAsLong();
        }
        boolean isNewConnection = nanoClock.getAsLong() - connectedAtNanos < NEW_CONNECTION_NANOS;
        return readBeforeConsuming(channel, queue).filter(depth -> !isNewConnection || !depth.isZero());
    }

    /**
     * Reads a queue's depth like {@link #read}, but also trusts the result on a new connection. Intended for callers
     * that consume the queue next.
     *
     * @throws IOException as for {@link #read}
     */
    public static Optional<Depth> readBeforeConsuming(Channel channel, String queue) throws IOException {
        long startNanos = System.nanoTime();
        AMQP.Queue.DeclareOk reply = channel.queueDeclarePassive(queue);
        boolean isSlow = System.nanoTime() - startNanos >= SLOW_REPLY_NANOS;
        return Optional.of(new Depth(reply.getMessageCount(), reply.getConsumerCount()))
                .filter(depth -> !isSlow || !depth.isZero());
    }

    /**
     * Returns the number of waiting kanban in a queue that this channel consumes. Returns empty if RabbitMQ reports no
     * consumer: a responsive queue would have counted at least this channel's consumer.
     *
     * @throws IOException as for {@link #read}
     */
    public static OptionalInt readWhileConsuming(Channel channel, String queue) throws IOException {
        AMQP.Queue.DeclareOk reply = channel.queueDeclarePassive(queue);
        return reply.getConsumerCount() == 0 ? OptionalInt.empty() : OptionalInt.of(reply.getMessageCount());
    }
}
