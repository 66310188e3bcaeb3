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
import io.aion.send.protocol.MessageProperties;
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
    private final OutgoingTransfers files;
    private final DeviceQueueReaders readers;
    private final Runnable onAccepted;
    private final Map<Long, UnansweredKanban> unanswered = new ConcurrentHashMap<>();
    private final AtomicLong sequence = new AtomicLong();
    private volatile boolean closed;

    /** A kanban in flight. The last three components are copied from the kanban, to avoid decoding it again. */
    private record UnansweredKanban(
            Delivery delivery, QueueWindow window, int bytes, String key, boolean hasFiles, boolean hasDataPath) {}

    /** The flow control of one queue. It limits the unanswered bytes, and slows down a backlog of old kanban. */
    private static final class QueueWindow {
        private final Peer.DeviceQueue queue;
        private final Semaphore freeBytes;
        private final BacklogPacer pacer = new BacklogPacer();
        /**
         * Completes when the last kanban that had to wait for files has been sent. Later kanban of the queue wait for
         * this future, so that they do not overtake it.
         */
        private CompletableFuture<?> lastSend = CompletableFuture.completedFuture(null);

        private QueueWindow(Peer.DeviceQueue queue, int bytes) {
            this.queue = queue;
            freeBytes = new Semaphore(bytes);
        }
    }

    /**
     * Wraps a connected socket.
     *
     * @param files sends the files of kanban
     * @param context provides the connection to RabbitMQ
     * @param onAccepted runs for each kanban that the other device has accepted
     */
    OutgoingConnection(FrameSocket socket, OutgoingTransfers files, DeviceSenderContext context, Runnable onAccepted) {
        this.socket = socket;
        this.files = files;
        this.context = context;
        readers = new DeviceQueueReaders(context);
        this.onAccepted = onAccepted;
    }

    void begin() {
        for (Peer.DeviceQueue queue : context.peer().queues()) {
            QueueWindow window = new QueueWindow(queue, context.settings().windowBytes());
            readers.read(queue.queue(), context.settings().window(), delivery -> send(window, delivery));
        }
    }

    /** Processes answers until the connection ends. */
    void readAnswers() throws IOException {
        while (true) {
            switch (socket.receive()) {
                case Frame.Accepted answer -> {
                    UnansweredKanban sent = removeUnanswered(answer.sequence());
                    if (sent != null) {
                        Kanban withFiles = sent.hasFiles() ? sent.delivery().kanban() : null;
                        sent.delivery().acknowledge();
                        if (withFiles != null) {
                            files.freePayloads(sent.window().queue, withFiles);
                        }
                        onAccepted.run();
                    }
                }
                case Frame.Refused answer -> {
                    UnansweredKanban sent = removeUnanswered(answer.sequence());
                    if (sent != null) {
                        deadLetter(sent, answer.reason());
                    }
                }
                case Frame.Heartbeat() -> {}
                case Frame.Bye bye -> throw new IOException("it closed the connection: " + bye.reason());
                default -> throw new ProtocolViolationException("it sent something that is not an answer");
            }
        }
    }

    private @Nullable UnansweredKanban removeUnanswered(long number) {
        UnansweredKanban sent = unanswered.remove(number);
        if (sent != null) {
            sent.window().freeBytes.release(sent.bytes());
        }
        return sent;
    }

    private void deadLetter(UnansweredKanban sent, String reason) {
        sent.delivery().deadLetter("not sent on to device '" + context.peer().name() + "': " + reason);
    }

    /**
     * Waits for the rate limits and for space in the window, and sends the kanban's files. The kanban itself follows
     * once the files are stored and the earlier kanban of its queue are sent.
     */
    private void send(QueueWindow window, Delivery delivery) {
        String key = delivery.kanban().routingConnectionKey();
        boolean hasFiles = hasFiles(delivery);
        boolean hasDataPath = !delivery.kanban().dataPath().isEmpty();
        int size = delivery.body().length;
        LockSupport.parkNanos(
                window.pacer.delay(delivery.trail().sent(), Micros.now(context.clock()), System.nanoTime()));
        context.traffic().acquireKanban(size);
        // A kanban that is larger than the window takes all of it, instead of waiting forever.
        int bytes = Math.min(size, context.settings().windowBytes());
        window.freeBytes.acquireUninterruptibly(bytes);
        long number = sequence.incrementAndGet();
        unanswered.put(number, new UnansweredKanban(delivery, window, bytes, key, hasFiles, hasDataPath));
        if (closed) {
            requeue(number);
            return;
        }
        CompletableFuture<String> stored =
                hasFiles ? files.send(window.queue, delivery) : CompletableFuture.completedFuture("");
        if (stored.isDone() && window.lastSend.isDone()) {
            send(number, stored);
        } else {
            window.lastSend = CompletableFuture.allOf(window.lastSend, stored.exceptionally(_ -> ""))
                    .thenRun(() -> send(number, stored));
        }
    }

    /** Returns whether a kanban references files or payloads. A foreign message, which is not a kanban, has neither. */
    private static boolean hasFiles(Delivery delivery) {
        return !delivery.isForeign()
                && (!delivery.kanban().fileList().isEmpty() || Payloads.handedOn(delivery.kanban()) != null);
    }

    /**
     * Sends a kanban whose file transfer has completed, or dead-letters it if the transfer has failed permanently.
     *
     * @param stored holds the instance that owns the files on the other device, or an empty string if there are no
     *     files
     */
    private void send(long number, CompletableFuture<String> stored) {
        UnansweredKanban sent = unanswered.get(number);
        if (sent == null) {
            return;
        }
        switch (stored.isCompletedExceptionally() ? stored.exceptionNow() : null) {
            case null -> {
                try {
                    socket.send(message(number, sent, stored.join()));
                } catch (IOException e) {
                    // The thread that reads the answers notices the closed socket, and requeues the unanswered kanban.
                    socket.close();
                }
            }
            case UnsendableException refusal -> {
                removeUnanswered(number);
                deadLetter(sent, String.valueOf(refusal.getMessage()));
            }
            // The file connection failed. Closing returns the kanban to its queue.
            case Throwable _ -> socket.close();
        }
    }

    private Frame.KanbanMessage message(long number, UnansweredKanban sent, String fileOwner) {
        Peer.DeviceQueue queue = sent.window().queue;
        Delivery delivery = sent.delivery();
        Trail trail = delivery.trail();
        // If the queue has no fixed target, the receiver derives the target from the sender and the connection key.
        boolean byKey = queue.service().isEmpty();
        // If the message came without an ID, send the ID that was assigned when it was read, so that logs and traces
        // agree on both devices.
        var properties = delivery.hasMessageId()
                ? delivery.properties()
                : delivery.properties()
                        .builder()
                        .messageId(trail.id())
                        .correlationId(trail.flow())
                        .build();
        Map<String, @Nullable Object> packed = MessageProperties.pack(properties);
        // Mark a broadcast to the same microservice on several devices, so that each worker gives its copy a new ID.
        long receivers =
                InstanceRoutes.of(context.file().get())
                        .destinations(trail.service(), sent.key(), Math.max(1, trail.number()))
                        .stream()
                        .filter(target -> target.service().equals(queue.service()))
                        .count();
        if (receivers > 1) {
            MessageProperties.markAsCopy(packed);
        }
        return new Frame.KanbanMessage(
                number,
                queue.queue(),
                byKey ? trail.service() : queue.service(),
                byKey ? trail.number() : queue.number(),
                byKey,
                sent.key(),
                packed,
                delivery.body(),
                // Whether the body has paths that the receiver must rewrite.
                !delivery.isForeign() && (!fileOwner.isEmpty() || sent.hasDataPath()),
                fileOwner);
    }

    private void requeue(long number) {
        UnansweredKanban sent = removeUnanswered(number);
        if (sent != null) {
            sent.delivery().requeue();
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
        files.close();
        readers.close(() -> unanswered.keySet().forEach(this::requeue));
    }
}
