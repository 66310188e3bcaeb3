package io.aion.send.trust;

import io.aion.fleet.workers.ConnectionFaults;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the open unencrypted connections. */
final class PlainSockets {

    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    void add(Socket socket) {
        sockets.removeIf(Socket::isClosed);
        sockets.add(socket);
    }

    /**
     * Closes all unencrypted connections. Call this when another device joins this one by exchanging keys, because any
     * of these connections may belong to that device or to an impostor. Devices that have not joined reconnect
     * automatically.
     */
    void closeAll() {
        sockets.removeIf(socket -> {
            ConnectionFaults.closeQuietly(socket);
            return true;
        });
    }
}
