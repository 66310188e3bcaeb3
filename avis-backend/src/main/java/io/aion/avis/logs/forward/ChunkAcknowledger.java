package io.aion.avis.logs.forward;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges each chunk of log lines to its sender once the lines are stored, as Fluentd's forward protocol
 * specifies. Uses its own thread, so that reading can continue.
 */
final class ChunkAcknowledger implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ChunkAcknowledger.class);

    /** The maximum number of unacknowledged chunks. At this limit, reading from the sender blocks. */
    private static final int MAX_PENDING_CHUNKS = 256;

    private record PendingChunk(String id, CompletableFuture<Void> stored) {}

    private final OutputStream out;
    private final BlockingQueue<PendingChunk> pending = new LinkedBlockingQueue<>(MAX_PENDING_CHUNKS);
    private final Thread thread = Thread.ofVirtual().name("forward-ack").unstarted(this::run);

    ChunkAcknowledger(OutputStream out) {
        this.out = out;
        thread.start();
    }

    /** Queues the acknowledgement of a chunk, to be sent when {@code stored} completes. */
    void add(String chunkId, CompletableFuture<Void> stored) throws InterruptedException {
        PendingChunk chunk = new PendingChunk(chunkId, stored);
        // Once the sender has left, nothing empties the queue. Its remaining lines must still be read to the end.
        while (thread.isAlive() && !pending.offer(chunk, 1, TimeUnit.SECONDS)) {
            LOG.trace("paused reading from a log sender until its earlier logs are acknowledged");
        }
    }

    private void run() {
        try (MessageBufferPacker packer = MessagePack.newDefaultBufferPacker()) {
            while (true) {
                PendingChunk chunk = pending.take();
                chunk.stored().get();
                packer.clear();
                packer.packMapHeader(1).packString("ack").packString(chunk.id());
                out.write(packer.toByteArray());
                out.flush();
            }
        } catch (InterruptedException | ExecutionException | IOException e) {
            LOG.debug("stopped acknowledging the logs of a sender", e);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
