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
 * A connection to RabbitMQ that reconnects until it is closed. Senders and readers can share it; each has its own channel and
 * recovers it. Use one connection to send and another to receive: RabbitMQ throttles a connection that sends too fast as a whole,
 * including its acknowledgements.
 */
public final class BrokerConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerConnection.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    /** RabbitMQ is back 3 to 6 s after a kill: a longer pause would be a good part of the time in which nothing flows. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** How long to wait for the answer to a close. Nothing depends on it, and a hung RabbitMQ never sends it. */
    private static final int CLOSE_MILLIS = 1_000;
    /** The same for a channel. RabbitMQ has received its acknowledgements by then. */
    private static final Duration CHANNEL_CLOSE = Duration.ofSeconds(2);

    private static final int IDLE_SECONDS = 60;

    /** Called when RabbitMQ blocks publishers because it is short of memory or disk, and when it unblocks them. */
    public interface AlarmListener {
        void blocked(boolean blocked);
    }

    private final BrokerAddress address;
    private final String name;
    private final ConnectionFactory factory;
    private final ExecutorService deliveries;
    private final Spool spool = new Spool();
    private final List<AlarmListener> alarmListeners = new CopyOnWriteArrayList<>();
    private final CurrentConnection current = new CurrentConnection();
    /** The last logged reason why there is no connection; empty while there is one. Only the connecting thread uses it. */
    private String reported = "";

    private BrokerConnection(BrokerAddress address, String name, ExecutorService deliveries) {
        this.address = address;
        this.name = name;
        factory = address.factory();
        factory.setThreadFactory(Threads.daemons("rabbitmq-" + name + "-"));
        this.deliveries = deliveries;
        // The library's own queue before a busy consumer would hold a whole prefetch on the heap.
        factory.setSharedExecutor(new DirectExecutor());
    }

    /**
     * Begins to connect and returns at once; a RabbitMQ that is not there is waited for.
     *
     * @param name how the connection is called in RabbitMQ's management, such as {@code load-watch-001 send}
     */
    public static BrokerConnection open(BrokerAddress address, String name) {
        // Handlers run here, one at a time for each channel. As many threads as channels are busy, none when idle.
        return open(
                address,
                name,
                new ThreadPoolExecutor(
                        0,
                        Integer.MAX_VALUE,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new SynchronousQueue<>(),
                        Threads.daemons("kanban-" + name + "-"),
                        // Only after close(): a connection that closes late still notifies its consumers.
                        new ThreadPoolExecutor.DiscardPolicy()));
    }

    /**
     * The same for readers whose consumers return soon: they run on the thread that reads the socket. That saves waking a thread
     * for each kanban, which on a busy device takes longer than the work itself. While a consumer runs, the connection reads nothing.
     */
    public static BrokerConnection openDirect(BrokerAddress address, String name) {
        return open(address, name, new DirectExecutor());
    }

    /** One that never connects. */
    public static BrokerConnection closed(BrokerAddress address, String name) {
        BrokerConnection connection = new BrokerConnection(address, name, new DirectExecutor());
        connection.close();
        return connection;
    }

    private static BrokerConnection open(BrokerAddress address, String name, ExecutorService deliveries) {
        BrokerConnection connection = new BrokerConnection(address, name, deliveries);
        Threads.start("connect-" + name, connection::reconnectUntilClosed);
        return connection;
    }

    /** Why nothing can be sent, for a person: there is no connection, or RabbitMQ is full; else empty. */
    public String fault() {
        return current.fault();
    }

    /** Whether there is a connection now. */
    public boolean isOpen() {
        return current.isOpen();
    }

    /** For the bodies that its readers have received and not settled. */
    public Spool spool() {
        return spool;
    }

    /** Runs the consumer of one channel, in order. Deliveries arrive on the thread that reads the socket. A task must not throw. */
    public Executor newConsumerExecutor() {
        return new SerialExecutor(deliveries);
    }

    /** RabbitMQ's address. */
    public BrokerAddress address() {
        return address;
    }

    /** How it is called in RabbitMQ's management. */
    public String name() {
        return name;
    }

    /** Closes it and every channel on it. Close senders and readers first, so that they can finish. */
    @Override
    public void close() {
        Connection connection = current.close();
        if (connection != null) {
            connection.abort(CLOSE_MILLIS);
        }
        deliveries.shutdown();
    }

    /** Waits for the connection without limit; null when this is closed. */
    @Nullable
    Connection await() throws InterruptedException {
        return current.await();
    }

    /** Adds a listener for resource alarms. */
    public void attach(AlarmListener listener) {
        alarmListeners.add(listener);
    }

    /** Removes that listener. */
    public void detach(AlarmListener listener) {
        alarmListeners.remove(listener);
    }

    private void reconnectUntilClosed() {
        Backoff backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE, 2);
        try {
            while (!current.isClosed()) {
                try {
                    connect(backoff);
                } catch (Error ignored) {
                    // The heap is too full even to report it. Without this thread there would be no connection again.
                }
                current.pause(backoff.next());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Connects once, and returns when that connection is lost or there is none. */
    private void connect(Backoff backoff) throws InterruptedException {
        try {
            Connection connection = factory.newConnection(name);
            connected(connection);
            if (!reported.isEmpty()) {
                LOG.info("connected to RabbitMQ at {} again", address);
            }
            reported = "";
            backoff.reset();
            current.awaitLost(connection);
        } catch (IOException | TimeoutException | RuntimeException | Error e) {
            String reason = describe(e);
            if (!reason.equals(reported)) {
                LOG.warn("can't connect to RabbitMQ at {}: {}; trying again until it is there", address, reason);
                reported = reason;
            }
            current.fault(reason);
        }
    }

    private void connected(Connection connection) {
        connection.addBlockedListener(this::blocked, this::unblocked);
        if (!current.set(connection)) {
            connection.abort(CLOSE_MILLIS);
            return;
        }
        // Added last: if the connection is lost already, the listener is called at once and finds it as current.
        connection.addShutdownListener(cause -> lost(connection, cause));
    }

    private void lost(Connection connection, ShutdownSignalException cause) {
        String reason = describe(cause);
        if (current.lost(connection, reason)) {
            alarmListeners.forEach(listener -> listener.blocked(false));
            LOG.warn("lost the connection to RabbitMQ at {}: {}", address, reason);
        }
    }

    /** The reason of a failure, for a person: RabbitMQ's own words where it gave any. */
    public static String describe(Throwable failure) {
        if (failure instanceof AuthenticationFailureException) {
            return "user or password is wrong: " + failure.getMessage();
        } else if (failure instanceof PossibleAuthenticationFailureException) {
            return "RabbitMQ closed the connection while logging in; check user, password and virtual host";
        } else if (failure instanceof UnknownHostException) {
            return "unknown host " + failure.getMessage();
        } else if (failure instanceof ConnectException) {
            return "nobody answers there (" + failure.getMessage() + ")";
        } else if (failure instanceof ChannelContinuationTimeoutException) {
            return "RabbitMQ did not answer in time";
        } else if ((failure instanceof IOException ? failure.getCause() : failure)
                instanceof ShutdownSignalException cause) {
            return CloseReasons.reason(cause);
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }

    /** Whether a call on a channel failed because the queue or exchange it named does not exist; the channel is closed. */
    public static boolean isNotFound(Throwable failure) {
        return CloseReasons.isNotFound(failure);
    }

    /**
     * Closes a channel, and waits at most 2 s. RabbitMQ's client would wait 10 s for each channel. Without an answer RabbitMQ is
     * taken to be hung, and the whole connection is aborted, so that its other channels don't wait as well.
     */
    public static void end(Channel channel) {
        try {
            CompletableFuture.runAsync(() -> abort(channel), task -> Threads.start("close-channel", task))
                    .get(CHANNEL_CLOSE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            channel.getConnection().abort(1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Closes a channel and ignores errors. It aborts only once, even if several threads call it: a second abort frees the
     * channel's number while RabbitMQ still closes the channel, and opening the next one then ends the connection ("second
     * 'channel.open' seen").
     */
    public static void abort(@Nullable Channel channel) {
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

    private void blocked(String reason) {
        LOG.warn("RabbitMQ at {} takes nothing more for now ({}); senders wait", address, reason);
        current.full("RabbitMQ takes nothing from anybody: " + reason);
        alarmListeners.forEach(listener -> listener.blocked(true));
    }

    private void unblocked() {
        LOG.info("RabbitMQ at {} takes kanban again", address);
        current.full("");
        alarmListeners.forEach(listener -> listener.blocked(false));
    }
}
