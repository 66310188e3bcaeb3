package io.aion.messaging.connection;

import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ChannelContinuationTimeoutException;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.BrokerAddress;
import io.aion.threads.Threads;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection to RabbitMQ that reconnects until it is closed. Senders and readers can share a connection, and each of
 * them opens and recovers its own channel.
 *
 * <p>Use one connection to send and another to receive. If a client publishes too fast, RabbitMQ throttles the whole
 * connection, including its acknowledgements.
 */
public final class BrokerConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerConnection.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);
    /** RabbitMQ restarts in 3 to 6 s, so a longer backoff would noticeably extend the outage. */
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(1);

    /**
     * How long to wait for RabbitMQ to confirm that the connection is closed. Nothing depends on that reply, and a hung
     * RabbitMQ never sends it.
     */
    private static final int CLOSE_TIMEOUT_MILLIS = 1_000;
    /** How long to wait for a channel to close. RabbitMQ has received the channel's acknowledgements by then. */
    private static final Duration CHANNEL_CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private static final int THREAD_KEEP_ALIVE_SECONDS = 60;

    /** Called when RabbitMQ blocks publishers because it is short of memory or disk, and when it unblocks them. */
    public interface AlarmListener {
        void onBlockedChanged(boolean blocked);
    }

    private final BrokerAddress address;
    private final String name;
    private final ConnectionFactory factory;
    private final ExecutorService deliveryExecutor;
    private final Spool spool = new Spool();
    private final List<AlarmListener> alarmListeners = new CopyOnWriteArrayList<>();
    private final CurrentConnection currentConnection = new CurrentConnection();
    /**
     * The last logged reason why there is no connection; empty while connected. Only the connecting thread uses this
     * field.
     */
    private String loggedReason = "";

    private BrokerConnection(BrokerAddress address, String name, ExecutorService deliveryExecutor) {
        this.address = address;
        this.name = name;
        factory = address.factory();
        factory.setThreadFactory(Threads.daemonFactory("rabbitmq-" + name + "-"));
        this.deliveryExecutor = deliveryExecutor;
        // Bypass the library's work queue, which would hold a busy consumer's whole prefetch on the heap.
        factory.setSharedExecutor(new DirectExecutor());
    }

    /**
     * Starts connecting in the background, and keeps retrying while RabbitMQ is unreachable.
     *
     * @param name the connection name that RabbitMQ shows, such as {@code load-watch-001 send}
     */
    public static BrokerConnection open(BrokerAddress address, String name) {
        // Handlers run in this pool, which has one thread per busy channel and none when idle.
        return open(
                address,
                name,
                new ThreadPoolExecutor(
                        0,
                        Integer.MAX_VALUE,
                        THREAD_KEEP_ALIVE_SECONDS,
                        TimeUnit.SECONDS,
                        new SynchronousQueue<>(),
                        Threads.daemonFactory("kanban-" + name + "-"),
                        // The pool rejects tasks only after close(). Discard them, because a connection that opens late
                        // may still notify its consumers after close().
                        new ThreadPoolExecutor.DiscardPolicy()));
    }

    /**
     * Opens a connection whose consumers run on the socket's reader thread, and so must return quickly. This avoids a
     * thread switch per kanban, which on a busy device takes longer than the work itself.
     */
    public static BrokerConnection openDirect(BrokerAddress address, String name) {
        return open(address, name, new DirectExecutor());
    }

    /** Returns a connection that never connects. */
    public static BrokerConnection neverConnecting(BrokerAddress address, String name) {
        BrokerConnection connection = new BrokerConnection(address, name, new DirectExecutor());
        connection.close();
        return connection;
    }

    private static BrokerConnection open(BrokerAddress address, String name, ExecutorService deliveryExecutor) {
        BrokerConnection connection = new BrokerConnection(address, name, deliveryExecutor);
        Threads.start("connect-" + name, connection::reconnectUntilClosed);
        return connection;
    }

    /** Returns why nothing can be sent (no connection, or a resource alarm), or an empty string. */
    public String failureReason() {
        return currentConnection.failureReason();
    }

    /** Returns whether the connection is currently open. */
    public boolean isOpen() {
        return currentConnection.isOpen();
    }

    /** Returns the storage for the message bodies that this connection's readers have not yet acknowledged. */
    public Spool spool() {
        return spool;
    }

    /** Returns an executor that runs one channel's deliveries in order. Its tasks must not throw. */
    public Executor newConsumerExecutor() {
        return new SerialExecutor(deliveryExecutor);
    }

    /** Returns RabbitMQ's address. */
    public BrokerAddress address() {
        return address;
    }

    /** Returns the connection name that RabbitMQ shows. */
    public String name() {
        return name;
    }

    /** Closes the connection and its channels. Close senders and readers first, so that they can finish. */
    @Override
    public void close() {
        Connection connection = currentConnection.close();
        if (connection != null) {
            connection.abort(CLOSE_TIMEOUT_MILLIS);
        }
        deliveryExecutor.shutdown();
    }

    /** Waits indefinitely for the connection. Returns null if this object is closed. */
    @Nullable
    Connection awaitConnection() throws InterruptedException {
        return currentConnection.await();
    }

    /** Adds a listener for resource alarms. */
    public void addAlarmListener(AlarmListener listener) {
        alarmListeners.add(listener);
    }

    /** Removes a listener for resource alarms. */
    public void removeAlarmListener(AlarmListener listener) {
        alarmListeners.remove(listener);
    }

    private void reconnectUntilClosed() {
        Backoff backoff = new Backoff(INITIAL_BACKOFF, MAX_BACKOFF, 2);
        try {
            while (!currentConnection.isClosed()) {
                try {
                    connectAndAwaitLoss(backoff);
                } catch (Error ignored) {
                    // The heap is too full even to log. This thread must survive, or there would be no reconnect.
                }
                currentConnection.sleepUnlessClosed(backoff.next());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Makes one attempt to connect. If it succeeds, blocks until the connection is lost. */
    private void connectAndAwaitLoss(Backoff backoff) throws InterruptedException {
        try {
            Connection connection = factory.newConnection(name);
            onConnected(connection);
            if (!loggedReason.isEmpty()) {
                LOG.info("connected to RabbitMQ at {} again", address);
            }
            loggedReason = "";
            backoff.reset();
            currentConnection.awaitLost(connection);
        } catch (IOException | TimeoutException | RuntimeException | Error e) {
            String reason = describe(e);
            if (!reason.equals(loggedReason)) {
                LOG.warn("can't connect to RabbitMQ at {}: {}; retrying", address, reason);
                loggedReason = reason;
            }
            currentConnection.setDisconnectReason(reason);
        }
    }

    private void onConnected(Connection connection) {
        connection.addBlockedListener(this::onBlocked, this::onUnblocked);
        if (!currentConnection.trySet(connection)) {
            connection.abort(CLOSE_TIMEOUT_MILLIS);
            return;
        }
        // Add this listener after trySet. If the connection is already lost, the listener runs immediately, and would
        // ignore a connection that is not yet the current one.
        connection.addShutdownListener(cause -> onLost(connection, cause));
    }

    private void onLost(Connection connection, ShutdownSignalException cause) {
        String reason = describe(cause);
        if (currentConnection.markLost(connection, reason)) {
            alarmListeners.forEach(listener -> listener.onBlockedChanged(false));
            LOG.warn("lost the connection to RabbitMQ at {}: {}", address, reason);
        }
    }

    /** Describes a failure for the operator, with RabbitMQ's reply text if there is one. */
    public static String describe(Throwable failure) {
        if (failure instanceof AuthenticationFailureException) {
            return "user or password is wrong: " + failure.getMessage();
        } else if (failure instanceof PossibleAuthenticationFailureException) {
            return "RabbitMQ closed the connection while logging in; check user, password and virtual host";
        } else if (failure instanceof UnknownHostException) {
            return "unknown host " + failure.getMessage();
        } else if (failure instanceof ConnectException) {
            return "no server answers at that address (" + failure.getMessage() + ")";
        } else if (failure instanceof ChannelContinuationTimeoutException) {
            return "RabbitMQ did not answer in time";
        } else if ((failure instanceof IOException ? failure.getCause() : failure)
                instanceof ShutdownSignalException cause) {
            return CloseReasons.describe(cause);
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }

    /** Returns whether a channel was closed because a queue or exchange does not exist. */
    public static boolean isNotFound(Throwable failure) {
        return CloseReasons.isNotFound(failure);
    }

    /**
     * Closes a channel, and waits at most 2 s instead of the RabbitMQ client's 10 s. On timeout, assumes that RabbitMQ
     * hangs and aborts the whole connection, so that its other channels need not wait too.
     */
    public static void closeChannel(Channel channel) {
        try {
            CompletableFuture.runAsync(() -> abortChannel(channel), task -> Threads.start("close-channel", task))
                    .get(CHANNEL_CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // Abort with a timeout of 1 ms, that is, without waiting for RabbitMQ.
            channel.getConnection().abort(1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Closes a channel and ignores errors. Aborts only once, even if several threads call this. A second abort would
     * free the channel number while RabbitMQ is still closing the channel. Reusing that number then kills the
     * connection ("second 'channel.open' seen").
     */
    public static void abortChannel(@Nullable Channel channel) {
        if (channel != null) {
            try {
                synchronized (channel) {
                    if (channel.isOpen()) {
                        channel.abort();
                    }
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("closing a channel: {}", e.toString());
            }
        }
    }

    private void onBlocked(String reason) {
        LOG.warn("RabbitMQ at {} is blocking publishers ({}); senders wait until the block is lifted", address, reason);
        currentConnection.setAlarm("RabbitMQ blocks all publishers: " + reason);
        alarmListeners.forEach(listener -> listener.onBlockedChanged(true));
    }

    private void onUnblocked() {
        LOG.info("RabbitMQ at {} accepts kanban again", address);
        currentConnection.setAlarm("");
        alarmListeners.forEach(listener -> listener.onBlockedChanged(false));
    }

    /** Opens a channel on a connection, and fails if RabbitMQ's limit for channels is reached. */
    public static Channel requireChannel(Connection connection) throws IOException {
        return connection
                .openChannel()
                .orElseThrow(() -> new IOException("RabbitMQ allows no more channels on this connection"));
    }
}
