package io.aion.send.incoming;

import io.aion.fleet.workers.ConnectionFaults;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.send.files.IncomingFileStore;
import io.aion.send.protocol.DeviceSockets;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.send.protocol.ReverseConnections;
import io.aion.send.transfer.Transfers;
import io.aion.spring.SerialScheduler;
import io.aion.threads.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections from other devices and publishes their kanban (messages) to RabbitMQ. For senders that cannot
 * reach this device, it also opens reverse connections: this device connects, and the other one sends.
 */
public final class DeviceReceiver implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DeviceReceiver.class);
    private static final Duration CLEANUP_INTERVAL = Duration.ofHours(1);
    /** At shutdown, how long to wait without progress while RabbitMQ is unreachable or a queue is full. */
    private static final Duration DRAIN_STALL_TIMEOUT = Duration.ofSeconds(2);
    /** At shutdown, the maximum wait for a slow RabbitMQ. It is shorter than the service's shutdown timeout. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

    private static final int BYTES_PER_KIB = 1024;

    private final DeviceSockets sockets;
    private final DeviceReceiverSettings settings;
    private final Supplier<Optional<LocalDevice>> localDevice;
    private final BrokerConnection rabbitmq;
    private final ReceiverContext context;
    private final Clock clock;
    /** Limits the memory for received kanban that RabbitMQ has not confirmed yet, in KiB. */
    private final FairBudget memoryBudget;
    /**
     * A random ID by which other devices recognize this process. The lowest bit is set, because an ID of 0 means "none"
     * in a greeting.
     */
    private final long processId = new SecureRandom().nextLong() | 1;

    private final ReverseConnections reverseConnections;
    private final ReverseDialers reverseDialers;
    private final Set<IncomingConnection> connections = ConcurrentHashMap.newKeySet();
    /** The number of open connections that other devices initiated. */
    private final AtomicInteger acceptedSocketCount = new AtomicInteger();

    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofVirtual().name("clean-staging"));
    private final PortBinder binder;
    private volatile @Nullable ServerSocket serverSocket;

    /**
     * Creates the receiver.
     *
     * @param sockets accepts connections
     * @param dataFolder the folder {@code AION_HOME/Data}, where received files are stored
     * @param localDevice this device's configuration; empty without a valid services.yml, in which case all senders are
     *     refused
     * @param transfers records the traffic
     * @param onReceived runs for each kanban that RabbitMQ has confirmed
     */
    public DeviceReceiver(
            BrokerAddress address,
            DeviceSockets sockets,
            DeviceReceiverSettings settings,
            Path dataFolder,
            Supplier<Optional<LocalDevice>> localDevice,
            Clock clock,
            Transfers transfers,
            Runnable onReceived) {
        this.sockets = sockets;
        this.settings = settings;
        this.localDevice = localDevice;
        binder = new PortBinder(
                new PortBinder.Endpoint(
                        "other devices", settings.address(), settings.port(), "aion.send-anything.device.port"),
                settings.maxBackoff());
        rabbitmq = BrokerConnection.open(address, "send-anything send");
        this.clock = clock;
        IncomingFileStore fileStore = new IncomingFileStore(dataFolder, settings.minFreeBytes());
        QueuePublishers publishers = new QueuePublishers(
                rabbitmq,
                new KanbanLocalizer(fileStore),
                localDevice,
                settings.maxQueues(),
                settings.maxRecentIds(),
                clock);
        context = new ReceiverContext(
                localDevice, publishers, fileStore, new RefusedHosts(), transfers, onReceived, clock);
        memoryBudget = new FairBudget(settings.bufferBytes() / BYTES_PER_KIB);
        reverseConnections = new ReverseConnections(settings.maxConnections(), clock);
        reverseDialers = new ReverseDialers(
                (device, name) -> new ReverseDialer(device, name, processId, sockets, settings, this::serveReverse));
    }

    DeviceReceiverSettings settings() {
        return settings;
    }

    ReceiverContext context() {
        return context;
    }

    /** Returns the connections that other devices have opened so that this device can send to them. */
    public ReverseConnections reverseConnections() {
        return reverseConnections;
    }

    /**
     * Updates the dialers, which open this device's reverse connections, to match the devices in services.yml.
     * Unchanged devices keep their connections.
     */
    public void updateDialers() {
        localDevice.get().ifPresent(reverseDialers::update);
    }

    /** Starts listening in the background. If the port is in use, it keeps retrying. */
    public void start() {
        binder.open(sockets::refusalToListen, this::listen);
        // Delete the staging folders of old file transfers.
        scheduler.repeat(
                Duration.ZERO, CLEANUP_INTERVAL, () -> context.fileStore().deleteExpired(clock.instant()));
    }

    /** Returns the actual port, or 0 while not listening. */
    public int port() {
        ServerSocket socket = serverSocket;
        return socket == null ? 0 : socket.getLocalPort();
    }

    /** Returns why the port is not open, or an empty string if it is. */
    public String portError() {
        return binder.error();
    }

    /** Returns whether the connection to RabbitMQ is open. */
    public boolean isRabbitMqConnected() {
        return rabbitmq.isOpen();
    }

    /** Accepts connections until the receiver is closed or the socket fails. */
    private void listen(InetSocketAddress address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address);
            serverSocket = socket;
            binder.markOpened(port());
            accept(socket);
        } finally {
            serverSocket = null;
        }
    }

    private void accept(ServerSocket socket) throws IOException {
        while (!scheduler.isStopped()) {
            Socket accepted = socket.accept();
            Thread.ofVirtual().name("device-connection").start(() -> handshakeAndServe(accepted));
        }
    }

    private void handshakeAndServe(Socket socket) {
        try (socket) {
            Optional<DeviceSockets.AcceptedSocket> accepted = sockets.accept(socket, settings.greetingTimeout());
            if (accepted.isPresent()) {
                serveOrRefuse(accepted.get());
            }
        } catch (IOException e) {
            LOG.debug("a connection closed before its handshake: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void serveOrRefuse(DeviceSockets.AcceptedSocket accepted) throws IOException, InterruptedException {
        try (FrameSocket frames = new FrameSocket(accepted.socket(), settings.idleTimeout())) {
            try {
                // Reverse connections have their own limit, so that they cannot crowd out senders.
                int senderConnections = acceptedSocketCount.getAndIncrement() - reverseConnections.connectionCount();
                String refusal = senderConnections < settings.maxConnections()
                        ? accepted.refusalReason()
                        : "the limit of " + settings.maxConnections()
                                + " connections is reached; raise aion.send-anything.device.max-connections on the receiving device";
                if (!refusal.isEmpty()) {
                    if (context.refusedHosts().shouldLog(frames.remoteAddress(), refusal)) {
                        LOG.warn("refused the connection from {}: {}", frames.remoteAddress(), refusal);
                    }
                    frames.close(refusal);
                } else {
                    serveConnection(
                            frames,
                            accepted.device(),
                            connection -> connection.run(settings.greetingTimeout(), reverseConnections));
                }
            } finally {
                acceptedSocketCount.decrementAndGet();
            }
        }
    }

    /** Receives kanban on a reverse connection that this device has opened. */
    private void serveReverse(String device, FrameSocket frames, Frame.Hello hello) throws InterruptedException {
        serveConnection(frames, device, connection -> connection.runReverse(hello));
    }

    private interface ConnectionTask {
        void run(IncomingConnection connection) throws InterruptedException;
    }

    private void serveConnection(FrameSocket frames, String device, ConnectionTask task) throws InterruptedException {
        try (IncomingConnection connection = new IncomingConnection(frames, device, context, memoryBudget, processId)) {
            connections.add(connection);
            try {
                if (!scheduler.isStopped()) {
                    task.run(connection);
                }
            } finally {
                connections.remove(connection);
            }
        }
    }

    /**
     * Stops accepting kanban, answers the pending ones, and closes all connections. Senders resend any kanban that
     * remains unanswered.
     */
    @Override
    public void close() {
        scheduler.stopGracefully();
        binder.close();
        ServerSocket socket = serverSocket;
        if (socket != null) {
            ConnectionFaults.closeQuietly(socket);
        }
        reverseDialers.close();
        Threads.runUntilInterrupted(this::drainConnections);
        connections.forEach(IncomingConnection::close);
        context.fileStore().close();
        context.publishers().close();
        rabbitmq.close();
    }

    /**
     * Waits until the senders have an answer for each received kanban. A sender would resend an unanswered kanban after
     * the restart, which creates a duplicate if RabbitMQ already has that kanban.
     */
    private void drainConnections() throws InterruptedException {
        long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
        List<IncomingConnection> draining =
                connections.stream().filter(IncomingConnection::startDraining).toList();
        while (deadline - System.nanoTime() > 0 && !draining.stream().allMatch(IncomingConnection::isClosed)) {
            int unansweredBefore = countUnanswered(draining);
            long nacksBefore = context.publishers().nackCount();
            long roundEnd = System.nanoTime() + Math.min(deadline - System.nanoTime(), DRAIN_STALL_TIMEOUT.toNanos());
            for (IncomingConnection connection : draining) {
                connection.awaitClosed(Duration.ofNanos(roundEnd - System.nanoTime()));
            }
            // Give up if a round made no progress while RabbitMQ was unreachable or a full queue rejected messages.
            boolean isStalled = !rabbitmq.isOpen() || context.publishers().nackCount() > nacksBefore;
            if (unansweredBefore == 0 || (isStalled && countUnanswered(draining) >= unansweredBefore)) {
                return;
            }
        }
    }

    private static int countUnanswered(List<IncomingConnection> connections) {
        return connections.stream()
                .mapToInt(IncomingConnection::unansweredCount)
                .sum();
    }
}
