package io.aion.send.protocol;

import io.aion.fleet.workers.ConnectionFaults;
import io.aion.kanban.KanbanLimits;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and receives frames on a socket. Any thread may send, but only one may receive. Both sides send heartbeats to
 * detect a lost peer.
 */
public final class FrameSocket implements AutoCloseable {

    /** The maximum size of a control frame, enough for the longest error message. */
    public static final int MAX_CONTROL_FRAME_BYTES = 64 * 1024;
    /**
     * The maximum frame size: the largest kanban, plus 512 KiB for its headers. AMQP allows 128 KiB of headers, but
     * this protocol encodes them less compactly.
     */
    public static final int MAX_FRAME_BYTES = KanbanLimits.GRPC.maxBytes() + 512 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(FrameSocket.class);
    /** The number of heartbeats that are sent per idle timeout. With three, one late heartbeat does no harm. */
    private static final int HEARTBEATS_PER_TIMEOUT = 3;
    /** The read buffer is small, because most connections are idle and file chunks bypass it. */
    private static final int READ_BUFFER_BYTES = 16 * 1024;
    /** How long to wait for the peer to read the final {@link Frame.Bye}. */
    private static final int LINGER_MILLIS = 1_000;

    private final Socket socket;
    private final Duration idleTimeout;
    private final DataInputStream in;
    private final OutputStream out;
    /** The lock is fair, so that the transfers of several queues take turns. */
    private final ReentrantLock writeLock = new ReentrantLock(true);

    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Takes ownership of a connected socket.
     *
     * @param idleTimeout idle time after which the connection counts as lost
     */
    public FrameSocket(Socket socket, Duration idleTimeout) throws IOException {
        this.socket = socket;
        this.idleTimeout = idleTimeout;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(Math.toIntExact(idleTimeout.toMillis()));
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), READ_BUFFER_BYTES));
        out = socket.getOutputStream();
    }

    /** Returns the peer's address and port, for log and error messages. */
    public String remoteAddress() {
        // Remove the host name from "host/address:port".
        return String.valueOf(socket.getRemoteSocketAddress()).replaceFirst("^.*/", "");
    }

    /** Sends a frame. Blocks while the peer is not reading. */
    public void send(Frame frame) throws IOException {
        byte[] bytes = FrameCodec.encode(frame);
        writeLock.lock();
        try {
            out.write(bytes);
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Sends a chunk of file data, whose header {@link ChunkFrame#seal} has written.
     *
     * @param throttle blocks until the rate limit allows more data, and returns how many of the remaining bytes to send
     */
    public void send(ChunkFrame chunk, IntUnaryOperator throttle) throws IOException {
        writeLock.lock();
        try {
            for (int offset = 0; offset < chunk.length(); ) {
                int sliceBytes = throttle.applyAsInt(chunk.length() - offset);
                out.write(chunk.array(), offset, sliceBytes);
                offset += sliceBytes;
            }
        } finally {
            writeLock.unlock();
        }
    }

    /** Waits for the next frame, and returns its length for {@link #receive(int)}. */
    public int awaitFrame(int maxLength) throws IOException {
        try {
            int length = in.readInt();
            if (length < 1 || length > maxLength) {
                throw new ProtocolViolationException(
                        "a frame of " + Integer.toUnsignedString(length) + " bytes exceeds the limit of " + maxLength);
            }
            return length;
        } catch (EOFException e) {
            throw new IOException("the other device closed the connection", e);
        } catch (SocketTimeoutException e) {
            throw new IOException("received nothing for " + idleTimeout.toSeconds() + " s", e);
        }
    }

    /** Reads the frame whose length {@link #awaitFrame} has returned. */
    public Frame receive(int length) throws IOException {
        byte[] bytes = new byte[length];
        readFully(bytes, 0, length);
        return FrameCodec.decode(bytes);
    }

    /** Returns whether the pending frame is a chunk, which {@link #receive(ChunkFrame, int)} reads. */
    public boolean isChunk() throws IOException {
        return peekKind() == ChunkFrame.KIND;
    }

    /** Returns whether the pending frame is a kanban. */
    public boolean isKanban() throws IOException {
        return peekKind() == FrameCodec.KANBAN;
    }

    private int peekKind() throws IOException {
        in.mark(1);
        int kind = in.read();
        in.reset();
        return kind;
    }

    /** Reads the pending chunk into a reusable buffer. */
    public void receive(ChunkFrame chunk, int length) throws IOException {
        if (length > chunk.maxLength()) {
            throw new ProtocolViolationException(
                    "a chunk of " + length + " bytes exceeds the limit of " + chunk.maxLength());
        }
        readFully(chunk.array(), Integer.BYTES, length);
        chunk.setReceivedLength(length);
    }

    private void readFully(byte[] buffer, int offset, int length) throws IOException {
        try {
            in.readFully(buffer, offset, length);
        } catch (EOFException e) {
            throw new IOException("the other device closed the connection", e);
        }
    }

    /** Waits for the next control frame and reads it. */
    public Frame receive() throws IOException {
        return receive(awaitFrame(MAX_CONTROL_FRAME_BYTES));
    }

    /** Starts a background thread that sends heartbeats until the socket is closed. */
    public void startHeartbeats() {
        Thread.ofVirtual().name("heartbeat").start(() -> {
            try {
                while (!closed.await(idleTimeout.toMillis() / HEARTBEATS_PER_TIMEOUT, TimeUnit.MILLISECONDS)) {
                    send(new Frame.Heartbeat());
                }
            } catch (IOException e) {
                LOG.debug("the connection is gone: {}", e.toString());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /**
     * Sends a {@link Frame.Bye} with the reason if possible, and closes the socket. Only the thread that receives
     * frames may call this.
     */
    public void close(String reason) {
        // Do not wait for the lock: its holder may be blocked by a peer that is not reading.
        if (!isClosed() && writeLock.tryLock()) {
            try {
                out.write(FrameCodec.encode(new Frame.Bye(reason)));
                socket.shutdownOutput();
                drainInput();
            } catch (IOException e) {
                LOG.debug("no goodbye: {}", e.toString());
            } finally {
                writeLock.unlock();
            }
        }
        close();
    }

    /**
     * Reads and discards input for a short time. Closing a socket with unread bytes resets the connection, and the
     * other side might never see the {@link Frame.Bye}.
     */
    private void drainInput() throws IOException {
        socket.setSoTimeout(LINGER_MILLIS);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LINGER_MILLIS);
        byte[] buffer = new byte[MAX_CONTROL_FRAME_BYTES];
        while (System.nanoTime() < deadline && in.read(buffer) >= 0) {
            LOG.trace("discarding the data after the last frame");
        }
    }

    /** Waits until this side closes the socket. */
    public void awaitClosed() throws InterruptedException {
        closed.await();
    }

    /** Waits until this side closes the socket, up to the timeout. */
    public void awaitClosed(Duration timeout) throws InterruptedException {
        closed.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Closes the connection, which makes pending reads and writes fail. */
    @Override
    public void close() {
        closed.countDown();
        ConnectionFaults.closeQuietly(socket);
    }

    /** Returns whether {@link #close()} was called. */
    public boolean isClosed() {
        return closed.getCount() == 0;
    }
}
