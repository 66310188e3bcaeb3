package io.aion.status.gateway;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.kanbanpb.StatusKanban;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.status.gateway.ReceiveStream.QueuedDelivery;
import io.aion.status.window.DeliveryLedger;
import io.aion.status.window.OutstandingKanban;
import io.aion.status.window.PendingOutput;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import io.aion.topology.OutputRoutingKey;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the gRPC side of one instance: its receive streams, the kanban delivered on them, and its sender. The gRPC
 * API has no acknowledgements, so a {@link DeliveryLedger} infers from outputs and timeouts which kanban have been
 * handled, and this class acknowledges them to RabbitMQ. Streams are written under the lock, and kanban are
 * acknowledged after releasing it.
 *
 * <p>A stream's <em>window</em> limits the kanban that are delivered but not yet handled. A kanban is a
 * <em>suspect</em> if the microservice has repeatedly disconnected while holding it. Suspects are not delivered
 * together with normal kanban. A <em>start kanban</em> is an initial kanban that a microservice can request when it
 * starts.
 */
final class InstanceSession {

    private static final Logger LOG = LoggerFactory.getLogger(InstanceSession.class);

    private final Instance instance;
    private final GatewayConnections connections;
    private final GatewaySettings settings;
    private final KanbanOutcomes outcomes;

    /**
     * Tracks the outstanding kanban with their RabbitMQ deliveries. A start kanban has no delivery, because the gateway
     * creates it.
     */
    private final DeliveryLedger<Optional<Delivery>> ledger;

    private final Map<Long, ReceiveStream> streams = new LinkedHashMap<>();
    /** Opened on the first send, because many instances only receive. */
    private @Nullable KanbanSender sender;

    private volatile boolean hasReceivedKanban;
    private final RoundingWarning roundingWarning;
    private volatile long lastUsedNanos = System.nanoTime();

    InstanceSession(
            Instance instance, GatewayConnections connections, GatewaySettings settings, KanbanOutcomes outcomes) {
        this.instance = instance;
        roundingWarning = new RoundingWarning(instance);
        this.connections = connections;
        this.settings = settings;
        this.outcomes = outcomes;
        ledger = new DeliveryLedger<>(instance.service(), instance.number(), settings.deliveryLimits());
    }

    /**
     * Opens a receive stream. Must be called before the gRPC handler returns, because it sets the observer's callbacks.
     *
     * @param needsStartKanban whether to deliver a start kanban
     */
    ReceiveStream openStream(
            long id, ServerCallStreamObserver<StatusKanban> observer, String deviceName, boolean needsStartKanban) {
        ReceiveStream stream = new ReceiveStream(id, observer);
        // With a threshold of one byte, "ready" means that everything written has been sent.
        observer.setOnReadyThreshold(1);
        observer.setOnReadyHandler(() -> onReady(stream));
        synchronized (this) {
            ledger.recordConnect();
            streams.put(id, stream);
            if (needsStartKanban) {
                deliverStartKanban(stream);
            }
        }
        KanbanReader reader = connections.openReader(instance, deviceName, delivery -> enqueue(stream, delivery));
        boolean hasEnded;
        synchronized (this) {
            stream.setReader(reader);
            hasEnded = stream.hasEnded();
        }
        if (hasEnded) {
            ReceiveStream.closeAndRequeue(reader);
        }
        return stream;
    }

    /**
     * Ends a stream and requeues its unhandled kanban.
     *
     * @param status the status for the client, or {@code null} if the client has disconnected or reported a failure
     */
    void endStream(ReceiveStream stream, @Nullable Status status) {
        KanbanReader reader;
        synchronized (this) {
            if (streams.remove(stream.id) == null) {
                return;
            }
            List<OutstandingKanban<Optional<Delivery>>> requeued;
            if (status == null) {
                requeued = ledger.recordDisconnect(stream.id);
                outcomes.recordDisconnect(instance, requeued);
            } else {
                requeued = ledger.recordStreamEnd(stream.id);
            }
            reader = stream.end(status);
            LOG.info(
                    "{} stopped receiving; {} kanban were returned to its queue",
                    Names.instanceName(instance.service(), instance.number()),
                    requeued.size());
        }
        touch();
        ReceiveStream.closeAndRequeue(reader);
    }

    void endAllStreams(Status status) {
        copyOfStreams().forEach(stream -> endStream(stream, status));
    }

    /** Handles the microservice's terminate request by ending its streams normally. */
    void terminate() {
        runLockedThenAck(handled -> {
            streams.values().forEach(this::recordIfFlushed);
            handled.addAll(ledger.recordTerminate());
        });
        endAllStreams(Status.OK);
    }

    /**
     * Sends an output of the microservice.
     *
     * @param contentHash the hash of the message, used to recognize retries
     * @param deadlineNanos a {@link System#nanoTime()} value
     * @return the confirm; see {@link GatewayConnections#send}
     */
    CompletableFuture<Void> send(PublishTarget target, OutboundKanban outbound, String contentHash, long deadlineNanos)
            throws InterruptedException {
        PendingOutput<Optional<Delivery>> output;
        KanbanSender currentSender;
        synchronized (this) {
            currentSender = sender == null ? connections.openSender() : sender;
            sender = currentSender;
            output = ledger.recordOutput(contentHash, () -> KanbanId.newFlowId(connections.clock()), nowMicros());
        }
        CompletableFuture<Void> confirm;
        try {
            confirm = connections.send(
                    currentSender,
                    target,
                    outbound,
                    connections.monotonicClock().withWallTimes(output.trail()),
                    deadlineNanos);
        } catch (RuntimeException | InterruptedException e) {
            // Record the output as unconfirmed.
            onConfirm(output, false, false);
            throw e;
        }
        // A client may send with another instance's number. The log then attributes the output to that other instance.
        boolean isLoggedForOther = OutputRoutingKey.parse(target.routingKey())
                .filter(key -> key.number() != instance.number())
                .isPresent();
        return confirm.whenComplete((_, failure) -> onConfirm(output, failure == null, isLoggedForOther));
    }

    /** Acknowledges the kanban whose timeout has expired and delivers waiting ones. Called periodically. */
    void tick() {
        runLockedThenAck(handled -> {
            streams.values().forEach(this::recordIfFlushed);
            handled.addAll(ledger.expire(nowMicros()));
            streams.values().forEach(stream -> deliverWaiting(stream, handled));
        });
    }

    /** Marks the session as in use, which postpones its removal. */
    void touch() {
        lastUsedNanos = System.nanoTime();
    }

    /**
     * Returns whether a kanban from the instance's queue has arrived. If so, the service broker knows the instance,
     * even if {@code services.yml} no longer lists it.
     */
    boolean hasReceivedKanban() {
        return hasReceivedKanban;
    }

    /** Returns whether the instance has no stream and has been unused for longer than the given time. */
    boolean isIdle(long timeoutNanos) {
        return System.nanoTime() - lastUsedNanos > timeoutNanos
                && copyOfStreams().isEmpty();
    }

    void close() {
        endAllStreams(Status.UNAVAILABLE.withDescription("status-kanban is stopping; connect again"));
        KanbanSender currentSender;
        synchronized (this) {
            currentSender = sender;
            sender = null;
        }
        if (currentSender != null) {
            currentSender.close();
        }
    }

    private void deliverStartKanban(ReceiveStream stream) {
        Kanban kanban =
                StartKanban.of(instance, settings.dataDir(), connections.clock().instant());
        // A trail holds a kanban's IDs and timestamps. The last argument is the time of sending, where 0 means
        // "absent".
        Trail trail = Trail.first(KanbanId.newFlowId(connections.clock()), instance.service(), instance.number(), 0);
        StatusKanban message = KanbanCodec.toProto(kanban);
        ledger.recordStartKanban(stream.id, Optional.empty(), message.getSerializedSize(), trail, nowMicros());
        stream.write(message);
    }

    /** Queues a delivery for the stream. Called on the reader's thread. */
    private void enqueue(ReceiveStream stream, Delivery delivery) {
        Optional<QueuedDelivery> queued = outcomes.prepareOrDeadLetter(instance, delivery);
        if (queued.isEmpty()) {
            return;
        }
        hasReceivedKanban = true;
        roundingWarning.warnIfRounded(delivery);
        runLockedThenAck(handled -> {
            if (!stream.hasEnded()) {
                stream.waitingDeliveries.add(queued.get());
                deliverWaiting(stream, handled);
            }
        });
    }

    private void onReady(ReceiveStream stream) {
        runLockedThenAck(handled -> {
            recordIfFlushed(stream);
            deliverWaiting(stream, handled);
        });
    }

    /**
     * Records the outcome of an output. If it was confirmed, acknowledges the input that it answers.
     *
     * @param isLoggedForOther whether the log attributes the output to another instance. The log then does not show
     *     that this instance handled the input, so the {@link HandledListener} is notified instead
     */
    private void onConfirm(PendingOutput<Optional<Delivery>> output, boolean isConfirmed, boolean isLoggedForOther) {
        List<OutstandingKanban<Optional<Delivery>>> answeredInputs = List.of();
        synchronized (this) {
            if (isConfirmed) {
                answeredInputs = ledger.recordConfirm(output, nowMicros());
            } else {
                ledger.recordUnconfirmed(output);
            }
        }
        outcomes.acknowledge(instance, answeredInputs, isLoggedForOther);
        if (isConfirmed) {
            runLockedThenAck(handled -> streams.values().forEach(stream -> deliverWaiting(stream, handled)));
        }
    }

    /**
     * Runs a task under the lock. The task adds to the given list the kanban that count as handled without an output,
     * and this method acknowledges them after releasing the lock.
     */
    private void runLockedThenAck(Consumer<List<OutstandingKanban<Optional<Delivery>>>> task) {
        List<OutstandingKanban<Optional<Delivery>>> handled = new ArrayList<>();
        synchronized (this) {
            task.accept(handled);
        }
        // The log has no record of a kanban without an output, so pass true to notify the listener.
        outcomes.acknowledge(instance, handled, true);
    }

    private void recordIfFlushed(ReceiveStream stream) {
        if (!stream.hasEnded() && stream.isFlushed()) {
            ledger.recordFlush(stream.id);
        }
    }

    /**
     * Writes waiting kanban to the stream as far as the transport and the window allow. The caller must hold the lock.
     */
    private void deliverWaiting(ReceiveStream stream, List<OutstandingKanban<Optional<Delivery>>> handled) {
        while (!stream.hasEnded() && !stream.waitingDeliveries.isEmpty() && stream.isFlushed()) {
            ledger.recordFlush(stream.id);
            QueuedDelivery next = stream.waitingDeliveries.element();
            if (ledger.mayDeliver(stream.id, next.sizeBytes(), next.isSuspect(), nowMicros())) {
                stream.waitingDeliveries.remove();
                deliver(stream, next);
            } else {
                // If the microservice does not answer every kanban, the oldest ones count as handled to make room.
                List<OutstandingKanban<Optional<Delivery>>> evicted =
                        ledger.makeRoom(stream.id, next.sizeBytes(), nowMicros());
                if (evicted.isEmpty()) {
                    return;
                }
                handled.addAll(evicted);
            }
        }
    }

    private void deliver(ReceiveStream stream, QueuedDelivery next) {
        Delivery delivery = next.delivery();
        ledger.recordDelivery(
                stream.id, Optional.of(delivery), next.sizeBytes(), delivery.trail(), next.isSuspect(), nowMicros());
        stream.write(next.message());
    }

    private synchronized List<ReceiveStream> copyOfStreams() {
        return List.copyOf(streams.values());
    }

    private long nowMicros() {
        return connections.monotonicClock().now();
    }
}
