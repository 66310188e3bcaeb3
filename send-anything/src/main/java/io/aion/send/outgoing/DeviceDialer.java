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

    /** The connection timeout while a reverse connection is available. It still allows two satellite round trips. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Opens the connection for kanban.
     *
     * @param onOpen receives the socket before the handshake, so that the caller can abort it
     * @param aborted tells whether to stop waiting for a reverse connection. It is checked after each call of
     *     {@link ReverseConnections#wake}
     */
    DeviceConnection connect(Consumer<FrameSocket> onOpen, BooleanSupplier aborted)
            throws IOException, InterruptedException {
        if (!peer.hasAddress()) {
            return reverse(onOpen, aborted);
        }
        try {
            DeviceConnection connection = DeviceConnection.open(
                    sockets,
                    new DeviceConnection.DialTarget(peer.host(), peer.port(), connectTimeout(), settings.silence()),
                    hello(),
                    onOpen);
            reverseConnections.connected(peer.name(), connection);
            return connection;
        } catch (IOException e) {
            DeviceConnection reverse =
                    reverseConnections.take(hello(), sockets.hasJoined(peer.name()), settings.connectWithin(), onOpen);
            if (reverse == null) {
                throw e;
            }
            return reverse;
        }
    }

    /** Opens a connection for files. It is a reverse connection if the connection for kanban is one. */
    DeviceConnection connectForFiles(DeviceConnection first, Consumer<FrameSocket> onOpen, BooleanSupplier aborted)
            throws IOException, InterruptedException {
        return first.reverse() ? reverse(onOpen, aborted) : connect(onOpen, aborted);
    }

    private Duration connectTimeout() {
        Duration configured = settings.connectWithin();
        return reverseConnections.hasIdle(peer.name()) && configured.compareTo(SHORT_TIMEOUT) > 0
                ? SHORT_TIMEOUT
                : configured;
    }

    private DeviceConnection reverse(Consumer<FrameSocket> onOpen, BooleanSupplier aborted)
            throws IOException, InterruptedException {
        reverseConnections.await(peer.name(), settings.connectWithin(), aborted);
        DeviceConnection connection =
                reverseConnections.take(hello(), sockets.hasJoined(peer.name()), settings.connectWithin(), onOpen);
        if (connection == null) {
            throw new IOException(
                    peer.hasAddress()
                            ? "it has not opened the next connection yet"
                            : reverseConnections.describeAbsence(peer.name()));
        }
        return connection;
    }

    private Frame.Hello hello() {
        return new Frame.Hello(Frame.MIN_VERSION, ownName, peer.name(), Frame.VERSION);
    }
}
