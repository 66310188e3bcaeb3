package io.aion.send.outgoing;

import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.receiving.Delivery;
import io.aion.send.files.Unsendable;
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
 * Sends the files of kanban to another device, before the kanban itself. Small ones follow one another without waiting for an
 * answer; of the large ones of a queue each waits for the one before.
 */
final class OutgoingTransfers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OutgoingTransfers.class);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

    /**
     * Where files are.
     *
     * @param data folder {@code AION_HOME/Data}
     * @param home {@code AION_HOME}
     * @param cache with payloads; closed by whoever has made it
     */
    record FileSources(Path data, Path home, Cache cache) {}

    private final DeviceSenderContext context;
    private final DeviceConnection kanbanConnection;
    private final ObjLongConsumer<String> reached;
    private final Map<Peer.DeviceQueue, Payloads> payloads = new ConcurrentHashMap<>();
    /** By queue, why kanban wait though the device is connected. */
    private final Map<String, String> waiting = new ConcurrentHashMap<>();

    /** As many as queues send files at the same time. */
    private final Queue<ChunkFrame> freeChunks = new ConcurrentLinkedQueue<>();

    private final FileConnections connections;
    private volatile boolean closed;

    /**
     * @param kanbanConnection the connection for kanban
     * @param reached told how many chunks of a kanban's files the other device has when they go on
     */
    OutgoingTransfers(
            DeviceDialer dialer,
            DeviceConnection kanbanConnection,
            DeviceSenderContext context,
            ObjLongConsumer<String> reached) {
        this.kanbanConnection = kanbanConnection;
        this.context = context;
        this.reached = reached;
        connections = new FileConnections(dialer, kanbanConnection, context.traffic()::files);
    }

    /** Why kanban wait for their files, for a person; empty if none do. */
    String fault() {
        return String.join("; ", new TreeMap<>(waiting).values());
    }

    /**
     * Sends the files of a kanban. Returns when they are sent, or when small ones are about to be sent again.
     *
     * @return completes with whose they are there, or with an empty text where there are none; fails with {@link Unsendable} if the
     *     kanban is to be parked, and with something else when the connection has ended
     */
    CompletableFuture<String> send(Peer.DeviceQueue queue, Delivery delivery) {
        CompletableFuture<String> stored = new CompletableFuture<>();

        Transfer transfer = transfer(queue, delivery.trail(), context.clock());
        context.traffic().begin(transfer);
        stored.whenComplete((_, failure) -> {
            // One whose connection has ended is not over.
            if (failure == null || failure instanceof Unsendable) {
                context.traffic().end(transfer);
            }
        });
        new OutgoingTransfer(this, queue, delivery, transfer, stored).run(!delivery.repeated());
        return stored;
    }

    /** What people see of a kanban that begins to be sent now. */
    static Transfer transfer(Peer.DeviceQueue queue, Trail trail, Clock clock) {
        return new Transfer(new Transfer.Identity(
                trail.id(), trail.flow(), service(queue, trail), number(queue, trail), true, clock.instant()));
    }

    /** The next service; the one that finished the kanban, if the next follows from that. */
    static String service(Peer.DeviceQueue queue, Trail trail) {
        return queue.service().isEmpty() ? trail.service() : queue.service();
    }

    /** Its instance. */
    static int number(Peer.DeviceQueue queue, Trail trail) {
        return queue.service().isEmpty() ? trail.number() : queue.number();
    }

    /** The files of a kanban have to wait. */
    void reportWait(Peer.DeviceQueue queue, Delivery delivery, String reason) {
        if (waiting.put(queue.queue(), reason) == null) {
            KanbanLogLine.about(LOG.atWarn(), delivery.trail())
                    .log(
                            "the files of a kanban for device {} in {} have to wait: {}; trying again until they are there",
                            context.peer().name(),
                            queue.queue(),
                            reason);
        }
    }

    /** They don't any more. */
    void clearWait(Peer.DeviceQueue queue) {
        waiting.remove(queue.queue());
    }

    FileSources store() {
        return context.files();
    }

    FileConnections connections() {
        return connections;
    }

    /** The connection for kanban. */
    DeviceConnection kanbanConnection() {
        return kanbanConnection;
    }

    /** Between attempts. */
    Backoff pauses() {
        return new Backoff(FIRST_PAUSE, context.settings().longestPause(), 2);
    }

    boolean isClosed() {
        return closed;
    }

    /** The other device has so many chunks of a kanban's files. */
    void reached(String kanban, long chunks) {
        reached.accept(kanban, chunks);
    }

    /** A used chunk, or another one. To be given back. */
    ChunkFrame borrow() {
        ChunkFrame used = freeChunks.poll();
        return used == null ? new ChunkFrame() : used;
    }

    void giveBack(ChunkFrame chunk) {
        freeChunks.offer(chunk);
    }

    /** What reads and frees payloads in the name of the next microservice. */
    Payloads payloads(Peer.DeviceQueue queue) {
        return payloads.computeIfAbsent(queue, _ -> {
            String reader = queue.service().isEmpty() ? "" : queue.service() + "_" + queue.number();
            return new Payloads(
                    reader + "@" + context.peer().name(),
                    store().home(),
                    store().cache(),
                    CacheSettings.NONE,
                    context.clock());
        });
    }

    /** The other device has taken a kanban over: its payloads are of no more use here. */
    void free(Peer.DeviceQueue queue, Kanban kanban) {
        if (Payloads.handedOn(kanban) != null) {
            payloads(queue).free(Payloads.unused(kanban, List.of()));
        }
    }

    @Override
    public void close() {
        closed = true;
        context.traffic().breakOff();
        connections.close();
        payloads.values().forEach(Payloads::close);
    }
}
