package io.aion.send.outgoing;

import io.aion.send.files.UnsendableException;
import io.aion.send.protocol.ChunkFrame;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.send.protocol.ProtocolViolationException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that sends only files to another device, so that kanban (messages) never wait behind them. Several
 * transfers share it, and take turns to send one chunk each. If this connection fails, the separate connection for
 * kanban is closed too. The transfers resume after both have reconnected.
 */
final class FileConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FileConnection.class);

    /** Thrown when this connection has closed. The other connections to the device must then be closed too. */
    static final class ConnectionEndedException extends IOException {
        private ConnectionEndedException(@Nullable IOException cause) {
            super("the file transfer connection has ended", cause);
        }
    }

    /** One transfer on this connection. */
    static final class Upload {
        final long transferId;
        /** Completes with the number of the first chunk that the other device lacks. */
        final CompletableFuture<Long> firstMissingChunk = new CompletableFuture<>();
        /** Completes with {@link Frame.Stored}, {@link Frame.Refused} or {@link Frame.RetryLater}. */
        final CompletableFuture<Frame> result = new CompletableFuture<>();

        private Upload(long transferId) {
            this.transferId = transferId;
        }
    }

    private final FrameSocket socket;
    private final FrameSocket kanbanSocket;
    private final IntUnaryOperator throttle;
    private final Map<Long, Upload> uploads = new ConcurrentHashMap<>();
    private final Semaphore freeSlots = new Semaphore(Frame.Offer.MAX_CONCURRENT);
    private final AtomicLong lastTransferId = new AtomicLong();
    private volatile boolean closed;

    /**
     * Starts reading answers from the socket.
     *
     * @param kanbanSocket the connection for kanban
     * @param throttle blocks until the rate limit allows more data, and returns the allowed number of bytes
     */
    FileConnection(FrameSocket socket, FrameSocket kanbanSocket, IntUnaryOperator throttle) {
        this.socket = socket;
        this.kanbanSocket = kanbanSocket;
        this.throttle = throttle;
        Thread.ofVirtual().name("files").start(this::readAnswers);
    }

    /** Starts a transfer. Blocks while the maximum number of transfers is in progress. */
    Upload begin() throws ConnectionEndedException, InterruptedException {
        freeSlots.acquire();
        Upload upload = new Upload(lastTransferId.incrementAndGet());
        uploads.put(upload.transferId, upload);
        if (closed) {
            close();
            throw new ConnectionEndedException(null);
        }
        return upload;
    }

    void send(Frame frame) throws ConnectionEndedException {
        try {
            socket.send(frame);
        } catch (IOException e) {
            throw new ConnectionEndedException(e);
        }
    }

    void send(ChunkFrame chunk) throws ConnectionEndedException {
        try {
            socket.send(chunk, throttle);
        } catch (IOException e) {
            throw new ConnectionEndedException(e);
        }
    }

    /** Tells the other device to discard a transfer. No answer follows. */
    void withdraw(Upload upload, String reason) throws ConnectionEndedException {
        send(new Frame.Withdrawn(upload.transferId, reason));
        if (uploads.remove(upload.transferId) != null) {
            freeSlots.release();
        }
    }

    /**
     * Cancels a transfer at an operator's request. The local sender stops immediately, and the other device is notified
     * in the background.
     *
     * @return false if the other device has already stored all files
     */
    boolean cancel(Upload upload, String reason) {
        if (upload.result.completeExceptionally(new UnsendableException(reason))) {
            Thread.ofVirtual().name("cancel").start(() -> {
                try {
                    withdraw(upload, reason);
                } catch (ConnectionEndedException e) {
                    LOG.debug("could not notify the other device of a cancelled transfer: {}", e.toString());
                }
            });
            return true;
        }
        return upload.result.isCompletedExceptionally() || !(upload.result.join() instanceof Frame.Stored);
    }

    private void readAnswers() {
        try {
            while (true) {
                Frame frame = socket.receive();
                switch (frame) {
                    case Frame.Resume answer -> {
                        Upload upload = uploads.get(answer.transferId());
                        if (upload != null) {
                            upload.firstMissingChunk.complete(answer.firstMissingChunk());
                        }
                    }
                    case Frame.Stored answer -> complete(answer.transferId(), answer);
                    case Frame.Refused answer -> complete(answer.sequence(), answer);
                    case Frame.RetryLater answer -> complete(answer.transferId(), answer);
                    case Frame.Heartbeat() -> {}
                    case Frame.Bye bye -> throw new IOException(bye.reason());
                    default ->
                        throw new ProtocolViolationException(
                                "the device sent an unexpected frame instead of a response");
                }
            }
        } catch (IOException e) {
            LOG.debug("the file transfer connection has ended: {}", e.toString());
            kanbanSocket.close();
        } finally {
            close();
        }
    }

    private void complete(long transferId, Frame answer) {
        Upload upload = uploads.remove(transferId);
        if (upload != null) {
            freeSlots.release();
            upload.result.complete(answer);
        }
    }

    @Override
    public void close() {
        closed = true;
        socket.close();
        for (Upload upload : uploads.values()) {
            if (uploads.remove(upload.transferId) != null) {
                freeSlots.release();
                upload.result.completeExceptionally(new ConnectionEndedException(null));
            }
        }
    }
}
