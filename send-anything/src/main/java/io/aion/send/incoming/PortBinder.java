package io.aion.send.incoming;

import io.aion.messaging.connection.Backoff;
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

/** Binds a port for other devices. While that fails, it retries with growing pauses and logs each reason once. */
final class PortBinder {

    private static final Logger LOG = LoggerFactory.getLogger(PortBinder.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

    /**
     * Where it is.
     *
     * @param senders who connects, for the log
     * @param port to listen on; 0 takes a free one
     * @param property that sets the port
     */
    record Endpoint(String senders, String address, int port, String property) {}

    /** The server that listens on the port. */
    interface PortServer {

        /** Listens, and calls {@link #opened} once others can connect. May return at once, or when nobody listens any more. */
        void listen(InetSocketAddress address) throws IOException;
    }

    private final Endpoint endpoint;
    private final Backoff pauses;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile String fault = "not started yet";

    /** @param longestPause between two tries */
    PortBinder(Endpoint endpoint, Duration longestPause) {
        this.endpoint = endpoint;
        pauses = new Backoff(FIRST_PAUSE, longestPause, 2);
    }

    /** Why no kanban come this way, for a person; empty while they can. */
    String fault() {
        return fault;
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    /**
     * Opens it in the background.
     *
     * @param refusals why nobody may listen on an address, for a person; empty if somebody may
     */
    void open(Function<InetAddress, String> refusals, PortServer portServer) {
        Thread.ofVirtual().name("port-" + endpoint.port()).start(() -> {
            try {
                while (!isClosed() && !tried(refusals, portServer)) {
                    closed.await(pauses.next().toMillis(), TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** @return whether somebody has listened */
    private boolean tried(Function<InetAddress, String> refusals, PortServer portServer) {
        try {
            InetAddress address = InetAddress.getByName(endpoint.address());
            String refusal = refusals.apply(address);
            if (refusal.isEmpty()) {
                portServer.listen(new InetSocketAddress(address, endpoint.port()));
                return true;
            }
            report(Level.INFO, refusal);
        } catch (IOException e) {
            report(
                    Level.WARN,
                    "can't listen on " + endpoint.address() + ":" + endpoint.port() + " (" + e.getMessage()
                            + "); free it, or set " + endpoint.property());
        }
        return false;
    }

    private void report(Level level, String reason) {
        if (!isClosed() && !reason.equals(fault)) {
            LOG.atLevel(level).log("no kanban of {} are taken: {}", endpoint.senders(), reason);
        }
        fault = reason;
    }

    /** Others can connect. @param port where they can */
    void opened(int port) {
        fault = "";
        pauses.reset();
        LOG.info("{} send kanban to {}:{}", endpoint.senders(), endpoint.address(), port);
    }

    /** Tries no more. */
    void close() {
        closed.countDown();
    }
}
