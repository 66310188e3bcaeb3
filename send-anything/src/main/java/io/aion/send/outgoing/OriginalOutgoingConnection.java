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
import io.aion.send.files.UnsendableException;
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
 * Sends kanban (messages) to a device that runs aion-core, the original AION. Each queue sends one kanban at a time,
 * because aion-core does not order concurrent uploads. The queues are consumed only while the connection is open.
 */
final class OriginalOutgoingConnection implements AutoCloseable {

    /**
     * The initial backoff after a failed upload. Without it, a full disk on the other device would move a whole queue
     * to the dead-letter queue at once.
     */
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(500);

    /** How long uploads may continue after the sender is closed. */
    private static final Duration SHUTDOWN_GRACE_PERIOD = Duration.ofSeconds(5);
    /** A small prefetch keeps the next kanban ready. */
    private static final int PREFETCH = 4;

    private final OriginalChannel channel;
    private final DeviceSenderContext context;
    private final Runnable onAccepted;
    private final DeviceQueueReaders readers;
    private final CountDownLatch ended = new CountDownLatch(1);
    /** The first failure of the connection. Later failures are only its consequences. */
    private final AtomicReference<@Nullable String> firstFailure = new AtomicReference<>();

    private final Set<Delivery> inFlight = ConcurrentHashMap.newKeySet();
    /** The reason why each queue is waiting although the device is connected. */
    private final Map<String, String> waitReasons = new ConcurrentHashMap<>();

    /**
     * Wraps a connected channel.
     *
     * @param context provides the queues and files
     * @param onAccepted runs for each kanban that the other device has accepted
     */
    OriginalOutgoingConnection(OriginalChannel channel, DeviceSenderContext context, Runnable onAccepted) {
        this.channel = channel;
        this.context = context;
        readers = new DeviceQueueReaders(context);
        this.onAccepted = onAccepted;
    }

    void startConsuming() {
        for (Peer.DeviceQueue queue : context.peer().queues()) {
            Backoff backoff = new Backoff(INITIAL_BACKOFF, context.settings().maxBackoff(), 2);
            readers.startConsuming(queue.queue(), PREFETCH, delivery -> send(queue, delivery, backoff));
        }
    }

    /** Returns why kanban are waiting, or an empty string. */
    String waitReason() {
        return String.join("; ", new TreeMap<>(waitReasons).values());
    }

    Stream<Delivery> inFlight() {
        return inFlight.stream();
    }

    /** Waits until the connection ends, and then throws the reason. */
    void awaitEnd() throws IOException, InterruptedException {
        channel.awaitEnd();
        throw new IOException(Objects.requireNonNullElse(firstFailure.get(), "the connection has ended"));
    }

    /**
     * Starts no more uploads, and closes the connection after the current ones. An aborted upload can't be repeated
     * safely, because aion-core delivers its kanban anyway.
     *
     * @param isShuttingDown whether the sender is being closed, at shutdown or after a change of services.yml. If so,
     *     uploads are aborted after {@link #SHUTDOWN_GRACE_PERIOD}
     */
    void closeGracefully(boolean isShuttingDown) {
        readers.stop();
        ended.countDown();
        if (inFlight.isEmpty()) {
            channel.close();
        } else if (isShuttingDown) {
            CompletableFuture.delayedExecutor(SHUTDOWN_GRACE_PERIOD.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(channel::close);
        }
    }

    /**
     * Sends a kanban, and blocks its queue until the upload has ended. After a failed upload, it also waits for the
     * backoff.
     */
    private void send(Peer.DeviceQueue queue, Delivery delivery, Backoff backoff) {
        try {
            String failure = deliver(queue, delivery);
            if (failure.isEmpty()) {
                backoff.reset();
            } else {
                waitReasons.put(
                        queue.queue(),
                        "waiting before the next send, because the previous kanban was moved to the dead-letter queue: "
                                + failure);
                ended.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS);
                waitReasons.remove(queue.queue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            delivery.requeue();
        }
    }

    /**
     * Uploads a kanban and acknowledges it. If the kanban can't be sent, moves it to the dead-letter queue. If the
     * connection has ended, requeues it.
     *
     * @return the error if the upload failed after it had started, and otherwise an empty string
     */
    private String deliver(Peer.DeviceQueue queue, Delivery delivery) throws InterruptedException {
        Transfer transfer = OutgoingTransfers.newTransfer(queue, delivery.trail(), context.clock());
        OriginalUpload upload =
                new OriginalUpload(channel, context.settings().idleTimeout(), context.traffic(), transfer);
        inFlight.add(delivery);
        try {
            checkNotEnded();
            // Skip the notices that ask a device to erase logged kanban. They refer to kanban by ID, and aion-core has
            // no such IDs.
            if (!delivery.trail().service().equals(Names.ERASURES_QUEUE)) {
                upload(upload, transfer, queue, delivery);
                onAccepted.run();
            }
            delivery.acknowledge();
        } catch (UnsendableException | BadKanban e) {
            delivery.deadLetter("not forwarded to device '" + context.peer().name() + "': " + e.getMessage());
            return upload.isStarted() ? String.valueOf(e.getMessage()) : "";
        } catch (IOException e) {
            // Let the running uploads of other queues finish. The argument false sets them no time limit.
            firstFailure.compareAndSet(null, e.getMessage());
            closeGracefully(false);
            delivery.requeue();
        } finally {
            context.traffic().remove(transfer);
            inFlight.remove(delivery);
            if (ended.getCount() == 0 && inFlight.isEmpty()) {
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
            throws IOException, UnsendableException, InterruptedException {
        Kanban kanban = delivery.kanban();
        List<Destination> targets =
                Peer.nextServices(context.servicesFile().get(), queue, delivery.trail(), kanban.routingConnectionKey());
        if (targets.isEmpty()) {
            throw new UnsendableException(
                    "the receiving device runs the original AION, which requires each kanban to name its target microservice. List that microservice"
                            + " with its device in nextService on the sending device");
        }
        // Reject a kanban that refers to payloads (data stored outside its body).
        if (Payloads.handedOn(kanban) != null) {
            throw new UnsendableException(
                    "the device runs the original AION, which does not support payloads (data stored outside the kanban's body). Write the data to files and list them in fileList");
        }
        KanbanCodec.checkGrpcNesting(kanban);
        if (!kanban.fileList().isEmpty()) {
            context.traffic().add(transfer);
        }
        try (OriginalFileSender files =
                OriginalFileSender.prepare(context.fileSources().dataFolder(), kanban, delivery.trail())) {
            transfer.setSize(files.fileCount(), files.totalBytes());
            // Check again, because preparing the files includes hashing them, which can take long.
            checkNotEnded();
            upload.send(
                    targets.stream().map(target -> toMessage(kanban, target)).toList(), files);
        }
    }

    private SendKanban toMessage(Kanban kanban, Destination target) {
        return SendKanban.newBuilder()
                .setDeviceName(context.peer().name())
                .setDeviceAddr(context.peer().host())
                .setNextService(target.service())
                .setNextNumber(target.instanceNumber())
                .setAfterKanban(KanbanCodec.toProto(
                        kanban.withNextDeviceName(context.peer().name())))
                .build();
    }

    /** Closes the channel and the queue readers. */
    @Override
    public void close() {
        readers.stop();
        ended.countDown();
        context.traffic().onDisconnected();
        channel.close();
        readers.close(() -> {});
    }
}
