package io.aion.log;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.aion.log.LogTail.TailListener;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.connection.DirectExecutor;
import java.io.IOException;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens subscriptions to the kanban log, a RabbitMQ stream, on its own connection, which it creates on demand. It uses
 * a plain AMQP consumer, because a few hundred small messages a second do not justify the stream protocol.
 *
 * <p>Without TLS, the connection's socket delays each read, so that messages arrive in batches and cost less CPU time.
 * This read delay is disabled while a caller waits for a response.
 */
public final class LogReader implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(LogReader.class);

    private static final int CLOSE_TIMEOUT_MILLIS = 2_000;

    private final BrokerAddress address;
    private final String name;
    private final LogReaderSettings settings;
    private final BatchingSocketFactory socketFactory;
    private final ConnectionFactory connectionFactory;
    private final @Nullable LogTail sharedTail;
    private volatile @Nullable Connection currentConnection;

    /**
     * Creates a reader without connecting.
     *
     * @param name the name in log messages and in RabbitMQ's connection list
     */
    public LogReader(BrokerAddress address, String name, LogReaderSettings settings) {
        this(address, name, settings, null);
    }

    LogReader(BrokerAddress address, String name, LogReaderSettings settings, @Nullable LogTail sharedTail) {
        this.sharedTail = sharedTail;
        this.address = address;
        this.name = name;
        this.settings = settings;
        this.socketFactory = new BatchingSocketFactory(settings.readDelay());
        // Automatic recovery stays off, because a recovered consumer would not resume at the stored position.
        this.connectionFactory = address.factory();
        // The consumer only puts deliveries into a queue, so it can run on the connection's own thread.
        connectionFactory.setSharedExecutor(new DirectExecutor());
        if (!connectionFactory.isSSL()) {
            connectionFactory.setSocketFactory(socketFactory);
        }
    }

    /** Returns the reader's name. */
    public String name() {
        return name;
    }

    LogReaderSettings settings() {
        return settings;
    }

    /** Returns the open connection, which other classes may use for occasional requests. */
    public Optional<Connection> connection() {
        return Optional.ofNullable(currentConnection).filter(Connection::isOpen);
    }

    /** Disables the connection's read delay until {@link #enableDelay}, for a caller that waits for a response. */
    public void disableDelay() {
        socketFactory.disableDelay();
    }

    /** Ends the effect of one {@link #disableDelay}. */
    public void enableDelay() {
        socketFactory.enableDelay();
    }

    /**
     * Opens a subscription. Close it before opening the next one.
     *
     * @throws LogUnavailableException if RabbitMQ does not respond or the stream does not exist
     */
    public LogSubscription open(LogStart start) throws LogUnavailableException, InterruptedException {
        disableDelay();
        try {
            return start instanceof LogStart.After(LogPosition last, LogStart fallback)
                    ? resume(last, fallback)
                    : subscribe(connect(), toStreamOffset(start));
        } finally {
            enableDelay();
        }
    }

    /**
     * Joins the {@link SharedLog} after this entry. Returns null if there is no shared log, or the entry is not recent.
     */
    @Nullable
    TailListener joinShared(LogEntry lastEntry) {
        return sharedTail == null ? null : sharedTail.join(LogPosition.of(lastEntry), settings);
    }

    /**
     * Subscribes at the last processed entry. The first entry received shows whether the stream is intact, trimmed or
     * recreated.
     */
    private LogSubscription resume(LogPosition last, LogStart fallback)
            throws LogUnavailableException, InterruptedException {
        LogSubscription subscription = subscribe(connect(), last.offset());
        try {
            LogEntry first = subscription.peek(settings.firstEntryTimeout());
            // If nothing arrives, the stored offset lies beyond the stream's end, so this must be a new stream.
            switch (first == null ? new ResumeResult.Recreated() : ResumeResult.classify(last, first)) {
                case ResumeResult.Continuous() -> {
                    subscription.skipPeeked();
                    return subscription;
                }
                case ResumeResult.Trimmed(long missedCount) -> {
                    subscription.missedCount(missedCount);
                    if (missedCount > 0) {
                        log.warn(
                                "the stream {} now starts at offset {}: RabbitMQ dropped {} entries that followed offset {} before {} could"
                                        + " read them. Use a larger stream or a faster reader to avoid this",
                                settings.stream(),
                                last.offset() + missedCount + 1,
                                missedCount,
                                last.offset(),
                                name);
                    }
                    return subscription;
                }
                case ResumeResult.Recreated() -> {
                    subscription.close();
                    log.warn(
                            "the stream {} was recreated after {} had read offset {}; reading it from the start",
                            settings.stream(),
                            name,
                            last.offset());
                }
            }
        } catch (LogUnavailableException | InterruptedException | RuntimeException | Error e) {
            subscription.close();
            throw e;
        }
        LogSubscription reopened = open(fallback);
        reopened.markRecreated();
        return reopened;
    }

    /**
     * Returns the first offset of the stream's last chunk, which is near its end. Returns empty if there is no
     * connection, or if no entry arrives in time.
     */
    public OptionalLong endOffset() throws LogUnavailableException, InterruptedException {
        Optional<Connection> connection = connection();
        if (connection.isEmpty()) {
            return OptionalLong.empty();
        }
        disableDelay();
        try (LogSubscription lastChunk = subscribe(connection.get(), "last")) {
            LogEntry first = lastChunk.peek(settings.firstEntryTimeout());
            return first == null ? OptionalLong.empty() : OptionalLong.of(first.offset());
        } finally {
            enableDelay();
        }
    }

    /** Converts the start to a value for {@code x-stream-offset}. */
    private static Object toStreamOffset(LogStart start) {
        return switch (start) {
            case LogStart.Oldest() -> "first";
            case LogStart.Now() -> "next";
            case LogStart.Since(Instant time) -> Date.from(time);
            case LogStart.After(LogPosition last, var fallback) -> last.offset();
        };
    }

    private LogSubscription subscribe(Connection connection, Object offset) throws LogUnavailableException {
        try {
            Channel channel = connection.createChannel();
            if (channel == null) {
                throw new IOException("RabbitMQ allows no more channels on this connection");
            }
            channel.basicQos(settings.prefetch());
            return new LogSubscription(channel, settings, socketFactory, offset);
        } catch (IOException | RuntimeException | Error e) {
            if (BrokerConnection.isNotFound(e)) {
                throw new LogUnavailableException(
                        "the stream " + settings.stream() + " does not exist yet; service-broker creates it", null);
            }
            connection.abort(CLOSE_TIMEOUT_MILLIS);
            throw new LogUnavailableException(
                    "the stream " + settings.stream() + " at " + address + " can't be read: "
                            + BrokerConnection.describe(e),
                    e);
        }
    }

    private Connection connect() throws LogUnavailableException {
        Connection connection = currentConnection;
        if (connection != null && connection.isOpen()) {
            return connection;
        }
        try {
            connection = connectionFactory.newConnection(name);
            currentConnection = connection;
            return connection;
        } catch (IOException | TimeoutException e) {
            throw new LogUnavailableException(
                    "RabbitMQ at " + address + " did not respond: " + BrokerConnection.describe(e), e);
        }
    }

    /** Closes the connection and any open subscription. */
    @Override
    public void close() {
        disableDelay();
        Connection connection = currentConnection;
        if (connection != null) {
            connection.abort(CLOSE_TIMEOUT_MILLIS);
        }
    }
}
