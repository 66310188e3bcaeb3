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
 * The stream from one offset on. What RabbitMQ sends ahead is bounded by the prefetch: an entry is acknowledged when it
 * is taken, which for a stream only means that another may be sent; what counts as done is the stored position. For one
 * thread.
 */
public final class LogSubscription implements AutoCloseable {

    private static final String OFFSET = "x-stream-offset";

    /** What arrives: an entry, or the end of it all. */
    private sealed interface StreamEvent {
        record Message(Envelope envelope, AMQP.BasicProperties properties, Spool.Body body) implements StreamEvent {}

        record End(String reason) implements StreamEvent {}
    }

    private final Channel channel;
    private final LogReaderSettings settings;
    private final GatheringSockets sockets;
    private final LinkedBlockingQueue<StreamEvent> arrived = new LinkedBlockingQueue<>();
    private final Spool spool = new Spool();
    private @Nullable LogEntry held;
    private int unacknowledged;
    private long missed;
    private boolean madeAnew;
    private long waiting;
    private boolean closed;

    LogSubscription(Channel channel, LogReaderSettings settings, GatheringSockets sockets, Object offset)
            throws IOException {
        this.channel = channel;
        this.settings = settings;
        this.sockets = sockets;
        channel.basicConsume(settings.stream(), false, Map.of(OFFSET, offset), new DefaultConsumer(channel) {
            @Override
            public void handleDelivery(
                    String consumerTag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
                arrive(envelope, properties, body);
            }

            @Override
            public void handleCancel(String consumerTag) {
                arrived.add(new StreamEvent.End("the stream " + settings.stream() + " was deleted"));
            }

            @Override
            public void handleShutdownSignal(String consumerTag, ShutdownSignalException signal) {
                arrived.add(
                        new StreamEvent.End("RabbitMQ closed the connection: " + BrokerConnection.describe(signal)));
            }
        });
    }

    /**
     * The next entries in order; empty when none came for the wait. The kanban of one message always come together.
     *
     * @throws LogUnavailable the connection or the stream is gone
     */
    public List<LogEntry> next(Duration wait) throws LogUnavailable, InterruptedException {
        return nextMessages(wait).stream()
                .flatMap(message -> message.unpacked().stream())
                .toList();
    }

    /** The same, but a {@link io.aion.messaging.message.LogBatch} stays one entry. */
    List<LogEntry> nextMessages(Duration wait) throws LogUnavailable, InterruptedException {
        List<LogEntry> batch = new ArrayList<>();
        LogEntry entry = take(wait);
        long until = System.nanoTime() + settings.linger().toNanos();
        long bytes = 0;
        while (entry != null) {
            batch.add(entry);
            bytes += entry.body().length;
            acknowledge(entry);
            if (batch.size() >= settings.batchKanban() || bytes >= settings.batchBytes()) {
                break;
            }
            entry = take(Duration.ofNanos(Math.max(0, until - System.nanoTime())));
        }
        return batch;
    }

    private synchronized void arrive(Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
        if (!closed) {
            count(body.length);
            arrived.add(new StreamEvent.Message(envelope, properties, spool.keep(body)));
        }
    }

    private synchronized void count(long bytes) {
        if (!closed) {
            waiting += bytes;
            sockets.waiting(bytes);
        }
    }

    /** Bytes of the entries that have come and were not taken yet. */
    synchronized long waiting() {
        return waiting;
    }

    /** Offsets between the stored position and the first that was still there. */
    public long missed() {
        return missed;
    }

    void missed(long offsets) {
        missed = offsets;
    }

    /** Whether the stream is another one than that of the stored position. */
    public boolean madeAnew() {
        return madeAnew;
    }

    void isMadeAnew() {
        madeAnew = true;
    }

    @Nullable
    LogEntry peek(Duration wait) throws LogUnavailable, InterruptedException {
        held = take(wait);
        return held;
    }

    void skip() throws LogUnavailable {
        if (held != null) {
            acknowledge(held);
            held = null;
        }
    }

    private @Nullable LogEntry take(Duration wait) throws LogUnavailable, InterruptedException {
        if (held != null) {
            LogEntry entry = held;
            held = null;
            return entry;
        }
        return switch (arrived.poll(wait.toNanos(), TimeUnit.NANOSECONDS)) {
            case null -> null;
            case StreamEvent.Message(Envelope envelope, AMQP.BasicProperties properties, Spool.Body kept) -> {
                byte[] body = kept.take();
                count(-body.length);
                Object at = properties.getHeaders() == null
                        ? null
                        : properties.getHeaders().get(OFFSET);
                yield GzippedBody.unpack(new LogEntry(
                        at instanceof Number number ? number.longValue() : 0,
                        envelope.getDeliveryTag(),
                        properties,
                        envelope.getExchange(),
                        envelope.getRoutingKey(),
                        body));
            }
            case StreamEvent.End(String reason) -> throw new LogUnavailable(reason, null);
        };
    }

    private void acknowledge(LogEntry entry) throws LogUnavailable {
        // A quarter of the window at a time: RabbitMQ always has room to send, and acknowledgements stay few.
        if (++unacknowledged * 4 < settings.prefetch()) {
            return;
        }
        unacknowledged = 0;
        try {
            channel.basicAck(entry.tag(), true);
        } catch (IOException | RuntimeException e) {
            throw new LogUnavailable("RabbitMQ closed the connection", e);
        }
    }

    /** The connection stays. */
    @Override
    public void close() {
        synchronized (this) {
            count(-waiting);
            closed = true;
        }
        // An answer that gathers for too long would make this abort the connection.
        sockets.hurry();
        try {
            BrokerConnection.end(channel);
        } finally {
            sockets.relax();
        }
    }
}
