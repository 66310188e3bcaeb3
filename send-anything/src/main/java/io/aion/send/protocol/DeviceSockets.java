package io.aion.send.protocol;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;

/** Opens sockets to other devices, and accepts the sockets that they open. */
public interface DeviceSockets {

    /**
     * Connects to another device.
     *
     * @param device its name under {@code devices}
     * @param host host name or address
     * @param timeout the timeout for connecting
     * @return a socket that is ready for frames
     * @throws DeviceRefusedException if sending to the device is not allowed
     */
    Socket connect(String device, String host, int port, Duration timeout) throws IOException;

    /**
     * Returns whether a device has joined this one, that is, whether the two have exchanged keys. Kanban to and from a
     * joined device may use only authenticated connections.
     */
    boolean hasJoined(String device);

    /** Returns why this device must not listen on an address, or an empty string if it may. */
    String refusalToListen(InetAddress address);

    /**
     * Accepts a connection from another device, and authenticates the device if required.
     *
     * @param timeout the handshake timeout
     * @return empty if the connection carries no kanban and has already been handled, such as a request to join
     */
    Optional<AcceptedSocket> accept(Socket socket, Duration timeout) throws IOException;

    /**
     * A connection from another device.
     *
     * @param socket a socket that is ready for frames
     * @param device the authenticated name of the device; empty if it is not authenticated
     * @param refusalReason the message with which to refuse the device; empty to accept it
     */
    record AcceptedSocket(Socket socket, String device, String refusalReason) {}
}
