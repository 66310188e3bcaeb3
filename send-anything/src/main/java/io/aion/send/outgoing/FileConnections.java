package io.aion.send.outgoing;

import io.aion.send.protocol.DeviceConnection;
import io.aion.send.protocol.FrameSocket;
import java.io.IOException;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the two file connections to a device, which are opened on demand. Small transfers have their own connection, so
 * that they do not wait behind large ones.
 */
final class FileConnections implements AutoCloseable {

    /** The maximum total size of a small transfer, in bytes. */
    static final long SMALL_BYTES = 4 << 20;

    private final DeviceDialer dialer;
    private final DeviceConnection kanbanConnection;
    private final IntUnaryOperator throttle;
    private final LazyConnection small = new LazyConnection();
    private final LazyConnection large = new LazyConnection();
    private volatile boolean closed;

    /**
     * Creates an instance without connecting.
     *
     * @param kanbanConnection the connection for kanban
     * @param throttle the shared rate limit, see {@link FileConnection}
     */
    FileConnections(DeviceDialer dialer, DeviceConnection kanbanConnection, IntUnaryOperator throttle) {
        this.dialer = dialer;
        this.kanbanConnection = kanbanConnection;
        this.throttle = throttle;
    }

    /** Returns the connection for a transfer of this size. */
    FileConnection forSize(long bytes) throws IOException, InterruptedException {
        return (bytes <= SMALL_BYTES ? small : large).connection();
    }

    /** A connection that opens on first use. Each has its own lock, because opening may take seconds. */
    private final class LazyConnection {
        /** The socket, which may still be in its handshake. */
        private volatile @Nullable FrameSocket opening;

        private @Nullable FileConnection connection;

        synchronized FileConnection connection() throws IOException, InterruptedException {
            FileConnection open = connection;
            if (open == null) {
                if (closed) {
                    throw new IOException("the connection has ended");
                }
                open = new FileConnection(
                        dialer.connectForFiles(kanbanConnection, this::opened, () -> closed)
                                .socket(),
                        kanbanConnection.socket(),
                        throttle);
                connection = open;
            }
            return open;
        }

        private void opened(FrameSocket socket) {
            opening = socket;
            if (closed) {
                socket.close();
            }
        }

        void abortHandshake() {
            FrameSocket last = opening;
            if (last != null) {
                last.close();
            }
        }

        synchronized void close() {
            if (connection != null) {
                connection.close();
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        // A thread may hold a lock while it waits for the other device to connect, or for a handshake. End those waits
        // first.
        dialer.reverseConnections().wake();
        small.abortHandshake();
        large.abortHandshake();
        small.close();
        large.close();
    }
}
