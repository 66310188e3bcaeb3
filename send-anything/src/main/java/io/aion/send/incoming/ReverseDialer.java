package io.aion.send.incoming;

import io.aion.fleet.workers.ConnectionFaults;
import io.aion.messaging.connection.Backoff;
import io.aion.send.protocol.DeviceConnection;
import io.aion.send.protocol.DeviceSockets;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.send.protocol.ProtocolViolationException;
import io.aion.services.Device;
import io.aion.threads.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens reverse connections to one other device: this device connects, and the other one sends kanban (messages). This
 * works even if the other device cannot reach this one. The dialer keeps one idle connection open, and opens the next
 * as soon as the other device starts to use it.
 */
final class ReverseDialer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReverseDialer.class);
    /** The initial backoff is short, because a file transfer may be waiting for the next connection. */
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(10);
    /**
     * The retry interval for a peer that does not support reverse connections or violates the protocol, in case it has
     * been upgraded.
     */
    private static final Duration OLD_PEER_RETRY_INTERVAL = Duration.ofMinutes(5);
    /**
     * The maximum number of connections. The peer uses three at a time. The others are spares, because this device may
     * still count connections that the peer has already lost.
     */
    private static final int MAX_CONNECTIONS = 6;

    /** Handles a connection that the other device has started to use. */
    interface ConnectionHandler {
        /**
         * Receives kanban until the connection ends.
         *
         * @param device the local name of the other device
         * @param hello the other device's greeting
         */
        void handle(String device, FrameSocket socket, Frame.Hello hello) throws InterruptedException;
    }

    private final Device device;
    private final Frame.Hello ownGreeting;
    private final DeviceSockets sockets;
    private final DeviceReceiverSettings settings;
    private final ConnectionHandler handler;
    private final Semaphore freeSlots = new Semaphore(MAX_CONNECTIONS);
    private final Backoff backoff;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Runnable closeIdleConnection = () -> {};

    private String lastLoggedReason = "";

    /**
     * Starts dialing a device.
     *
     * @param device the other device, which must have an address
     * @param ownName this device's name
     * @param processId the random ID of this process
     */
    ReverseDialer(
            Device device,
            String ownName,
            long processId,
            DeviceSockets sockets,
            DeviceReceiverSettings settings,
            ConnectionHandler handler) {
        this.device = device;
        this.sockets = sockets;
        this.settings = settings;
        this.handler = handler;
        ownGreeting = new Frame.Hello(Frame.MIN_VERSION, ownName, device.name(), Frame.MAX_VERSION, processId);
        backoff = new Backoff(INITIAL_BACKOFF, settings.maxBackoff(), 2);
        Thread.ofVirtual().name("reverse-dial-" + device.name()).start(() -> Threads.runUntilInterrupted(this::run));
    }

    private void run() throws InterruptedException {
        Duration delay;
        do {
            freeSlots.acquire();
            delay = dial();
        } while (!closed.await(delay.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** Opens a connection and waits until the peer uses it. Returns the delay before the next connection. */
    private Duration dial() {
        boolean isInUse = false;
        try {
            DeviceConnection.DialTarget target = new DeviceConnection.DialTarget(
                    device.addr(), device.aionPort(), settings.greetingTimeout(), settings.idleTimeout());
            DeviceConnection connection = DeviceConnection.open(sockets, target, ownGreeting, this::onSocketOpened);
            if (connection.version() < Frame.REVERSE_SINCE_VERSION) {
                connection
                        .socket()
                        .close(
                                "the sending device's AION version is too old to send kanban over a connection that the receiving device opened. Update AION on the sending device");
                return OLD_PEER_RETRY_INTERVAL;
            }
            lastLoggedReason = "";
            Frame.Hello peerGreeting = awaitPeerGreeting(connection.socket());
            isInUse = true;
            // The connection is in use now, so the dialer must no longer close it.
            closeIdleConnection = () -> {};
            backoff.reset();
            Thread.ofVirtual().name("device-connection").start(() -> handle(connection.socket(), peerGreeting));
        } catch (ProtocolViolationException e) {
            logFailure(ConnectionFaults.describe(e));
            return OLD_PEER_RETRY_INTERVAL;
        } catch (IOException | RuntimeException e) {
            logFailure(ConnectionFaults.describe(e));
        } finally {
            if (!isInUse) {
                closeIdleConnection.run();
                freeSlots.release();
            }
        }
        return backoff.next();
    }

    private void onSocketOpened(FrameSocket socket) {
        closeIdleConnection = socket::close;
        if (closed.getCount() == 0) {
            socket.close();
        }
    }

    private Frame.Hello awaitPeerGreeting(FrameSocket socket) throws IOException {
        while (true) {
            switch (socket.receive()) {
                case Frame.Hello greeting -> {
                    return greeting;
                }
                // A heartbeat shows that the connection is stable.
                case Frame.Heartbeat() -> backoff.reset();
                case Frame.Bye bye -> throw new IOException(bye.reason());
                default ->
                    throw new IOException("the device sent an unexpected frame instead of a greeting (handshake)");
            }
        }
    }

    private void handle(FrameSocket socket, Frame.Hello greeting) {
        try (socket) {
            handler.handle(device.name(), socket, greeting);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            freeSlots.release();
        }
    }

    /**
     * Logs a failure unless it repeats the previous one. The level is only INFO, because the other device may connect
     * directly, or have nothing to send.
     */
    private void logFailure(String reason) {
        if (closed.getCount() > 0 && !reason.equals(lastLoggedReason)) {
            LOG.info(
                    "could not keep a connection open to device {} for receiving its kanban: {}",
                    device.name(),
                    reason);
        }
        lastLoggedReason = reason;
    }

    /** Closes the idle connection. Connections in use stay open. */
    @Override
    public void close() {
        closed.countDown();
        closeIdleConnection.run();
    }
}
