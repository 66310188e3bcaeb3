package io.aion.log;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.connection.Spool;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A consumer of the kanban log, a RabbitMQ stream, from a given offset. RabbitMQ's thread queues the deliveries, and a
 * single caller thread takes them with {@link #next}. Entries are acknowledged as they are taken. For a stream, that is
 * only flow control, so the caller must store its own position.
 */
public final class LogSubscription implements AutoCloseable {

    private static final String OFFSET_HEADER = "x-stream-offset";

    /** A delivered message, or the end of the subscription. */
    private sealed interface StreamEvent {
        record Message(Envelope envelope, AMQP.BasicProperties properties, Spool.SpooledBody body)
                implements StreamEvent {}

        record End(String reason) implements StreamEvent {}
    }

    private final Channel channel;
    private final LogReaderSettings settings;
    private final BatchingSocketFactory socketFactory;
    private final LinkedBlockingQueue<StreamEvent> events = new LinkedBlockingQueue<>();
    /** Holds the bodies of the queued messages: on the heap up to a limit, and beyond that in temporary files. */
    private final Spool spool = new Spool();

    private @Nullable LogEntry peekedEntry;
    private int unacknowledgedCount;
    private long missedCount;
    private boolean recreated;
    private long pendingBytes;
    private boolean closed;

    LogSubscription(Channel channel, LogReaderSettings settings, BatchingSocketFactory socketFactory, Object offset)
            throws IOException {
        this.channel = channel;
        this.settings = settings;
        this.socketFactory = socketFactory;
        // Automatic acknowledgement is off, because a stream requires manual acknowledgements.
        channel.basicConsume(settings.stream(), false, Map.of(OFFSET_HEADER, offset), new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(
                    String consumerTag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
                enqueue(envelope, properties, body);
            }

            @Override
            public void handleCancel(String consumerTag) {
                events.add(new StreamEvent.End("the stream " + settings.stream() + " was deleted"));
            }

            @Override
            public void handleShutdownSignal(String consumerTag, ShutdownSignalException signal) {
                events.add(new StreamEvent.End("RabbitMQ closed the connection: " + BrokerConnection.describe(signal)));
            }
        });
    }

    /**
     * Returns the next entries in order, or an empty list on timeout. A message that holds several kanban is unpacked,
     * and all of them are returned in the same call.
     *
     * @throws LogUnavailableException if the connection is lost or the stream was deleted
     */
    public List<LogEntry> next(Duration timeout) throws LogUnavailableException, InterruptedException {
        return nextMessages(timeout).stream()
                .flatMap(message -> message.unpack().stream())
                .toList();
    }

    /** Returns the next entries without unpacking any {@link io.aion.messaging.message.LogBatch}. */
    List<LogEntry> nextMessages(Duration timeout) throws LogUnavailableException, InterruptedException {
        List<LogEntry> batch = new ArrayList<>();
        LogEntry entry = take(timeout);
        long deadline = System.nanoTime() + settings.linger().toNanos();
        long batchBytes = 0;
        while (entry != null) {
            batch.add(entry);
            batchBytes += entry.body().length;
            acknowledge(entry);
            if (batch.size() >= settings.batchKanban() || batchBytes >= settings.batchBytes()) {
                break;
            }
            entry = take(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
        }
        return batch;
    }

    private synchronized void enqueue(Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
        if (!closed) {
            addPendingBytes(body.length);
            events.add(new StreamEvent.Message(envelope, properties, spool.store(body)));
        }
    }

    /** Counts the bytes that are queued here, so that the socket can stop reading when there are too many. */
    private synchronized void addPendingBytes(long bytes) {
        if (!closed) {
            pendingBytes += bytes;
            socketFactory.addPendingBytes(bytes);
        }
    }

    /** Returns the size of the received entries that have not been taken yet. */
    synchronized long pendingBytes() {
        return pendingBytes;
    }

    /** Returns the number of offsets that RabbitMQ dropped after the stored position. */
    public long missedCount() {
        return missedCount;
    }

    void missedCount(long offsets) {
        missedCount = offsets;
    }

    /** Returns whether the stream was recreated since the position was stored. */
    public boolean wasRecreated() {
        return recreated;
    }

    void markRecreated() {
        recreated = true;
    }

    /** Returns the next entry without consuming it, or null on timeout. */
    @Nullable
    LogEntry peek(Duration timeout) throws LogUnavailableException, InterruptedException {
        peekedEntry = take(timeout);
        return peekedEntry;
    }

    /** Discards the entry that {@link #peek} returned. */
    void skipPeeked() throws LogUnavailableException {
        if (peekedEntry != null) {
            acknowledge(peekedEntry);
            peekedEntry = null;
        }
    }

    private @Nullable LogEntry take(Duration timeout) throws LogUnavailableException, InterruptedException {
        if (peekedEntry != null) {
            LogEntry entry = peekedEntry;
            peekedEntry = null;
            return entry;
        }
        return switch (events.poll(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
            case null -> null;
            case StreamEvent.Message(Envelope envelope, AMQP.BasicProperties properties, Spool.SpooledBody spooled) -> {
                byte[] body = spooled.readAndRelease();
                addPendingBytes(-body.length);
                Object offset = properties.getHeaders() == null
                        ? null
                        : properties.getHeaders().get(OFFSET_HEADER);
                yield GzippedBody.decompress(new LogEntry(
                        offset instanceof Number number ? number.longValue() : 0,
                        envelope.getDeliveryTag(),
                        properties,
                        envelope.getExchange(),
                        envelope.getRoutingKey(),
                        body));
            }
            case StreamEvent.End(String reason) -> throw new LogUnavailableException(reason, null);
        };
    }

    private void acknowledge(LogEntry entry) throws LogUnavailableException {
        // Acknowledge all entries so far after each quarter of the prefetch. That keeps messages flowing with few
        // acknowledgements.
        if (++unacknowledgedCount * 4 < settings.prefetch()) {
            return;
        }
        unacknowledgedCount = 0;
        try {
            channel.basicAck(entry.deliveryTag(), true);
        } catch (IOException | RuntimeException e) {
            throw new LogUnavailableException("RabbitMQ closed the connection", e);
        }
    }

    /** Closes the channel, but not the connection. */
    @Override
    public void close() {
        synchronized (this) {
            addPendingBytes(-pendingBytes);
            closed = true;
        }
        // The socket normally delays each read to collect messages. Disable that delay, because a slow response to the
        // close would abort the connection.
        socketFactory.disableDelay();
        try {
            BrokerConnection.closeChannel(channel);
        } finally {
            socketFactory.enableDelay();
        }
    }
}
