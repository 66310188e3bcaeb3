package io.aion.status.gateway;

import io.aion.kanban.BadKanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanbanpb.StatusKanban;
import io.aion.messaging.receiving.Delivery;
import io.aion.status.gateway.ReceiveStream.Next;
import io.aion.status.window.Handed;
import io.aion.topology.Names.Instance;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;

/** What becomes of kanban before and after they are in a window: handed out or parked, handled, held against. */
final class KanbanOutcomes {

    private final CrashCounts strikes;
    private final int attempts;
    private final int maxMessageBytes;
    private final SteadyMicros moments;
    private final Handled listener;

    KanbanOutcomes(GatewaySettings settings, SteadyMicros moments, Handled listener) {
        attempts = Math.max(CrashCounts.FEWEST, settings.attempts());
        strikes = new CrashCounts(attempts);
        maxMessageBytes = settings.maxMessageBytes();
        this.moments = moments;
        this.listener = listener;
    }

    /** Its form on the wire; empty where it has been parked instead. */
    Optional<Next> admit(Instance instance, Delivery delivery) {
        if (strikes.out(instance, delivery)) {
            delivery.park("its microservice went away " + attempts + " times before it had handled this kanban");
            return Optional.empty();
        }
        try {
            KanbanCodec.checkForGrpc(delivery.kanban());
        } catch (BadKanban e) {
            delivery.park(e.reason());
            return Optional.empty();
        }
        StatusKanban message = Next.messageOf(delivery);
        int bytes = message.getSerializedSize();
        if (bytes > maxMessageBytes) {
            delivery.park("it has " + bytes + " bytes as a message of gRPC, which takes " + maxMessageBytes
                    + "; put the data in a file");
            return Optional.empty();
        }
        return Optional.of(
                new Next(delivery, new WeakReference<>(message), bytes, strikes.suspect(instance, delivery)));
    }

    /**
     * These are handled; to be called without the lock of their instance.
     *
     * @param silently without an answer: the log has nothing of them
     */
    void handled(Instance instance, List<Handed<Optional<Delivery>>> handled, boolean silently) {
        for (Handed<Optional<Delivery>> one : handled) {
            if (one.item.orElse(null) instanceof Delivery delivery) {
                strikes.handled(instance, delivery);
                delivery.handled();
                if (silently) {
                    listener.silently(instance, one.trail.id(), one.trail.flow(), moments.date(one.written));
                }
            }
        }
    }

    /**
     * Its client went away over one of these. Maybe over one of which the transport has not said yet that it took it: a
     * client can read a kanban and die of it before that is heard.
     */
    void blame(Instance instance, List<Handed<Optional<Delivery>>> back) {
        strikes.wentAway(
                instance, back.stream().flatMap(one -> one.item.stream()).toList());
    }
}
