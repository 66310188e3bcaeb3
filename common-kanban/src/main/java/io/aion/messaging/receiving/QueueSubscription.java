package io.aion.messaging.receiving;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.connection.AckBatch;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.ReadingBatch;
import io.aion.threads.Threads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes one queue on one channel, and writes the acknowledgements.
 *
 * <p>It uses the full prefetch from the start, so that it takes all redelivered kanban at once. If it took only some, a
 * restart would requeue those behind the others, out of order.
 */
final class QueueSubscription {

    private static final Logger LOG = LoggerFactory.getLogger(QueueSubscription.class);
    /** The time after which the RabbitMQ client stops waiting for a channel to close. */
    private static final long CLOSE_TIMEOUT_MILLIS = 10_000;

    /** Receives the events of a subscription. */
    interface SubscriptionListener {
        void onDelivery(QueueSubscription source, Envelope envelope, AMQP.BasicProperties properties, byte[] body);

        /**
         * Called after acknowledgements are written. The count is the number of {@link QueueSubscription#acknowledge}
         * calls that the write covered.
         */
        void onAcksWritten(int count);

        /** Called when RabbitMQ has cancelled the consumer because the queue was deleted. */
        void onCancelled(QueueSubscription subscription);
    }

    /**
     * A delivery tag. It is valid only on the channel that delivered the message.
     *
     * @param epoch the serial number of that channel
     * @param unsettledCount how many of the message's kanban must still be settled before it is acknowledged. A batch
     *     message holds several kanban
     */
    record DeliveryTag(long epoch, long number, boolean redelivered, AtomicInteger unsettledCount) {}

    private final Channel channel;
    private final long epoch;
    private final String queue;
    private final int maxPrefetch;
    private final SubscriptionListener listener;
    /**
     * The flush as a single {@code Runnable} instance, so that an {@link AckBatch} recognizes repeated requests and
     * flushes only once.
     */
    private final Runnable flushTask = this::flush;
    /** Also serves as the lock for the next two fields. */
    private final PendingAcks pendingAcks = new PendingAcks();

    private final List<Runnable> afterFlushCallbacks = new ArrayList<>(0);
    private int unflushedCallCount;

    QueueSubscription(
            Channel channel, long epoch, String queue, ReaderSettings settings, SubscriptionListener listener) {
        this.channel = channel;
        this.epoch = epoch;
        this.queue = queue;
        maxPrefetch = settings.maxPrefetch();
        this.listener = listener;
    }

    void start() throws IOException {
        channel.basicQos(maxPrefetch);
        channel.basicConsume(queue, false, ReadingBatch.CONSUMER_TAG, new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
                listener.onDelivery(QueueSubscription.this, envelope, properties, body);
            }

            @Override
            public void handleCancel(String tag) {
                listener.onCancelled(QueueSubscription.this);
            }
        });
    }

    DeliveryTag newTag(Envelope envelope, int kanbanCount) {
        return new DeliveryTag(
                epoch, envelope.getDeliveryTag(), envelope.isRedeliver(), new AtomicInteger(kanbanCount));
    }

    /**
     * Settles one kanban per tag, and acknowledges the messages that are then complete. Inside an {@link AckBatch}, the
     * write is deferred to the end of the batch. Tags of older channels are ignored: RabbitMQ redelivers their
     * messages, and the reader recognises them by ID.
     *
     * @param afterAck runs when the acknowledgement is written, if this call completed a message
     */
    void acknowledge(List<DeliveryTag> tags, @Nullable Runnable afterAck) {
        synchronized (pendingAcks) {
            unflushedCallCount++;
            boolean completedMessage = false;
            for (DeliveryTag tag : tags) {
                if (tag.epoch() == epoch && tag.unsettledCount().decrementAndGet() == 0) {
                    pendingAcks.markSettled(tag.number());
                    completedMessage = true;
                }
            }
            if (completedMessage && afterAck != null) {
                afterFlushCallbacks.add(afterAck);
            }
        }
        AckBatch.runAtEnd(flushTask);
    }

    private void flush() {
        int callCount;
        List<Runnable> callbacks = List.of();
        synchronized (pendingAcks) {
            callCount = unflushedCallCount;
            unflushedCallCount = 0;
            if (!afterFlushCallbacks.isEmpty()) {
                callbacks = List.copyOf(afterFlushCallbacks);
                afterFlushCallbacks.clear();
            }
            try {
                for (PendingAcks.Ack ack : pendingAcks.drainAcks()) {
                    channel.basicAck(ack.tag(), ack.multiple());
                }
            } catch (IOException | ShutdownSignalException e) {
                callbacks = List.of();
                LOG.debug("the channel of {} was lost: {}", queue, BrokerConnection.describe(e));
            }
        }
        callbacks.forEach(Runnable::run);
        listener.onAcksWritten(callCount);
    }

    /** Returns whether any of the tags belongs to this channel. */
    boolean ownsAnyTag(List<DeliveryTag> tags) {
        for (DeliveryTag tag : tags) {
            if (tag.epoch() == epoch) {
                return true;
            }
        }
        return false;
    }

    /** Closes the channel, and waits until RabbitMQ has received all acknowledgements. */
    void close() {
        BrokerConnection.closeChannel(channel);
    }

    /**
     * Closes the channel in the background, so even the connection's I/O thread may call this method. Unlike
     * {@link #close}, it never aborts the shared connection when RabbitMQ is slow.
     */
    void closeAsync() {
        Threads.start("close-channel", () -> BrokerConnection.abortChannel(channel));
    }

    /** Closes the channel like {@link #closeAsync}, and waits for RabbitMQ's answer. */
    void closeAndWait() {
        Thread closeThread =
                Threads.daemonFactory("close-channel-").newThread(() -> BrokerConnection.abortChannel(channel));
        closeThread.start();
        Threads.runUntilInterrupted(() -> closeThread.join(CLOSE_TIMEOUT_MILLIS));
    }

    /**
     * Combines settled tags into few acknowledgements. One acknowledgement covers all tags before the first unsettled
     * tag. Each settled tag after that gets its own. Not thread-safe.
     */
    static final class PendingAcks {

        /**
         * An acknowledgement.
         *
         * @param multiple whether it also covers all lower tags
         */
        record Ack(long tag, boolean multiple) {}

        /** The lowest unacknowledged tag. RabbitMQ counts from 1. */
        private long lowestUnacked = 1;
        /** The settled tags. Bit 0 stands for {@link #lowestUnacked}. */
        private BitSet settled = new BitSet();

        private final List<Long> newlySettled = new ArrayList<>();

        void markSettled(long tag) {
            settled.set((int) (tag - lowestUnacked));
            newlySettled.add(tag);
        }

        /** Returns the acknowledgements for the tags settled since the last call. */
        List<Ack> drainAcks() {
            // With tags 1, 2 and 5 settled, the prefix is 2: one multiple ack covers 1 and 2, and 5 gets its own.
            int prefixLength = settled.nextClearBit(0);
            long firstUnsettled = lowestUnacked + prefixLength;
            List<Ack> acks = new ArrayList<>(1);
            long highestInPrefix = 0;
            int countInPrefix = 0;
            for (long tag : newlySettled) {
                if (tag < firstUnsettled) {
                    highestInPrefix = Math.max(highestInPrefix, tag);
                    countInPrefix++;
                } else {
                    acks.add(new Ack(tag, false));
                }
            }
            if (countInPrefix > 0) {
                acks.add(new Ack(highestInPrefix, countInPrefix > 1));
            }
            if (prefixLength > 0) {
                lowestUnacked = firstUnsettled;
                settled = settled.get(prefixLength, Math.max(prefixLength, settled.length()));
            }
            newlySettled.clear();
            return acks;
        }
    }
}
