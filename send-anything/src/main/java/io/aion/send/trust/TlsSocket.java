package io.aion.send.trust;

import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * A blocking TLS socket on top of an {@code SSLEngine}, because Netty offers BoringSSL only as an engine.
 *
 * <p>Unlike an {@code SSLSocket}, this socket closes immediately, even while a write is blocked. It sends no TLS
 * close_notify alert then. Truncated data is still detected, because each frame has a length and each kanban is
 * acknowledged.
 */
final class TlsSocket extends SocketWrapper {

    /** A buffer size that fits any TLS record, encrypted or decrypted. */
    private static final int MAX_RECORD_BYTES = 18 * 1024;
    /** The number of records per network read or write. */
    private static final int RECORDS_PER_IO = 4;

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private final SSLEngine engine;
    private final InputStream rawIn;
    private final OutputStream rawOut;
    private final Consumer<TlsSocket> onClose;
    private final ReentrantLock readLock = new ReentrantLock();
    private final ReentrantLock writeLock = new ReentrantLock();
    private final ByteBuffer encryptedIn =
            ByteBuffer.allocate(RECORDS_PER_IO * MAX_RECORD_BYTES).flip();
    private final ByteBuffer decryptedIn = ByteBuffer.allocate(MAX_RECORD_BYTES).flip();
    private final ByteBuffer encryptedOut = ByteBuffer.allocate(RECORDS_PER_IO * MAX_RECORD_BYTES);
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean outputClosed;

    /**
     * Wraps a socket. Nothing is sent before {@link #handshake}.
     *
     * @param onClose is called once, when this side closes the socket
     */
    TlsSocket(Socket delegate, InputStream rawIn, OutputStream rawOut, SSLEngine engine, Consumer<TlsSocket> onClose) {
        super(delegate, rawIn);
        this.engine = engine;
        this.rawIn = rawIn;
        this.onClose = onClose;
        this.rawOut = rawOut;
    }

    /** Performs the TLS handshake, in which the peer proves its key. */
    void handshake() throws IOException {
        engine.beginHandshake();
        while (true) {
            HandshakeStatus handshakeStatus = engine.getHandshakeStatus();
            if (handshakeStatus == HandshakeStatus.NOT_HANDSHAKING || handshakeStatus == HandshakeStatus.FINISHED) {
                return;
            }
            if (handshakeStatus == HandshakeStatus.NEED_WRAP || handshakeStatus == HandshakeStatus.NEED_TASK) {
                advanceHandshake(handshakeStatus);
                continue;
            }
            // Unwrap even without new input: the engine may still hold bytes that it read before it ran a delegated
            // task.
            Status status = engine.unwrap(encryptedIn, decryptedIn.clear()).getStatus();
            decryptedIn.flip();
            boolean needsInput = status == Status.BUFFER_UNDERFLOW && engine.getHandshakeStatus() == handshakeStatus;
            if (status == Status.CLOSED || needsInput && !readFromNetwork()) {
                throw new SSLException("the other device closed the connection");
            }
        }
    }

    /** Returns the peer's public key, in the format of {@link DeviceKey#encodedPublicKey()}. */
    String peerKey() throws IOException {
        return AnyKeyTrustManager.peerKey(engine.getSession());
    }

    /** Returns the negotiated ALPN protocol. */
    String protocol() {
        return engine.getApplicationProtocol();
    }

    /**
     * Decrypts one record, and blocks for it if necessary.
     *
     * @return false at the end of the stream
     */
    private boolean decrypt(ByteBuffer target) throws IOException {
        while (true) {
            Status status = engine.unwrap(encryptedIn, target).getStatus();
            if (status == Status.OK) {
                return true;
            }
            if (status == Status.BUFFER_OVERFLOW) {
                throw new SSLException("a TLS record exceeds the maximum size");
            }
            if (status == Status.CLOSED || !readFromNetwork()) {
                return false;
            }
        }
    }

    /** Reads more encrypted bytes from the network. Returns false at the end of the stream. */
    private boolean readFromNetwork() throws IOException {
        encryptedIn.compact();
        try {
            int bytesRead = rawIn.read(encryptedIn.array(), encryptedIn.position(), encryptedIn.remaining());
            encryptedIn.position(encryptedIn.position() + Math.max(0, bytesRead));
            return bytesRead > 0;
        } finally {
            encryptedIn.flip();
        }
    }

    private int read(byte[] buffer, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        readLock.lock();
        try {
            while (!decryptedIn.hasRemaining()) {
                if (outputClosed) {
                    // After shutdownOutput, the caller only drains the socket, so nothing is decrypted.
                    return rawIn.read(buffer, offset, length);
                }
                // If a whole record fits into the caller's array, decrypt straight into it to avoid copying.
                boolean bypassesBuffer = length >= MAX_RECORD_BYTES;
                ByteBuffer target = bypassesBuffer ? ByteBuffer.wrap(buffer, offset, length) : decryptedIn.clear();
                boolean hasRecord = false;
                try {
                    hasRecord = decrypt(target);
                } finally {
                    if (!bypassesBuffer) {
                        decryptedIn.flip();
                    }
                }
                if (bypassesBuffer && target.position() > offset) {
                    return target.position() - offset;
                }
                if (!hasRecord) {
                    if (closed.get()) {
                        throw new SocketException("the connection is closed");
                    }
                    return -1;
                }
                HandshakeStatus handshakeStatus = engine.getHandshakeStatus();
                // Handle a TLS key update. If another thread is writing, leave the response to that thread.
                if (handshakeStatus == HandshakeStatus.NEED_TASK
                        || handshakeStatus == HandshakeStatus.NEED_WRAP && writeLock.tryLock()) {
                    try {
                        advanceHandshake(handshakeStatus);
                    } finally {
                        if (handshakeStatus == HandshakeStatus.NEED_WRAP) {
                            writeLock.unlock();
                        }
                    }
                }
            }
            int bytesRead = Math.min(length, decryptedIn.remaining());
            decryptedIn.get(buffer, offset, bytesRead);
            return bytesRead;
        } finally {
            readLock.unlock();
        }
    }

    /** Sends the engine's pending handshake data, or runs its delegated tasks. */
    private void advanceHandshake(HandshakeStatus handshakeStatus) throws IOException {
        if (handshakeStatus == HandshakeStatus.NEED_WRAP) {
            encrypt(EMPTY);
            flush();
            return;
        }
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    private void write(byte[] bytes, int offset, int length) throws IOException {
        writeLock.lock();
        try {
            ByteBuffer source = ByteBuffer.wrap(bytes, offset, length);
            while (source.hasRemaining()) {
                if (encrypt(source) == Status.CLOSED) {
                    throw new SocketException("the connection is closed");
                }
            }
            flush();
        } finally {
            writeLock.unlock();
        }
    }

    private Status encrypt(ByteBuffer source) throws IOException {
        SSLEngineResult result = engine.wrap(source, encryptedOut);
        if (result.getStatus() == Status.BUFFER_OVERFLOW) {
            if (encryptedOut.position() == 0) {
                throw new SSLException("a TLS record exceeds the maximum size");
            }
            flush();
        }
        return result.getStatus();
    }

    private void flush() throws IOException {
        int length = encryptedOut.position();
        encryptedOut.clear();
        rawOut.write(encryptedOut.array(), 0, length);
    }

    @Override
    public void shutdownOutput() throws IOException {
        if (writeLock.tryLock()) {
            try {
                engine.closeOutbound();
                encrypt(EMPTY);
                flush();
            } finally {
                writeLock.unlock();
            }
        }
        outputClosed = true;
        super.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        if (closed.compareAndSet(false, true)) {
            try {
                super.close();
            } finally {
                ReferenceCountUtil.release(engine);
                onClose.accept(this);
            }
        }
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] singleByte = new byte[1];
                return TlsSocket.this.read(singleByte, 0, 1) < 0 ? -1 : singleByte[0] & 0xFF;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return TlsSocket.this.read(buffer, offset, length);
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                TlsSocket.this.write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                TlsSocket.this.write(bytes, offset, length);
            }
        };
    }
}
