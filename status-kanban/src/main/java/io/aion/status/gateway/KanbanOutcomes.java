package io.aion.status.gateway;

import io.aion.kanban.BadKanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanbanpb.StatusKanban;
import io.aion.messaging.receiving.Delivery;
import io.aion.status.gateway.ReceiveStream.QueuedDelivery;
import io.aion.status.window.OutstandingKanban;
import io.aion.topology.Names.Instance;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a kanban is delivered to a gRPC client or moved to the dead-letter queue. A delivered kanban is
 * acknowledged once it is handled. If the client disconnects first, the kanban is suspected of having crashed the
 * client.
 */
final class KanbanOutcomes {

    private final CrashCounts crashCounts;
    private final int maxAttempts;
    private final int maxMessageBytes;
    private final MonotonicMicros clock;
    private final HandledListener listener;

    KanbanOutcomes(GatewaySettings settings, MonotonicMicros clock, HandledListener listener) {
        maxAttempts = Math.max(CrashCounts.MIN_ATTEMPTS, settings.maxAttempts());
        crashCounts = new CrashCounts(maxAttempts);
        maxMessageBytes = settings.maxMessageBytes();
        this.clock = clock;
        this.listener = listener;
    }

    /** Converts a delivery to its gRPC message. Returns empty if the kanban was dead-lettered instead. */
    Optional<QueuedDelivery> prepareOrDeadLetter(Instance instance, Delivery delivery) {
        if (crashCounts.shouldDeadLetter(instance, delivery)) {
            delivery.deadLetter(
                    "the receiving microservice disconnected " + maxAttempts + " times while it handled this kanban");
            return Optional.empty();
        }
        try {
            KanbanCodec.checkGrpcNesting(delivery.kanban());
        } catch (BadKanban e) {
            delivery.deadLetter(e.reason());
            return Optional.empty();
        }
        StatusKanban message = QueuedDelivery.messageOf(delivery);
        int bytes = message.getSerializedSize();
        if (bytes > maxMessageBytes) {
            delivery.deadLetter("the kanban has " + bytes + " bytes as a gRPC message, but the limit is "
                    + maxMessageBytes + "; put the data in a file");
            return Optional.empty();
        }
        return Optional.of(new QueuedDelivery(
                delivery, new WeakReference<>(message), bytes, crashCounts.isSuspect(instance, delivery)));
    }

    /**
     * Acknowledges handled kanban. The caller must not hold the instance's lock.
     *
     * @param isMissingFromLog whether the log does not show that this instance handled them, usually because it sent no
     *     output. The listener is then notified
     */
    void acknowledge(Instance instance, List<OutstandingKanban<Optional<Delivery>>> handled, boolean isMissingFromLog) {
        for (OutstandingKanban<Optional<Delivery>> kanban : handled) {
            // A kanban that the gateway created itself has no delivery to acknowledge.
            if (kanban.attachment.orElse(null) instanceof Delivery delivery) {
                crashCounts.recordHandled(instance, delivery);
                delivery.acknowledge();
                if (isMissingFromLog) {
                    listener.onHandledWithoutOutput(
                            instance, kanban.trail.id(), kanban.trail.flow(), clock.toWallTime(kanban.writtenAt));
                }
            }
        }
    }

    /**
     * Increments the crash count of each requeued kanban. A kanban is counted even if gRPC has not yet reported it as
     * sent, because the client may have read it and crashed before that report.
     */
    void recordDisconnect(Instance instance, List<OutstandingKanban<Optional<Delivery>>> requeued) {
        crashCounts.recordDisconnect(
                instance,
                requeued.stream().flatMap(kanban -> kanban.attachment.stream()).toList());
    }
}
