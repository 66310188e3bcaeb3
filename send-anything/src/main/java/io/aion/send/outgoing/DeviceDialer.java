package io.aion.send.outgoing;

import io.aion.send.plan.Peer;
import io.aion.send.protocol.DeviceConnection;
import io.aion.send.protocol.DeviceSockets;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.send.protocol.ReverseConnections;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Opens connections to one other device. It tries the address in services.yml first. If that fails or there is no
 * address, it uses a reverse connection, which is one that the other device has opened.
 *
 * @param ownName this device's name
 */
record DeviceDialer(
        Peer peer,
        String ownName,
        DeviceSockets sockets,
        ReverseConnections reverseConnections,
        DeviceSenderSettings settings) {

    /**
     * The maximum timeout for a direct connection if a reverse connection is available as a fallback. It is long enough
     * for two round trips over a satellite link.
     */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Opens the connection for kanban.
     *
     * @param onOpen receives the socket before the handshake, so that the caller can abort it
     * @param isAborted tells whether to stop waiting for a reverse connection. It is checked after each call of
     *     {@link ReverseConnections#wakeWaiters}
     */
    DeviceConnection connect(Consumer<FrameSocket> onOpen, BooleanSupplier isAborted)
            throws IOException, InterruptedException {
        if (!peer.hasAddress()) {
            return awaitReverseConnection(onOpen, isAborted);
        }
        try {
            DeviceConnection connection = DeviceConnection.open(
                    sockets,
                    new DeviceConnection.DialTarget(peer.host(), peer.port(), connectTimeout(), settings.idleTimeout()),
                    greeting(),
                    onOpen);
            reverseConnections.registerOutgoing(peer.name(), connection);
            return connection;
        } catch (IOException e) {
            DeviceConnection reverseConnection = reverseConnections.take(
                    greeting(), sockets.hasJoined(peer.name()), settings.connectTimeout(), onOpen);
            if (reverseConnection == null) {
                throw e;
            }
            return reverseConnection;
        }
    }

    /** Opens a connection for files. It is a reverse connection if the connection for kanban is one. */
    DeviceConnection connectForFiles(
            DeviceConnection kanbanConnection, Consumer<FrameSocket> onOpen, BooleanSupplier isAborted)
            throws IOException, InterruptedException {
        return kanbanConnection.isReverse() ? awaitReverseConnection(onOpen, isAborted) : connect(onOpen, isAborted);
    }

    private Duration connectTimeout() {
        Duration configured = settings.connectTimeout();
        return reverseConnections.hasIdle(peer.name()) && configured.compareTo(SHORT_TIMEOUT) > 0
                ? SHORT_TIMEOUT
                : configured;
    }

    private DeviceConnection awaitReverseConnection(Consumer<FrameSocket> onOpen, BooleanSupplier isAborted)
            throws IOException, InterruptedException {
        reverseConnections.awaitIdle(peer.name(), settings.connectTimeout(), isAborted);
        DeviceConnection connection =
                reverseConnections.take(greeting(), sockets.hasJoined(peer.name()), settings.connectTimeout(), onOpen);
        if (connection == null) {
            throw new IOException(
                    peer.hasAddress()
                            ? "waiting for the other device to open a new connection to this device"
                            : reverseConnections.describeAbsence(peer.name()));
        }
        return connection;
    }

    private Frame.Hello greeting() {
        return new Frame.Hello(Frame.MIN_VERSION, ownName, peer.name(), Frame.MAX_VERSION);
    }
}
