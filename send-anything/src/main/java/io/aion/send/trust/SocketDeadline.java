package io.aion.send.trust;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a socket after a fixed time, unless the deadline is cancelled first. A read timeout would not be enough,
 * because a peer can avoid that timeout by sending a byte now and then.
 */
public final class SocketDeadline implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SocketDeadline.class);

    private final Thread thread;
    private volatile boolean expired;

    public SocketDeadline(Closeable socket, Duration timeout) {
        thread = Thread.ofVirtual().name("deadline").start(() -> closeAfter(socket, timeout));
    }

    private void closeAfter(Closeable socket, Duration timeout) {
        try {
            Thread.sleep(timeout);
            expired = true;
            socket.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.debug("closing a connection: {}", e.toString());
        }
    }

    /** Returns whether the deadline has expired and closed the socket. */
    boolean isExpired() {
        return expired;
    }

    /** Cancels the deadline. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
