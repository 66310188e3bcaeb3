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
    static final long MAX_SMALL_TRANSFER_BYTES = 4 << 20;

    private final DeviceDialer dialer;
    private final DeviceConnection kanbanConnection;
    private final IntUnaryOperator throttle;
    private final LazyConnection smallTransferConnection = new LazyConnection();
    private final LazyConnection largeTransferConnection = new LazyConnection();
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
        return (bytes <= MAX_SMALL_TRANSFER_BYTES ? smallTransferConnection : largeTransferConnection).getOrOpen();
    }

    /** A connection that opens on first use. Each has its own lock, because opening may take seconds. */
    private final class LazyConnection {
        /** The socket, which may still be in its handshake. */
        private volatile @Nullable FrameSocket currentSocket;

        private @Nullable FileConnection connection;

        synchronized FileConnection getOrOpen() throws IOException, InterruptedException {
            FileConnection result = connection;
            if (result == null) {
                if (closed) {
                    throw new IOException("the connection has ended");
                }
                result = new FileConnection(
                        dialer.connectForFiles(kanbanConnection, this::onSocketOpened, () -> closed)
                                .socket(),
                        kanbanConnection.socket(),
                        throttle);
                connection = result;
            }
            return result;
        }

        private void onSocketOpened(FrameSocket socket) {
            currentSocket = socket;
            if (closed) {
                socket.close();
            }
        }

        void abortHandshake() {
            FrameSocket socket = currentSocket;
            if (socket != null) {
                socket.close();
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
        dialer.reverseConnections().wakeWaiters();
        smallTransferConnection.abortHandshake();
        largeTransferConnection.abortHandshake();
        smallTransferConnection.close();
        largeTransferConnection.close();
    }
}
