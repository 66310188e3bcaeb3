package io.aion.send.trust;

import java.io.IOException;
import java.net.Socket;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the sockets whose handshake is not finished. When there are too many, the oldest is closed, because a real
 * device finishes its handshake quickly.
 */
final class PendingHandshakes {

    private static final Logger LOG = LoggerFactory.getLogger(PendingHandshakes.class);

    private final int maxPending;
    private final Set<Socket> pendingSockets = new LinkedHashSet<>();

    PendingHandshakes(int maxPending) {
        this.maxPending = maxPending;
    }

    void add(Socket socket) throws IOException {
        Socket oldest = null;
        synchronized (this) {
            pendingSockets.add(socket);
            if (pendingSockets.size() > maxPending) {
                oldest = pendingSockets.iterator().next();
                pendingSockets.remove(oldest);
            }
        }
        if (oldest != null) {
            LOG.debug(
                    "{} did not identify itself, so AION closed its connection to accept other connections",
                    oldest.getRemoteSocketAddress());
            oldest.close();
        }
    }

    synchronized void remove(Socket socket) {
        pendingSockets.remove(socket);
    }
}
