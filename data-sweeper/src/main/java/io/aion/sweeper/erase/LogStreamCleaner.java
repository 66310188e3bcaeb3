package io.aion.sweeper.erase;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.log.LogEntry;
import io.aion.log.LogReader;
import io.aion.log.LogReaderSettings;
import io.aion.log.LogStart;
import io.aion.log.LogSubscription;
import io.aion.log.LogUnavailableException;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.Progress;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.TrailHeaders;
import io.aion.sweeper.sweep.RetryReasons;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Makes RabbitMQ drop old copies of kanban from its log stream, so that erased personal data does not stay there. A
 * stream cannot delete single messages. RabbitMQ drops whole segments by age, and only when it starts a new segment.
 * That takes months on a quiet device, so this class pads the current segment.
 */
public record LogStreamCleaner(BrokerAddress address, Clock clock, int segmentBytes) {

    private static final int PADDING_MESSAGE_BYTES = 100_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long CONFIRM_TIMEOUT_MILLIS = 60_000;

    // Prefetch 64 messages, delay reads by 5 ms, and end a batch at 64 kanban or 1 MiB, without waiting for more.
    private static final LogReaderSettings READER_SETTINGS = new LogReaderSettings(
            Names.LOG_STREAM, 64, Duration.ofMillis(5), 64, 1 << 20, Duration.ZERO, TIMEOUT, TIMEOUT, TIMEOUT);

    /** Creates an instance for the log stream of the given RabbitMQ. */
    public LogStreamCleaner(BrokerAddress address, Clock clock) {
        this(address, clock, LogReaderSettings.MAX_SEGMENT_BYTES);
    }

    /**
     * Returns the send time of the oldest message, or empty if the stream is empty.
     *
     * @throws IOException if the stream cannot be read
     */
    Optional<Instant> oldestSendTime() throws IOException, InterruptedException {
        try (LogReader reader = new LogReader(address, "data-sweeper oldest copy", READER_SETTINGS);
                LogSubscription log = reader.open(new LogStart.Oldest())) {
            List<LogEntry> entries = log.next(TIMEOUT);
            // Third-party senders set no timestamp, so use the first message that has one. Without any timestamp,
            // assume 1970, which is earlier than every erasure request.
            return entries.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Micros.toInstant(entries.stream()
                            .mapToLong(LogEntry::sentMicros)
                            .filter(sent -> sent > 0)
                            .findFirst()
                            .orElse(0)));
        } catch (LogUnavailableException e) {
            throw new IOException("could not read the log stream from RabbitMQ", e);
        }
    }

    /** Adds a reason to retry the erasure if the stream still has messages from before the erasure was requested. */
    void checkForOldMessages(Instant requestedAt, RetryReasons retryReasons) throws InterruptedException {
        try {
            if (oldestSendTime().filter(oldest -> oldest.isBefore(requestedAt)).isPresent()) {
                retryReasons.add(
                        "RabbitMQ's log stream still has copies of the erased kanban, which remain until they expire"
                                + " (aion.service-broker.log-age plus one day)");
            }
        } catch (IOException e) {
            retryReasons.add(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Pads the current segment with messages that all log readers skip.
     *
     * @throws IOException if RabbitMQ does not confirm all of them
     */
    void pad() throws IOException, InterruptedException {
        try (Connection connection = address.factory().newConnection("data-sweeper fills the log")) {
            Channel channel = connection.createChannel();
            channel.confirmSelect();
            AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                    .contentType(Progress.CONTENT_TYPE)
                    // Delivery mode 2 means persistent.
                    .deliveryMode(2)
                    // The CC header routes the message to the log. Its routing key marks it as a progress report, which
                    // readers do not store.
                    .headers(Map.of("CC", List.of(Names.LOG_STREAM), TrailHeaders.SENT, Micros.now(clock)))
                    .build();
            for (int sentBytes = 0; sentBytes <= segmentBytes; sentBytes += PADDING_MESSAGE_BYTES) {
                channel.basicPublish(
                        "", Names.progressKey(0), properties, new byte[Math.min(PADDING_MESSAGE_BYTES, segmentBytes)]);
            }
            channel.waitForConfirmsOrDie(CONFIRM_TIMEOUT_MILLIS);
        } catch (TimeoutException e) {
            throw new IOException("RabbitMQ did not confirm a write to its log stream in time", e);
        }
    }
}
