package io.aion.send.outgoing;

import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.receiving.Delivery;
import io.aion.send.files.UnsendableException;
import io.aion.send.plan.Peer;
import io.aion.send.protocol.ChunkFrame;
import io.aion.send.protocol.DeviceConnection;
import io.aion.send.transfer.Transfer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the files of each kanban (message) to another device, ahead of the kanban. Payloads, the large data that is
 * stored outside a kanban's body, are sent like files. This class also holds the resources that the transfers share.
 *
 * <p>Small transfers are pipelined: the next one starts without waiting for the answer. The large transfers of a queue
 * run one at a time.
 */
final class OutgoingTransfers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OutgoingTransfers.class);

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);

    /**
     * The locations of files and payloads.
     *
     * @param dataFolder the folder {@code AION_HOME/Data}
     * @param home {@code AION_HOME}
     * @param cache the payload cache, which its creator closes
     */
    record FileSources(Path dataFolder, Path home, Cache cache) {}

    private final DeviceSenderContext context;
    private final DeviceConnection kanbanConnection;
    private final ObjLongConsumer<String> onResume;
    private final Map<Peer.DeviceQueue, Payloads> payloadsByQueue = new ConcurrentHashMap<>();
    /** The reason why each queue is waiting although the device is connected. */
    private final Map<String, String> waitReasons = new ConcurrentHashMap<>();

    /** A pool of chunk buffers. It grows to the number of concurrent transfers. */
    private final Queue<ChunkFrame> freeChunks = new ConcurrentLinkedQueue<>();

    private final FileConnections connections;
    private volatile boolean closed;

    /**
     * Creates an instance for one connection.
     *
     * @param kanbanConnection the connection for kanban
     * @param onResume receives the kanban ID and the chunk number when a transfer resumes
     */
    OutgoingTransfers(
            DeviceDialer dialer,
            DeviceConnection kanbanConnection,
            DeviceSenderContext context,
            ObjLongConsumer<String> onResume) {
        this.kanbanConnection = kanbanConnection;
        this.context = context;
        this.onResume = onResume;
        connections = new FileConnections(dialer, kanbanConnection, context.traffic()::acquireSlice);
    }

    /** Returns why file transfers are waiting, or an empty string. */
    String waitReason() {
        return String.join("; ", new TreeMap<>(waitReasons).values());
    }

    /**
     * Sends the files of a kanban. Normally blocks until the files are stored. If the transfer is small and RabbitMQ
     * delivers the kanban for the first time, returns after sending the files once, without waiting for the answer.
     *
     * @return a future of the instance that owns the files on the receiver, or of an empty string if there are no
     *     files. It fails with {@link UnsendableException} if the kanban must move to the dead-letter queue, and with
     *     another exception if the connection has ended
     */
    CompletableFuture<String> send(Peer.DeviceQueue queue, Delivery delivery) {
        CompletableFuture<String> filesStored = new CompletableFuture<>();

        Transfer transfer = newTransfer(queue, delivery.trail(), context.clock());
        context.traffic().add(transfer);
        filesStored.whenComplete((_, failure) -> {
            // An interrupted transfer stays listed, because it will resume.
            if (failure == null || failure instanceof UnsendableException) {
                context.traffic().remove(transfer);
            }
        });
        new OutgoingTransfer(this, queue, delivery, transfer, filesStored).run(!delivery.isRedelivered());
        return filesStored;
    }

    /** Creates the progress entry for a transfer that starts now. */
    static Transfer newTransfer(Peer.DeviceQueue queue, Trail trail, Clock clock) {
        return new Transfer(new Transfer.Identity(
                trail.id(),
                trail.flow(),
                routingService(queue, trail),
                routingInstanceNumber(queue, trail),
                // True marks the transfer as outgoing.
                true,
                clock.instant()));
    }

    /**
     * Returns the queue's target microservice. If the queue has no fixed target, returns the producing microservice,
     * from which the receiver derives the target.
     */
    static String routingService(Peer.DeviceQueue queue, Trail trail) {
        return queue.service().isEmpty() ? trail.service() : queue.service();
    }

    /** Returns the instance number that belongs to {@link #routingService}. */
    static int routingInstanceNumber(Peer.DeviceQueue queue, Trail trail) {
        return queue.service().isEmpty() ? trail.number() : queue.instanceNumber();
    }

    /** Records why a queue's transfer is waiting, and logs the first reason. */
    void reportWait(Peer.DeviceQueue queue, Delivery delivery, String reason) {
        if (waitReasons.put(queue.queue(), reason) == null) {
            KanbanLogLine.withIds(LOG.atWarn(), delivery.trail())
                    .log(
                            "the files of a kanban for device {} in queue {} cannot be sent yet: {}; retrying until they are delivered",
                            context.peer().name(),
                            queue.queue(),
                            reason);
        }
    }

    void clearWait(Peer.DeviceQueue queue) {
        waitReasons.remove(queue.queue());
    }

    FileSources fileSources() {
        return context.fileSources();
    }

    FileConnections connections() {
        return connections;
    }

    DeviceConnection kanbanConnection() {
        return kanbanConnection;
    }

    /** Creates the backoff for the retries of one transfer. */
    Backoff newBackoff() {
        return new Backoff(INITIAL_BACKOFF, context.settings().maxBackoff(), 2);
    }

    boolean isClosed() {
        return closed;
    }

    /** Reports how many chunks of a kanban's files the other device has. */
    void reportResume(String kanbanId, long chunkCount) {
        onResume.accept(kanbanId, chunkCount);
    }

    /** Takes a chunk buffer from the pool. Return it with {@link #releaseChunk}. */
    ChunkFrame acquireChunk() {
        ChunkFrame pooled = freeChunks.poll();
        return pooled == null ? new ChunkFrame() : pooled;
    }

    void releaseChunk(ChunkFrame chunk) {
        freeChunks.offer(chunk);
    }

    /** Returns the object that reads and frees payloads on behalf of the target microservice. */
    Payloads payloadsFor(Peer.DeviceQueue queue) {
        return payloadsByQueue.computeIfAbsent(queue, _ -> {
            String readerInstance = queue.service().isEmpty() ? "" : queue.service() + "_" + queue.instanceNumber();
            return new Payloads(
                    readerInstance + "@" + context.peer().name(),
                    fileSources().home(),
                    fileSources().cache(),
                    CacheSettings.NONE,
                    context.clock());
        });
    }

    /** Frees the local payloads of a kanban that the other device has accepted. */
    void freePayloads(Peer.DeviceQueue queue, Kanban kanban) {
        // Payloads.handedOn returns null if the kanban refers to no payloads.
        if (Payloads.handedOn(kanban) != null) {
            payloadsFor(queue).free(Payloads.unused(kanban, List.of()));
        }
    }

    @Override
    public void close() {
        closed = true;
        context.traffic().onDisconnected();
        connections.close();
        payloadsByQueue.values().forEach(Payloads::close);
    }
}
