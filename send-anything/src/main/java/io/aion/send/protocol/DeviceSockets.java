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
     * @param device its name in {@code devices}
     * @param host name or address
     * @param within longest wait for it to answer
     * @return a connection that is ready for frames
     * @throws DeviceRefused if nothing may be sent there
     */
    Socket connect(String device, String host, int port, Duration within) throws IOException;

    /** Whether a device proves who it is. Kanban for it then go nowhere else. */
    boolean hasJoined(String device);

    /** Why this device must not listen on an address, for a person; empty if it may. */
    String refusalToListen(InetAddress address);

    /**
     * Takes a connection that another device has opened. Waits until that device has said who it is, where it has to.
     *
     * @param within longest wait for that
     * @return empty if the connection was no way for kanban, and is done with
     */
    Optional<AcceptedSocket> accept(Socket socket, Duration within) throws IOException;

    /**
     * A connection from another device.
     *
     * @param socket ready for frames
     * @param device name by which this device knows the other one; empty where that one proves nothing, and only says its name
     * @param refusal why no kanban are taken from it, for a person there; empty if they are
     */
    record AcceptedSocket(Socket socket, String device, String refusal) {}
}
