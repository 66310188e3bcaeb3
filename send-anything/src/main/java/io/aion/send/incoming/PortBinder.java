package io.aion.send.incoming;

import io.aion.messaging.connection.Backoff;
import io.aion.threads.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Binds a port for other devices. While that fails, it retries with backoff, and logs the reason whenever it changes.
 */
final class PortBinder {

    private static final Logger LOG = LoggerFactory.getLogger(PortBinder.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);

    /**
     * The address to bind.
     *
     * @param clientDescription describes the clients, for log messages
     * @param port port to listen on; 0 chooses a free one
     * @param portProperty the property that sets the port
     */
    record Endpoint(String clientDescription, String address, int port, String portProperty) {}

    /** The server that listens on the port. */
    interface PortServer {

        /** Binds the address and then calls {@link #markOpened}. May return immediately, or block while it listens. */
        void listen(InetSocketAddress address) throws IOException;
    }

    private final Endpoint endpoint;
    private final Backoff backoff;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile String error = "not started yet";

    PortBinder(Endpoint endpoint, Duration maxBackoff) {
        this.endpoint = endpoint;
        backoff = new Backoff(INITIAL_BACKOFF, maxBackoff, 2);
    }

    /** Returns why the port is not open, or an empty string if it is. */
    String error() {
        return error;
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    /**
     * Opens the port in the background.
     *
     * @param addressPolicy returns the reason why listening on an address is forbidden, or an empty string if it is allowed
     */
    void open(Function<InetAddress, String> addressPolicy, PortServer portServer) {
        Thread.ofVirtual()
                .name("port-" + endpoint.port())
                .start(() -> Threads.runUntilInterrupted(() -> {
                    while (!isClosed() && !tryBind(addressPolicy, portServer)) {
                        closed.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS);
                    }
                }));
    }

    /** Makes one attempt, and returns whether it succeeded. */
    private boolean tryBind(Function<InetAddress, String> addressPolicy, PortServer portServer) {
        try {
            InetAddress address = InetAddress.getByName(endpoint.address());
            String refusal = addressPolicy.apply(address);
            if (refusal.isEmpty()) {
                portServer.listen(new InetSocketAddress(address, endpoint.port()));
                return true;
            }
            reportError(Level.INFO, refusal);
        } catch (IOException e) {
            reportError(
                    Level.WARN,
                    "can't listen on " + endpoint.address() + ":" + endpoint.port() + " (" + e.getMessage()
                            + "); free the port, or set " + endpoint.portProperty());
        }
        return false;
    }

    private void reportError(Level level, String reason) {
        if (!isClosed() && !reason.equals(error)) {
            LOG.atLevel(level).log("cannot accept kanban from {}: {}", endpoint.clientDescription(), reason);
        }
        error = reason;
    }

    /** Records that the server is listening on the given port. */
    void markOpened(int port) {
        error = "";
        backoff.reset();
        LOG.info("listening for kanban from {} on {}:{}", endpoint.clientDescription(), endpoint.address(), port);
    }

    /** Stops retrying. */
    void close() {
        closed.countDown();
    }
}
