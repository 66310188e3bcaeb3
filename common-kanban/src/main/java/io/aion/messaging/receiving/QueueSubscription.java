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
    private static final long CLOSE_MILLIS = 10_000;

    /** Receives the events of a subscription. */
    interface Listener {
        void delivered(QueueSubscription from, Envelope envelope, AMQP.BasicProperties properties, byte[] body);

        /** Reports how many calls of {@link QueueSubscription#acknowledge} have been written. */
        void acknowledged(int count);

        /** Called when RabbitMQ has cancelled the consumer because the queue was deleted. */
        void cancelled(QueueSubscription subscription);
    }

    /**
     * A delivery tag. It is valid only on the channel that delivered the message.
     *
     * @param epoch the serial number of that channel
     * @param unsettled how many of the message's kanban must still be settled before it is acknowledged. A batch
     *     message holds several kanban
     */
    record DeliveryTag(long epoch, long number, boolean redelivered, AtomicInteger unsettled) {}

    private final Channel channel;
    private final long epoch;
    private final String queue;
    private final int maxPrefetch;
    private final Listener listener;
    /** A single instance, so that an {@link AckBatch} runs it only once. */
    private final Runnable flush = this::flush;
    /** Also serves as the lock for the next two fields. */
    private final PendingAcks acks = new PendingAcks();

    private final List<Runnable> afterFlush = new ArrayList<>(0);
    private int unflushedCalls;

    QueueSubscription(Channel channel, long epoch, String queue, ReaderSettings settings, Listener listener) {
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
                listener.delivered(QueueSubscription.this, envelope, properties, body);
            }

            @Override
            public void handleCancel(String tag) {
                listener.cancelled(QueueSubscription.this);
            }
        });
    }

    DeliveryTag tag(Envelope envelope, int kanban) {
        return new DeliveryTag(epoch, envelope.getDeliveryTag(), envelope.isRedeliver(), new AtomicInteger(kanban));
    }

    /**
     * Settles one kanban per tag, and acknowledges the messages that are then complete. Inside an {@link AckBatch}, the
     * write is deferred to its end. Tags of older channels are ignored: RabbitMQ redelivers their messages, and the
     * reader recognises them by ID.
     *
     * @param afterAck runs when the acknowledgement is written, if this call completed a message
     */
    void acknowledge(List<DeliveryTag> tags, @Nullable Runnable afterAck) {
        synchronized (acks) {
            unflushedCalls++;
            boolean any = false;
            for (DeliveryTag tag : tags) {
                if (tag.epoch() == epoch && tag.unsettled().decrementAndGet() == 0) {
                    acks.settle(tag.number());
                    any = true;
                }
            }
            if (any && afterAck != null) {
                afterFlush.add(afterAck);
            }
        }
        AckBatch.atEnd(flush);
    }

    private void flush() {
        int calls;
        List<Runnable> callbacks = List.of();
        synchronized (acks) {
            calls = unflushedCalls;
            unflushedCalls = 0;
            if (!afterFlush.isEmpty()) {
                callbacks = List.copyOf(afterFlush);
                afterFlush.clear();
            }
            try {
                for (PendingAcks.Ack ack : acks.acks()) {
                    channel.basicAck(ack.tag(), ack.multiple());
                }
            } catch (IOException | ShutdownSignalException e) {
                callbacks = List.of();
                LOG.debug("the channel of {} was lost: {}", queue, BrokerConnection.describe(e));
            }
        }
        callbacks.forEach(Runnable::run);
        listener.acknowledged(calls);
    }

    /** Returns whether any of the tags belongs to this channel. */
    boolean delivered(List<DeliveryTag> tags) {
        for (DeliveryTag tag : tags) {
            if (tag.epoch() == epoch) {
                return true;
            }
        }
        return false;
    }

    /** Closes the channel, and waits until RabbitMQ has received all acknowledgements. */
    void close() {
        BrokerConnection.end(channel);
    }

    /**
     * Closes the channel in the background, so even the connection's I/O thread may call this method. Unlike
     * {@link #close}, it never aborts the shared connection when RabbitMQ is slow.
     */
    void abandon() {
        Threads.start("close-channel", () -> BrokerConnection.abort(channel));
    }

    /** Closes the channel like {@link #abandon}, and waits for RabbitMQ's answer. */
    void abandonAndWait() {
        Thread closing = Threads.daemons("close-channel-").newThread(() -> BrokerConnection.abort(channel));
        closing.start();
        try {
            closing.join(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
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
        private long lowest = 1;
        /** The settled tags. Bit 0 stands for {@link #lowest}. */
        private BitSet settled = new BitSet();

        private final List<Long> unsent = new ArrayList<>();

        void settle(long tag) {
            settled.set((int) (tag - lowest));
            unsent.add(tag);
        }

        /** Returns the acknowledgements for the tags settled since the last call. */
        List<Ack> acks() {
            // With tags 1, 2 and 5 settled, the prefix is 2: one multiple ack covers 1 and 2, and 5 gets its own.
            int prefix = settled.nextClearBit(0);
            long end = lowest + prefix;
            List<Ack> acks = new ArrayList<>(1);
            long highest = 0;
            int within = 0;
            for (long tag : unsent) {
                if (tag < end) {
                    highest = Math.max(highest, tag);
                    within++;
                } else {
                    acks.add(new Ack(tag, false));
                }
            }
            if (within > 0) {
                acks.add(new Ack(highest, within > 1));
            }
            if (prefix > 0) {
                lowest = end;
                settled = settled.get(prefix, Math.max(prefix, settled.length()));
            }
            unsent.clear();
            return acks;
        }
    }
}
