package io.aion.avis.logs.forward;

import io.aion.avis.logs.store.LogSourceRunner;
import io.aion.avis.logs.store.LogWriter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Clock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ServerSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for log senders that use Fluentd's forward protocol. If the port is in use, the server keeps retrying, and
 * the rest of the service runs normally.
 */
public final class ForwardServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ForwardServer.class);

    private final ForwardSettings settings;
    private final LogWriter writer;
    private final Clock clock;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    /** The argument {@code true} makes the runner log a warning when listening fails. */
    private final LogSourceRunner runner = new LogSourceRunner(
            "AION cannot receive logs from senders such as Fluent Bit",
            true,
            Thread.ofVirtual().name("forward"),
            this::listen);

    private volatile @Nullable ServerSocket serverSocket;

    public ForwardServer(ForwardSettings settings, LogWriter writer, Clock clock) {
        this.settings = settings;
        this.writer = writer;
        this.clock = clock;
    }

    /** Starts listening in the background. */
    public void start() {
        runner.start();
    }

    /** Returns the bound port, or 0 if the server is not listening. */
    public int port() {
        ServerSocket socket = serverSocket;
        return socket == null ? 0 : socket.getLocalPort();
    }

    /** Returns the reason why the port is not open, or an empty string. */
    public String problem() {
        return runner.problem();
    }

    private void listen() throws IOException {
        try (ServerSocket socket = settings.tlsSocketFactory()
                .orElseGet(ServerSocketFactory::getDefault)
                .createServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getByName(settings.address()), settings.port()));
            serverSocket = socket;
            runner.markHealthy();
            LOG.info("listening for logs on {}:{}", settings.address(), port());
            acceptConnections(socket);
        } catch (IOException e) {
            throw new IOException(
                    "can't listen for logs on " + settings.address() + ":" + settings.port() + " (" + e.getMessage()
                            + "); free the port, or set aion.avis-backend.forward.port",
                    e);
        } finally {
            serverSocket = null;
        }
    }

    private void acceptConnections(ServerSocket socket) throws IOException {
        while (!runner.isClosed()) {
            Socket connection = socket.accept();
            if (connections.size() >= settings.maxConnections()) {
                LOG.warn(
                        "rejected the log sender {}: there are already {} senders, which is the limit of"
                                + " aion.avis-backend.forward.max-connections",
                        connection.getRemoteSocketAddress(),
                        settings.maxConnections());
                connection.close();
                continue;
            }
            connections.add(connection);
            Thread.ofVirtual().name("forward-sender").start(() -> {
                try {
                    new ForwardSession(connection, settings, writer, clock).run();
                } finally {
                    connections.remove(connection);
                }
            });
        }
    }

    @Override
    public void close() {
        runner.close();
        close(serverSocket);
        connections.forEach(ForwardServer::close);
    }

    private static void close(@Nullable AutoCloseable resource) {
        try {
            if (resource != null) {
                resource.close();
            }
        } catch (Exception e) {
            LOG.debug("closing", e);
        }
    }
}
