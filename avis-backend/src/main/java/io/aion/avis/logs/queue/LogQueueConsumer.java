package io.aion.avis.logs.queue;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.avis.logs.forward.JsonRecord;
import io.aion.avis.logs.forward.LineJoiner;
import io.aion.avis.logs.forward.ReceivedRecord;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.store.LogSourceRunner;
import io.aion.avis.logs.store.LogWriter;
import io.aion.json.JsonErrors;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Consumes log messages from a RabbitMQ queue, and acknowledges each message once it is stored. Fluentd publishes to
 * such a queue in setups made for the original AION, this project's predecessor.
 */
public final class LogQueueConsumer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogQueueConsumer.class);

    /**
     * The maximum batch size, which limits the memory that large messages take. The writer stores an awaited batch
     * every 200 ms, so this size allows about 1,000 messages per second.
     */
    private static final int PREFETCH_COUNT = 200;

    /**
     * How long to wait for the next piece of a long line that a container engine has split. The pieces are normally
     * published together.
     */
    private static final int NEXT_PIECE_TIMEOUT_MILLIS = 1_000;

    private static final int ABORT_TIMEOUT_MILLIS = 2_000;
    /** The end of the year 9999. */
    private static final long MAX_TIMESTAMP_MILLIS = 253_402_300_799_999L;
    /** Like the microservices' queues, a new log queue rejects messages when it is full. */
    private static final Map<String, Object> QUEUE_ARGUMENTS =
            Map.of("x-queue-type", "quorum", "x-max-length-bytes", 64_000_000, "x-overflow", "reject-publish");

    private final QueueSettings settings;
    private final LogWriter writer;
    private final Clock clock;
    private final LogSourceRunner runner;

    public LogQueueConsumer(QueueSettings settings, LogWriter writer, Clock clock) {
        this.settings = settings;
        this.writer = writer;
        this.clock = clock;
        // The argument true makes the runner log a warning on failure.
        this.runner = new LogSourceRunner(
                "the queue " + settings.name() + " can't be read",
                true,
                Thread.ofVirtual().name("log-queue"),
                this::read);
    }

    /** Starts consuming in the background, if a queue is configured. */
    public void start() {
        if (!settings.url().isEmpty()) {
            runner.start();
        }
    }

    /** Returns the reason why the configured queue can't be read, or an empty string. */
    public String problem() {
        return runner.problem();
    }

    private void read() throws IOException, InterruptedException, ExecutionException {
        BrokerAddress address = new BrokerAddress(settings.url());
        try {
            Connection connection = address.factory().newConnection("avis-backend logs");
            try {
                read(openQueue(connection));
            } finally {
                // Closing the connection requeues the unacknowledged messages.
                connection.abort(ABORT_TIMEOUT_MILLIS);
            }
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            throw new IOException(address + ": " + BrokerConnection.describe(e), e);
        }
    }

    /**
     * Opens a channel, and declares the queue if it is missing. RabbitMQ silently drops messages for a missing queue.
     */
    private Channel openQueue(Connection connection) throws IOException {
        Channel channel = BrokerConnection.requireChannel(connection);
        try {
            channel.queueDeclarePassive(settings.name());
            return channel;
        } catch (IOException e) {
            if (!BrokerConnection.isNotFound(e)) {
                throw e;
            }
        }
        // The failed passive declaration has closed the first channel.
        Channel newChannel = BrokerConnection.requireChannel(connection);
        // Durable, not exclusive, not auto-delete.
        newChannel.queueDeclare(settings.name(), true, false, false, QUEUE_ARGUMENTS);
        return newChannel;
    }

    /** Consumes until the channel closes. */
    private void read(Channel channel) throws IOException, InterruptedException, ExecutionException {
        // An empty element signals that the channel has closed.
        BlockingQueue<Optional<Delivery>> deliveries = new LinkedBlockingQueue<>();
        channel.addShutdownListener(cause -> deliveries.add(Optional.empty()));
        channel.basicQos(PREFETCH_COUNT);
        // The argument false turns off automatic acknowledgement.
        channel.basicConsume(
                settings.name(),
                false,
                (tag, delivery) -> deliveries.add(Optional.of(delivery)),
                // The queue was deleted.
                tag -> channel.abort());
        LOG.info("reading logs from the queue {}", settings.name());
        runner.markHealthy();
        while (true) {
            List<LogLine> lines = new ArrayList<>();
            LineJoiner joiner = new LineJoiner(lines::add);
            // Wait for one message, and add all that are already available. Store and acknowledge them as one batch.
            long lastDeliveryTag = 0;
            for (Optional<Delivery> next = deliveries.take();
                    next != null;
                    next = deliveries.poll(
                            joiner.hasIncompleteLines() ? NEXT_PIECE_TIMEOUT_MILLIS : 0, TimeUnit.MILLISECONDS)) {
                if (next.isEmpty()) {
                    return;
                }
                joiner.add(toRecord(next.get()));
                lastDeliveryTag = next.get().getEnvelope().getDeliveryTag();
            }
            joiner.flush();
            writer.write(lines).get();
            // Acknowledge all messages up to this one.
            channel.basicAck(lastDeliveryTag, true);
        }
    }

    /**
     * Returns a message's timestamp in epoch milliseconds, or the current time. AMQP specifies seconds, but some
     * senders write milliseconds.
     */
    private long timestamp(@Nullable Date sentAt) {
        long rawMillis = sentAt == null ? 0 : sentAt.getTime();
        // The client library has multiplied the value by 1,000. Undo that if the sender wrote milliseconds.
        long millis = rawMillis > MAX_TIMESTAMP_MILLIS ? rawMillis / 1_000 : rawMillis;
        return millis > 0 && millis <= MAX_TIMESTAMP_MILLIS ? millis : clock.millis();
    }

    /** Parses a message. A message that is not JSON becomes a warning line that quotes it. */
    private ReceivedRecord toRecord(Delivery message) {
        long timestamp = timestamp(message.getProperties().getTimestamp());
        byte[] body = message.getBody();
        try {
            return new JsonRecord(body).toReceivedRecord(settings.name(), timestamp);
        } catch (JacksonException e) {
            String text = new String(body, 0, Math.min(body.length, LogLine.MAX_CHARS), StandardCharsets.UTF_8);
            String note = "A message in the log queue is not valid JSON (" + JsonErrors.describe(e) + "): " + text;
            // The last arguments mean: no extra fields, and a whole line rather than a piece.
            return new ReceivedRecord(
                    settings.name(),
                    StandardStream.ANY,
                    LineLevel.WARNING,
                    timestamp,
                    note.getBytes(StandardCharsets.UTF_8),
                    "",
                    "",
                    true);
        }
    }

    @Override
    public void close() {
        runner.close();
    }
}
