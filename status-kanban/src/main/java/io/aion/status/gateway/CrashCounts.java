package io.aion.status.gateway;

import io.aion.messaging.receiving.Delivery;
import io.aion.programs.ContentHash;
import io.aion.status.board.BoundedMap;
import io.aion.topology.Names.Instance;
import java.util.List;
import java.util.Map;

/**
 * Detects kanban that crash a microservice. For each kanban, it counts how often the microservice disconnected before
 * handling it. gRPC does not reveal which kanban was the cause. A kanban is therefore moved to the dead-letter queue
 * only after a crash during which it was the only one delivered.
 */
final class CrashCounts {

    /**
     * The maximum number of tracked kanban. It is ample: 64 receivers with 64 unhandled kanban each hold only 4,096.
     */
    private static final int MAX_SUSPECTS = 10_000;
    /**
     * The lowest usable attempt limit. The first disconnect may involve several kanban, so a second attempt is needed
     * to identify the cause.
     */
    static final int MIN_ATTEMPTS = 2;
    /**
     * The number of final attempts in which the kanban is delivered alone. The first disconnects are usually just
     * restarts.
     */
    private static final int SOLO_ATTEMPTS = 2;

    private final int attempts;
    private final Map<Suspect, Integer> crashes = new BoundedMap<>(MAX_SUSPECTS);

    /**
     * Creates the counts.
     *
     * @param attempts how often a microservice may disconnect while holding the same kanban; at least {@link #MIN_ATTEMPTS}
     */
    CrashCounts(int attempts) {
        this.attempts = attempts;
    }

    /**
     * Identifies a kanban at one instance. A kanban without an ID, as plain AMQP clients may send, is identified by the
     * hash of its body.
     */
    private record Suspect(Instance instance, String mark) {

        static Suspect of(Instance instance, Delivery delivery) {
            return new Suspect(instance, delivery.hasMessageId() ? delivery.trail().id() : ContentHash.of(delivery.body()));
        }
    }

    /**
     * Records a disconnect.
     *
     * @param held the kanban that were delivered but not handled. A kanban uses up its last attempt only if it is alone
     *     in this list
     */
    synchronized void recordDisconnect(Instance instance, List<Delivery> held) {
        int max = held.size() == 1 ? attempts : attempts - 1;
        for (Delivery delivery : held) {
            crashes.merge(Suspect.of(instance, delivery), 1, (before, one) -> Math.min(before + one, max));
        }
    }

    synchronized void handled(Instance instance, Delivery delivery) {
        if (!crashes.isEmpty()) {
            crashes.remove(Suspect.of(instance, delivery));
        }
    }

    /** Returns whether this kanban has been involved in so many disconnects that it should be delivered alone. */
    synchronized boolean isSuspect(Instance instance, Delivery delivery) {
        return count(instance, delivery) >= Math.max(1, attempts - SOLO_ATTEMPTS);
    }

    /**
     * Returns whether the kanban has used up its attempts and must be dead-lettered. If so, also resets all counts of
     * the instance. That clears the other suspects, and lets an operator resend this kanban.
     */
    synchronized boolean shouldGiveUp(Instance instance, Delivery delivery) {
        if (count(instance, delivery) < attempts) {
            return false;
        }
        crashes.keySet().removeIf(suspect -> suspect.instance().equals(instance));
        return true;
    }

    private int count(Instance instance, Delivery delivery) {
        return crashes.isEmpty() ? 0 : crashes.getOrDefault(Suspect.of(instance, delivery), 0);
    }
}
