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
 * Pools the reverse connections, which other devices open so that this device can send to them. They serve devices that
 * have no address in services.yml, or can't be reached at that address. {@link #hold} keeps a connection idle until a
 * local sender calls {@link #take} and greets the other device.
 *
 * <p>All connections under one device name must lead to the same process. A second device with that name is refused
 * until the first disconnects.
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
     * @param proven whether that device is authenticated
     * @param answer the first frame after this device's greeting
     */
    private record ReverseConnection(FrameSocket socket, boolean proven, CompletableFuture<Frame> answer) {}

    /** A connected device, regardless of which side opened the connections. */
    private static final class ConnectedDevice {
        private final long processId;
        private final String remote;
        /** The idle reverse connections, newest first. */
        private final Deque<ReverseConnection> reverse = new ArrayDeque<>();

        private final Set<FrameSocket> sockets = new HashSet<>();
        private boolean duplicateLogged;

        private ConnectedDevice(long processId, String remote) {
            this.processId = processId;
            this.remote = remote;
        }

        /** Forgets the closed sockets, and returns whether no open socket is left. */
        private boolean pruneAndCheckEmpty() {
            sockets.removeIf(FrameSocket::isClosed);
            return sockets.isEmpty();
        }
    }

    private final int limit;
    private final Clock clock;
    private final Map<String, ConnectedDevice> devices = new HashMap<>();
    private final SequencedMap<String, Instant> disconnectedAt = new LinkedHashMap<>();
    /** The number of reverse connections, idle or in use. */
    private int total;

    /**
     * Creates an empty pool.
     *
     * @param limit the maximum number of idle connections of all devices
     */
    public ReverseConnections(int limit, Clock clock) {
        this.limit = limit;
        this.clock = clock;
    }

    /**
     * Adds a connection to the pool, and blocks until it is closed.
     *
     * @param processId the random ID of the process that opened it
     * @param proven whether the device is authenticated
     * @throws DeviceRefusedException if another device with that name is connected. The first such refusal is logged
     * @throws IOException if the connection ends while idle
     */
    public void hold(String device, long processId, boolean proven, FrameSocket socket)
            throws IOException, InterruptedException {
        ReverseConnection reverse = new ReverseConnection(socket, proven, new CompletableFuture<>());
        add(device, processId, reverse);
        try {
            Frame first = socket.receive();
            while (first instanceof Frame.Heartbeat) {
                first = socket.receive();
            }
            reverse.answer().complete(first);
            // If the connection is still in the idle pool, no sender has greeted the peer, so this frame is not an
            // answer.
            if (remove(device, reverse)) {
                throw new IOException(first instanceof Frame.Bye bye ? bye.reason() : "it sent something unasked");
            }
            // The sender that took the connection reads from it now.
            socket.awaitClosed();
        } catch (IOException e) {
            reverse.answer().completeExceptionally(e);
            throw e;
        } finally {
            socket.close();
            onClosed(device, reverse);
        }
    }

    private void add(String device, long processId, ReverseConnection reverse) throws IOException {
        ReverseConnection oldest = null;
        synchronized (this) {
            if (device.length() > MAX_NAME_LENGTH) {
                throw new ProtocolViolationException(
                        "the name of a device has more than " + MAX_NAME_LENGTH + " characters");
            }
            ConnectedDevice peer = devices.get(device);
            if (peer != null && peer.processId != processId) {
                if (!peer.pruneAndCheckEmpty()) {
                    throw duplicateName(device, peer, reverse.socket());
                }
                peer = null;
            }
            int idle = devices.values().stream()
                    .mapToInt(other -> other.reverse.size())
                    .sum();
            if (idle >= limit) {
                throw new ProtocolViolationException(limit + " devices keep connections open for kanban already;"
                        + " aion.send-anything.device.max-connections there allows more");
            }
            if (peer == null) {
                peer = new ConnectedDevice(processId, reverse.socket().remote());
                devices.put(device, peer);
                LOG.info("device {} has connected from {}, and can be sent kanban", device, peer.remote);
            }
            peer.sockets.add(reverse.socket());
            peer.reverse.addFirst(reverse);
            total++;
            if (peer.reverse.size() > MAX_IDLE_PER_DEVICE) {
                oldest = peer.reverse.removeLast();
            }
            notifyAll();
        }
        if (oldest != null) {
            oldest.socket().close();
        }
    }

    private static DeviceRefusedException duplicateName(String device, ConnectedDevice peer, FrameSocket socket) {
        String reason = "another device called '" + device + "' is connected, from " + peer.remote
                + "; give one of them another deviceName. If there is only one, it has lost its old connection and is let in"
                + " when that is noticed";
        if (!peer.duplicateLogged) {
            peer.duplicateLogged = true;
            LOG.warn("the device at {} gets no kanban: {}", socket.remote(), reason);
        }
        return new DeviceRefusedException(reason);
    }

    private synchronized boolean remove(String device, ReverseConnection reverse) {
        ConnectedDevice peer = devices.get(device);
        return peer != null && peer.reverse.remove(reverse);
    }

    private synchronized void onClosed(String device, ReverseConnection reverse) {
        remove(device, reverse);
        total--;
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
    public void connected(String device, DeviceConnection connection) {
        // An older AION sends no process ID, and opens no reverse connections.
        if (connection.processId() == 0) {
            return;
        }
        List<ReverseConnection> others = List.of();
        synchronized (this) {
            ConnectedDevice peer = devices.get(device);
            if (peer != null && peer.processId != connection.processId()) {
                others = List.copyOf(peer.reverse);
                peer.reverse.clear();
                peer = null;
            }
            if (peer == null) {
                peer = new ConnectedDevice(
                        connection.processId(), connection.socket().remote());
                devices.put(device, peer);
            }
            peer.pruneAndCheckEmpty();
            peer.sockets.add(connection.socket());
        }
        others.forEach(other -> other.socket().close());
    }

    /** Returns the number of reverse connections, idle or in use. */
    public synchronized int size() {
        return total;
    }

    /** Returns whether the device has an idle connection. */
    public synchronized boolean hasIdle(String device) {
        ConnectedDevice peer = devices.get(device);
        return peer != null && !peer.reverse.isEmpty();
    }

    /**
     * Waits until the device has an idle connection, up to the timeout.
     *
     * @param aborted ends the wait early if it returns true. Call {@link #wake} to have it checked
     */
    public synchronized void await(String device, Duration timeout, BooleanSupplier aborted)
            throws InterruptedException {
        Monitors.await(this, timeout, () -> hasIdle(device) || aborted.getAsBoolean());
    }

    /** Wakes all threads in {@link #await}. */
    public synchronized void wake() {
        notifyAll();
    }

    /**
     * Takes an idle connection to the device that the greeting names, and performs the handshake.
     *
     * @param proven whether to discard unauthenticated connections. Set it if the device has joined (been paired with)
     *     this one
     * @param timeout the handshake timeout for each connection
     * @param onOpen receives the socket before the handshake, so that the caller can abort it
     * @return null if there is no connection
     * @throws IOException if the handshake fails on all connections
     */
    public @Nullable DeviceConnection take(
            Frame.Hello hello, boolean proven, Duration timeout, Consumer<FrameSocket> onOpen)
            throws IOException, InterruptedException {
        IOException failure = null;
        for (ReverseConnection reverse = pollIdle(hello.to()); reverse != null; reverse = pollIdle(hello.to())) {
            if (proven && !reverse.proven()) {
                reverse.socket().close();
                continue;
            }
            onOpen.accept(reverse.socket());
            try {
                reverse.socket().send(hello);
                // The argument true marks the connection as a reverse one.
                return DeviceConnection.fromAnswer(
                        reverse.socket(), reverse.answer().get(timeout.toMillis(), TimeUnit.MILLISECONDS), true);
            } catch (IOException e) {
                failure = e;
            } catch (ExecutionException | TimeoutException e) {
                failure = new IOException("no answer on the connection that it has opened", e);
            }
            reverse.socket().close();
        }
        if (failure != null) {
            throw failure;
        }
        return null;
    }

    /** Removes and returns the newest idle connection, which is the least likely to be dead. */
    private synchronized @Nullable ReverseConnection pollIdle(String device) {
        ConnectedDevice peer = devices.get(device);
        return peer == null ? null : peer.reverse.pollFirst();
    }

    /** Returns a message that says since when a device without an address has been disconnected. */
    public synchronized String describeAbsence(String device) {
        Instant last = disconnectedAt.get(device);
        return (last == null
                        ? device + " has not connected yet"
                        : device + " has not been connected since " + last.truncatedTo(ChronoUnit.SECONDS))
                + "; it has no addr in services.yml here, so it has to connect by itself";
    }
}
