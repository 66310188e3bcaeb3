package io.aion.send.outgoing;

import io.aion.cache.Payloads;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.message.Micros;
import io.aion.messaging.receiving.Delivery;
import io.aion.routes.InstanceRoutes;
import io.aion.send.files.UnsendableException;
import io.aion.send.plan.Peer;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.send.protocol.MessagePropertiesCodec;
import io.aion.send.protocol.ProtocolViolationException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends kanban (messages) from local queues over one connection to another device. A kanban is acknowledged in RabbitMQ
 * once the device accepts it, and moves to the dead-letter queue if the device refuses it. The queues are read only
 * while the connection lasts. When it ends, the unanswered kanban return to the front of their queues, in order.
 */
final class OutgoingConnection implements AutoCloseable {

    private final DeviceSenderContext context;
    private final FrameSocket socket;
    private final OutgoingTransfers transfers;
    private final DeviceQueueReaders readers;
    private final Runnable onAccepted;
    private final Map<Long, UnansweredKanban> unanswered = new ConcurrentHashMap<>();
    private final AtomicLong lastSequence = new AtomicLong();
    private volatile boolean closed;

    /**
     * A kanban in flight.
     *
     * @param windowBytes the bytes that the kanban occupies in the window of its queue
     * @param connectionKey the connection key by which the kanban is routed. This and the following components are
     *     stored here so that the kanban need not be decoded again
     */
    private record UnansweredKanban(
            Delivery delivery,
            QueueWindow window,
            int windowBytes,
            String connectionKey,
            boolean hasFiles,
            boolean hasDataPath) {}

    /** The flow control of one queue. It limits the unanswered bytes, and slows down a backlog of old kanban. */
    private static final class QueueWindow {
        private final Peer.DeviceQueue queue;
        private final Semaphore freeBytes;
        private final BacklogPacer pacer = new BacklogPacer();
        /**
         * Completes when the last kanban that had to wait for files has been sent. Later kanban of the queue wait for
         * this future, so that they do not overtake that kanban.
         */
        private CompletableFuture<?> lastSend = CompletableFuture.completedFuture(null);

        private QueueWindow(Peer.DeviceQueue queue, int capacityBytes) {
            this.queue = queue;
            freeBytes = new Semaphore(capacityBytes);
        }
    }

    /**
     * Wraps a connected socket.
     *
     * @param transfers sends the files of kanban
     * @param context provides the connection to RabbitMQ
     * @param onAccepted runs for each kanban that the other device has accepted
     */
    OutgoingConnection(
            FrameSocket socket, OutgoingTransfers transfers, DeviceSenderContext context, Runnable onAccepted) {
        this.socket = socket;
        this.transfers = transfers;
        this.context = context;
        readers = new DeviceQueueReaders(context);
        this.onAccepted = onAccepted;
    }

    void startConsuming() {
        for (Peer.DeviceQueue queue : context.peer().queues()) {
            QueueWindow window = new QueueWindow(queue, context.settings().windowBytes());
            readers.startConsuming(queue.queue(), context.settings().window(), delivery -> send(window, delivery));
        }
    }

    /** Processes answers until the connection ends. */
    void readAnswers() throws IOException {
        while (true) {
            switch (socket.receive()) {
                case Frame.Accepted answer -> {
                    UnansweredKanban kanban = removeUnanswered(answer.sequence());
                    if (kanban != null) {
                        Kanban kanbanWithFiles =
                                kanban.hasFiles() ? kanban.delivery().kanban() : null;
                        kanban.delivery().acknowledge();
                        if (kanbanWithFiles != null) {
                            transfers.freePayloads(kanban.window().queue, kanbanWithFiles);
                        }
                        onAccepted.run();
                    }
                }
                case Frame.Refused answer -> {
                    UnansweredKanban kanban = removeUnanswered(answer.sequence());
                    if (kanban != null) {
                        moveToDeadLetterQueue(kanban, answer.reason());
                    }
                }
                case Frame.Heartbeat() -> {}
                case Frame.Bye bye -> throw new IOException("the device closed the connection: " + bye.reason());
                default ->
                    throw new ProtocolViolationException("the device sent an unexpected frame instead of a response");
            }
        }
    }

    private @Nullable UnansweredKanban removeUnanswered(long sequenceNumber) {
        UnansweredKanban kanban = unanswered.remove(sequenceNumber);
        if (kanban != null) {
            kanban.window().freeBytes.release(kanban.windowBytes());
        }
        return kanban;
    }

    private void moveToDeadLetterQueue(UnansweredKanban kanban, String reason) {
        kanban.delivery()
                .deadLetter("not forwarded to device '" + context.peer().name() + "': " + reason);
    }

    /**
     * Waits for the rate limits and for space in the window, and sends the kanban's files. The kanban itself follows
     * once the files are stored and the earlier kanban of its queue are sent.
     */
    private void send(QueueWindow window, Delivery delivery) {
        String connectionKey = delivery.kanban().routingConnectionKey();
        boolean hasFiles = hasFiles(delivery);
        boolean hasDataPath = !delivery.kanban().dataPath().isEmpty();
        int size = delivery.body().length;
        LockSupport.parkNanos(
                window.pacer.nextDelayNanos(delivery.trail().sent(), Micros.now(context.clock()), System.nanoTime()));
        context.traffic().acquireKanban(size);
        // A kanban that is larger than the window takes all of it, instead of waiting forever.
        int windowBytes = Math.min(size, context.settings().windowBytes());
        window.freeBytes.acquireUninterruptibly(windowBytes);
        long sequenceNumber = lastSequence.incrementAndGet();
        unanswered.put(
                sequenceNumber,
                new UnansweredKanban(delivery, window, windowBytes, connectionKey, hasFiles, hasDataPath));
        if (closed) {
            requeue(sequenceNumber);
            return;
        }
        CompletableFuture<String> filesStored =
                hasFiles ? transfers.send(window.queue, delivery) : CompletableFuture.completedFuture("");
        if (filesStored.isDone() && window.lastSend.isDone()) {
            sendOrDeadLetter(sequenceNumber, filesStored);
        } else {
            window.lastSend = CompletableFuture.allOf(window.lastSend, filesStored.exceptionally(_ -> ""))
                    .thenRun(() -> sendOrDeadLetter(sequenceNumber, filesStored));
        }
    }

    /** Returns whether a kanban references files or payloads. A foreign message, which is not a kanban, has neither. */
    private static boolean hasFiles(Delivery delivery) {
        // Payloads.handedOn returns null if the kanban refers to no payloads.
        return !delivery.isForeign()
                && (!delivery.kanban().fileList().isEmpty() || Payloads.handedOn(delivery.kanban()) != null);
    }

    /**
     * Sends a kanban whose file transfer has completed, or dead-letters it if the transfer has failed permanently.
     *
     * @param filesStored holds the instance that owns the files on the other device, or an empty string if there are no
     *     files
     */
    private void sendOrDeadLetter(long sequenceNumber, CompletableFuture<String> filesStored) {
        UnansweredKanban kanban = unanswered.get(sequenceNumber);
        if (kanban == null) {
            return;
        }
        switch (filesStored.isCompletedExceptionally() ? filesStored.exceptionNow() : null) {
            case null -> {
                try {
                    socket.send(toFrame(sequenceNumber, kanban, filesStored.join()));
                } catch (IOException e) {
                    // The thread that reads the answers notices the closed socket, and requeues the unanswered kanban.
                    socket.close();
                }
            }
            case UnsendableException refusal -> {
                removeUnanswered(sequenceNumber);
                moveToDeadLetterQueue(kanban, String.valueOf(refusal.getMessage()));
            }
            // The file connection failed. Closing returns the kanban to its queue.
            case Throwable _ -> socket.close();
        }
    }

    private Frame.KanbanMessage toFrame(long sequenceNumber, UnansweredKanban kanban, String fileOwner) {
        Peer.DeviceQueue queue = kanban.window().queue;
        Delivery delivery = kanban.delivery();
        Trail trail = delivery.trail();
        // If the queue has no fixed target, the receiver derives the target from the producing microservice and the
        // connection key.
        boolean isRoutedByKey = queue.service().isEmpty();
        // If the message came without an ID, send the ID that was assigned when it was read, so that logs and traces
        // agree on both devices.
        var properties = delivery.hasMessageId()
                ? delivery.properties()
                : delivery.properties()
                        .builder()
                        .messageId(trail.id())
                        .correlationId(trail.flow())
                        .build();
        Map<String, @Nullable Object> packedProperties = MessagePropertiesCodec.pack(properties);
        var receivers = InstanceRoutes.of(context.servicesFile().get())
                .destinations(trail.service(), kanban.connectionKey(), Math.max(1, trail.number()));
        packedProperties.put(MessagePropertiesCodec.RECEIVERS, isRoutedByKey ? 1 : receivers.size());
        // If several devices get this kanban for the same microservice, mark it as a copy. Each receiving worker device
        // then gives its copy a new ID.
        long receiverCount = receivers.stream()
                .filter(target -> target.service().equals(queue.service()))
                .count();
        if (receiverCount > 1) {
            MessagePropertiesCodec.markAsCopy(packedProperties);
        }
        return new Frame.KanbanMessage(
                sequenceNumber,
                queue.queue(),
                isRoutedByKey ? trail.service() : queue.service(),
                isRoutedByKey ? trail.number() : queue.instanceNumber(),
                isRoutedByKey,
                kanban.connectionKey(),
                packedProperties,
                delivery.body(),
                // Whether the body has paths that the receiver must rewrite.
                !delivery.isForeign() && (!fileOwner.isEmpty() || kanban.hasDataPath()),
                fileOwner);
    }

    private void requeue(long sequenceNumber) {
        UnansweredKanban kanban = removeUnanswered(sequenceNumber);
        if (kanban != null) {
            kanban.delivery().requeue();
        }
    }

    Stream<Delivery> inFlight() {
        return unanswered.values().stream().map(UnansweredKanban::delivery);
    }

    /** Closes the connection, and returns the unanswered kanban to their queues. */
    @Override
    public void close() {
        readers.stop();
        closed = true;
        socket.close();
        transfers.close();
        readers.close(() -> unanswered.keySet().forEach(this::requeue));
    }
}
