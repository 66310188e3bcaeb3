package io.aion.send.protocol;

import io.aion.threads.Monitors;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pools the reverse connections, which other devices open so that this device can send to them. Such connections are
 * needed for devices that have no address in services.yml, or can't be reached at that address.
 *
 * <p>{@link #addAndAwaitClose} keeps a connection idle until a local sender calls {@link #take} and greets the other
 * device. All connections under one device name must lead to the same process. A second device with that name is
 * refused until the first disconnects.
 */
public final class ReverseConnections {

    private static final Logger LOG = LoggerFactory.getLogger(ReverseConnections.class);
    /**
     * The maximum number of idle connections per device. One is normal, but dead ones linger after an address change.
     */
    private static final int MAX_IDLE_PER_DEVICE = 4;
    /** The maximum length of a device name, which equals AMQP's limit for a queue name. */
    private static final int MAX_NAME_LENGTH = 255;
    /** The number of disconnected devices to remember, which equals the device limit of services.yml. */
    private static final int MAX_DISCONNECTED = 1_000;

    /**
     * A connection that another device has opened.
     *
     * @param authenticated whether that device is authenticated
     * @param answer completes with the other device's first frame that is not a heartbeat, normally the answer to the
     *     greeting
     */
    private record ReverseConnection(FrameSocket socket, boolean authenticated, CompletableFuture<Frame> answer) {}

    /** A connected device, regardless of which side opened the connections. */
    private static final class ConnectedDevice {
        private final long processId;
        private final String remoteAddress;
        /** The idle reverse connections, newest first. */
        private final Deque<ReverseConnection> idleConnections = new ArrayDeque<>();

        private final Set<FrameSocket> sockets = new HashSet<>();
        private boolean isDuplicateNameLogged;

        private ConnectedDevice(long processId, String remoteAddress) {
            this.processId = processId;
            this.remoteAddress = remoteAddress;
        }

        /** Forgets the closed sockets, and returns whether no open socket is left. */
        private boolean pruneAndCheckEmpty() {
            sockets.removeIf(FrameSocket::isClosed);
            return sockets.isEmpty();
        }
    }

    private final int maxIdleConnections;
    private final Clock clock;
    private final Map<String, ConnectedDevice> devices = new HashMap<>();
    private final SequencedMap<String, Instant> disconnectedAt = new LinkedHashMap<>();
    /** The number of reverse connections, idle or in use. */
    private int connectionCount;

    /**
     * Creates an empty pool.
     *
     * @param maxIdleConnections the maximum number of idle connections of all devices
     */
    public ReverseConnections(int maxIdleConnections, Clock clock) {
        this.maxIdleConnections = maxIdleConnections;
        this.clock = clock;
    }

    /**
     * Adds a connection to the pool, and blocks until it is closed.
     *
     * @param processId the random ID of the process that opened it
     * @param authenticated whether the device is authenticated
     * @throws DeviceRefusedException if another device with that name is connected. The first such refusal is logged
     * @throws IOException if the connection ends while idle
     */
    public void addAndAwaitClose(String device, long processId, boolean authenticated, FrameSocket socket)
            throws IOException, InterruptedException {
        ReverseConnection connection = new ReverseConnection(socket, authenticated, new CompletableFuture<>());
        add(device, processId, connection);
        try {
            Frame firstFrame = socket.receive();
            while (firstFrame instanceof Frame.Heartbeat) {
                firstFrame = socket.receive();
            }
            connection.answer().complete(firstFrame);
            // If the connection is still in the idle pool, no sender has greeted the peer, so this frame is not an
            // answer.
            if (removeIdle(device, connection)) {
                throw new IOException(
                        firstFrame instanceof Frame.Bye bye ? bye.reason() : "the device sent an unexpected frame");
            }
            // The sender that took the connection reads from it now.
            socket.awaitClosed();
        } catch (IOException e) {
            connection.answer().completeExceptionally(e);
            throw e;
        } finally {
            socket.close();
            onClosed(device, connection);
        }
    }

    private void add(String device, long processId, ReverseConnection connection) throws IOException {
        ReverseConnection oldest = null;
        synchronized (this) {
            if (device.length() > MAX_NAME_LENGTH) {
                throw new ProtocolViolationException(
                        "the name of a device has more than " + MAX_NAME_LENGTH + " characters");
            }
            ConnectedDevice peer = devices.get(device);
            if (peer != null && peer.processId != processId) {
                if (!peer.pruneAndCheckEmpty()) {
                    throw refuseDuplicateName(device, peer, connection.socket());
                }
                peer = null;
            }
            int idleCount = devices.values().stream()
                    .mapToInt(other -> other.idleConnections.size())
                    .sum();
            if (idleCount >= maxIdleConnections) {
                throw new ProtocolViolationException(maxIdleConnections
                        + " devices already keep a connection open to receive kanban, which is the limit;"
                        + " raise aion.send-anything.device.max-connections on the device that they connect to");
            }
            if (peer == null) {
                peer = new ConnectedDevice(processId, connection.socket().remoteAddress());
                devices.put(device, peer);
                LOG.info(
                        "device {} has connected from {}; this device can now send kanban to it",
                        device,
                        peer.remoteAddress);
            }
            peer.sockets.add(connection.socket());
            peer.idleConnections.addFirst(connection);
            connectionCount++;
            if (peer.idleConnections.size() > MAX_IDLE_PER_DEVICE) {
                oldest = peer.idleConnections.removeLast();
            }
            notifyAll();
        }
        if (oldest != null) {
            oldest.socket().close();
        }
    }

    private static DeviceRefusedException refuseDuplicateName(String device, ConnectedDevice peer, FrameSocket socket) {
        String reason = "another device called '" + device + "' is connected, from " + peer.remoteAddress
                + "; give one of them another deviceName. If the same device is only reconnecting, it will be accepted"
                + " once the loss of its old connection is detected";
        if (!peer.isDuplicateNameLogged) {
            peer.isDuplicateNameLogged = true;
            LOG.warn("not sending kanban to the device at {}: {}", socket.remoteAddress(), reason);
        }
        return new DeviceRefusedException(reason);
    }

    private synchronized boolean removeIdle(String device, ReverseConnection connection) {
        ConnectedDevice peer = devices.get(device);
        return peer != null && peer.idleConnections.remove(connection);
    }

    private synchronized void onClosed(String device, ReverseConnection connection) {
        removeIdle(device, connection);
        connectionCount--;
        ConnectedDevice peer = devices.get(device);
        if (peer != null && peer.pruneAndCheckEmpty()) {
            devices.remove(device);
            disconnectedAt.putLast(device, clock.instant());
            if (disconnectedAt.size() > MAX_DISCONNECTED) {
                disconnectedAt.pollFirstEntry();
            }
        }
    }

    /**
     * Registers a connection that this device has opened. The configured address is authoritative, so idle reverse
     * connections from another process with the same name are closed.
     */
    public void registerOutgoing(String device, DeviceConnection connection) {
        // An AION with a protocol version below 3 sends no process ID, and opens no reverse connections.
        if (connection.processId() == 0) {
            return;
        }
        List<ReverseConnection> staleConnections = List.of();
        synchronized (this) {
            ConnectedDevice peer = devices.get(device);
            if (peer != null && peer.processId != connection.processId()) {
                staleConnections = List.copyOf(peer.idleConnections);
                peer.idleConnections.clear();
                peer = null;
            }
            if (peer == null) {
                peer = new ConnectedDevice(
                        connection.processId(), connection.socket().remoteAddress());
                devices.put(device, peer);
            }
            peer.pruneAndCheckEmpty();
            peer.sockets.add(connection.socket());
        }
        staleConnections.forEach(staleConnection -> staleConnection.socket().close());
    }

    /** Returns the number of reverse connections, idle or in use. */
    public synchronized int connectionCount() {
        return connectionCount;
    }

    /** Returns whether the device has an idle connection. */
    public synchronized boolean hasIdle(String device) {
        ConnectedDevice peer = devices.get(device);
        return peer != null && !peer.idleConnections.isEmpty();
    }

    /**
     * Waits until the device has an idle connection, up to the timeout.
     *
     * @param isAborted ends the wait early if it returns true. Call {@link #wakeWaiters} to have it checked
     */
    public synchronized void awaitIdle(String device, Duration timeout, BooleanSupplier isAborted)
            throws InterruptedException {
        Monitors.await(this, timeout, () -> hasIdle(device) || isAborted.getAsBoolean());
    }

    /** Wakes all threads in {@link #awaitIdle}. */
    public synchronized void wakeWaiters() {
        notifyAll();
    }

    /**
     * Takes an idle connection to the device that the greeting names, and performs the handshake.
     *
     * @param requireAuthentication whether to discard unauthenticated connections. Set it if the device has joined this
     *     one (the two have exchanged keys)
     * @param timeout the handshake timeout for each connection
     * @param onOpen receives the socket before the handshake, so that the caller can abort it
     * @return null if there is no connection
     * @throws IOException if the handshake fails on all connections
     */
    public @Nullable DeviceConnection take(
            Frame.Hello hello, boolean requireAuthentication, Duration timeout, Consumer<FrameSocket> onOpen)
            throws IOException, InterruptedException {
        IOException failure = null;
        for (ReverseConnection connection = pollIdle(hello.to());
                connection != null;
                connection = pollIdle(hello.to())) {
            if (requireAuthentication && !connection.authenticated()) {
                connection.socket().close();
                continue;
            }
            onOpen.accept(connection.socket());
            try {
                connection.socket().send(hello);
                // The argument true marks the connection as a reverse one.
                return DeviceConnection.fromAnswer(
                        connection.socket(), connection.answer().get(timeout.toMillis(), TimeUnit.MILLISECONDS), true);
            } catch (IOException e) {
                failure = e;
            } catch (ExecutionException | TimeoutException e) {
                failure = new IOException(
                        "the device did not respond on the connection that it had opened to this device", e);
            }
            connection.socket().close();
        }
        if (failure != null) {
            throw failure;
        }
        return null;
    }

    /** Removes and returns the newest idle connection, which is the least likely to be dead. */
    private synchronized @Nullable ReverseConnection pollIdle(String device) {
        ConnectedDevice peer = devices.get(device);
        return peer == null ? null : peer.idleConnections.pollFirst();
    }

    /** Returns a message that says since when a device without an address has been disconnected. */
    public synchronized String describeAbsence(String device) {
        Instant lastConnected = disconnectedAt.get(device);
        return (lastConnected == null
                        ? device + " has not connected yet"
                        : device + " has not been connected since " + lastConnected.truncatedTo(ChronoUnit.SECONDS))
                + ". This device cannot open the connection itself, because its services.yml has no addr for " + device;
    }
}
