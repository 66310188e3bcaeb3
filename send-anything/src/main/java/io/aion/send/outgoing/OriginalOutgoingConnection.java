package io.aion.send.outgoing;

import io.aion.cache.Payloads;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanbanpb.devices.SendKanban;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.receiving.Delivery;
import io.aion.routes.Destination;
import io.aion.send.files.OriginalFileSender;
import io.aion.send.files.Unsendable;
import io.aion.send.plan.Peer;
import io.aion.send.transfer.Transfer;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kanban for a device that runs the original AION: of each queue one after the other, since that device knows no order. The queues
 * are read only while the connection lasts.
 */
final class OriginalOutgoingConnection implements AutoCloseable {

    /** After a failed upload the next kanban waits: a device with a full disk must not turn a whole queue into dead kanban at once. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

    /** When AION stops, uploads have so long to finish. */
    private static final Duration STOP_WAIT = Duration.ofSeconds(5);
    /** Kanban in hand of a queue: the next one is there when one is answered. */
    private static final int PREFETCH = 4;

    private final OriginalChannel channel;
    private final DeviceSenderContext context;
    private final Runnable taken;
    private final DeviceQueueReaders readers;
    private final CountDownLatch ended = new CountDownLatch(1);
    /** Why the connection is of no more use. The first reason: others follow from that. */
    private final AtomicReference<@Nullable String> end = new AtomicReference<>();

    /** Kanban on their way. */
    private final Set<Delivery> open = ConcurrentHashMap.newKeySet();
    /** By queue, why kanban wait though the device is connected. */
    private final Map<String, String> waiting = new ConcurrentHashMap<>();

    /**
     * Over a connection that is made.
     *
     * @param context of the kanban and their files
     * @param taken run for each kanban that the other device has taken over
     */
    OriginalOutgoingConnection(OriginalChannel channel, DeviceSenderContext context, Runnable taken) {
        this.channel = channel;
        this.context = context;
        readers = new DeviceQueueReaders(context);
        this.taken = taken;
    }

    /** Begins to read the queues. */
    void begin() {
        for (Peer.DeviceQueue queue : context.peer().queues()) {
            Backoff pauses = new Backoff(FIRST_PAUSE, context.settings().longestPause(), 2);
            readers.read(queue.queue(), PREFETCH, delivery -> send(queue, delivery, pauses));
        }
    }

    /** Why kanban wait, for a person; empty if none do. */
    String fault() {
        return String.join("; ", new TreeMap<>(waiting).values());
    }

    /** The kanban on their way. */
    Stream<Delivery> inFlight() {
        return open.stream();
    }

    /** Waits until the connection ends, and tells why. */
    void awaitEnd() throws IOException, InterruptedException {
        channel.awaitEnd();
        throw new IOException(Objects.requireNonNullElse(end.get(), "the connection has ended"));
    }

    /**
     * Begins no further upload, and ends the connection when the current ones are answered. An upload that is cut off can't
     * be repeated.
     *
     * @param stopping whether AION stops: then an upload is cut off after {@link #STOP_WAIT}
     */
    void finish(boolean stopping) {
        readers.stop();
        ended.countDown();
        if (open.isEmpty()) {
            channel.close();
        } else if (stopping) {
            CompletableFuture.delayedExecutor(STOP_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(channel::close);
        }
    }

    /** Returns when the kanban is settled. Only then comes the next one of the queue. */
    private void send(Peer.DeviceQueue queue, Delivery delivery, Backoff pauses) {
        try {
            String failure = settle(queue, delivery);
            if (failure.isEmpty()) {
                pauses.reset();
            } else {
                waiting.put(queue.queue(), "the last kanban was parked: " + failure);
                ended.await(pauses.next().toMillis(), TimeUnit.MILLISECONDS);
                waiting.remove(queue.queue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            delivery.giveBack();
        }
    }

    /** @return why an upload that had begun has failed; else empty */
    private String settle(Peer.DeviceQueue queue, Delivery delivery) throws InterruptedException {
        Transfer transfer = OutgoingTransfers.transfer(queue, delivery.trail(), context.clock());
        OriginalUpload upload = new OriginalUpload(channel, context.settings().silence(), context.traffic(), transfer);
        open.add(delivery);
        try {
            checkNotEnded();
            // An erasure names kanban by ids, which that device does not have.
            if (!delivery.trail().service().equals(Names.ERASURES)) {
                upload(upload, transfer, queue, delivery);
                taken.run();
            }
            delivery.handled();
        } catch (Unsendable | BadKanban e) {
            delivery.park("not sent on to device '" + context.peer().name() + "': " + e.getMessage());
            return upload.isStarted() ? String.valueOf(e.getMessage()) : "";
        } catch (IOException e) {
            // Uploads of other queues go on while they can.
            end.compareAndSet(null, e.getMessage());
            finish(false);
            delivery.giveBack();
        } finally {
            context.traffic().end(transfer);
            open.remove(delivery);
            if (ended.getCount() == 0 && open.isEmpty()) {
                channel.close();
            }
        }
        return "";
    }

    private void checkNotEnded() throws IOException {
        if (ended.getCount() == 0) {
            throw new IOException("the connection has ended");
        }
    }

    private void upload(OriginalUpload upload, Transfer transfer, Peer.DeviceQueue queue, Delivery delivery)
            throws IOException, Unsendable, InterruptedException {
        Kanban kanban = delivery.kanban();
        List<Destination> targets =
                Peer.nextServices(context.file().get(), queue, delivery.trail(), kanban.routingConnectionKey());
        if (targets.isEmpty()) {
            throw new Unsendable("it runs the original AION, which has to be told the next microservice; name that"
                    + " with its device in nextService here");
        }
        if (Payloads.handedOn(kanban) != null) {
            throw new Unsendable("it runs the original AION, which knows no payloads; write them to files instead");
        }
        KanbanCodec.checkForGrpc(kanban);
        if (!kanban.fileList().isEmpty()) {
            context.traffic().begin(transfer);
        }
        try (OriginalFileSender files =
                OriginalFileSender.prepare(context.files().data(), kanban, delivery.trail())) {
            transfer.size(files.files(), files.bytes());
            // Hashing may have taken long.
            checkNotEnded();
            upload.send(targets.stream().map(target -> message(kanban, target)).toList(), files);
        }
    }

    private SendKanban message(Kanban kanban, Destination target) {
        return SendKanban.newBuilder()
                .setDeviceName(context.peer().name())
                .setDeviceAddr(context.peer().host())
                .setNextService(target.service())
                .setNextNumber(target.number())
                .setAfterKanban(KanbanCodec.toProto(
                        kanban.withNextDeviceName(context.peer().name())))
                .build();
    }

    /** Ends it; nothing is in hand afterwards. */
    @Override
    public void close() {
        readers.stop();
        ended.countDown();
        context.traffic().breakOff();
        channel.close();
        readers.close(() -> {});
    }
}
