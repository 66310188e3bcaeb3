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

    private final int maxAttempts;
    private final Map<Suspect, Integer> crashCounts = new BoundedMap<>(MAX_SUSPECTS);

    /**
     * Creates the counts.
     *
     * @param maxAttempts how often a microservice may disconnect while holding the same kanban; at least {@link #MIN_ATTEMPTS}
     */
    CrashCounts(int maxAttempts) {
        this.maxAttempts = maxAttempts;
    }

    /**
     * Identifies a kanban at one instance. A kanban without an ID, as plain AMQP clients may send, is identified by the
     * hash of its body.
     */
    private record Suspect(Instance instance, String kanbanId) {

        static Suspect of(Instance instance, Delivery delivery) {
            return new Suspect(
                    instance, delivery.hasMessageId() ? delivery.trail().id() : ContentHash.of(delivery.body()));
        }
    }

    /**
     * Records a disconnect.
     *
     * @param unhandled the kanban that were delivered but not handled. A kanban uses up its last attempt only if the
     *     list contains no other
     */
    synchronized void recordDisconnect(Instance instance, List<Delivery> unhandled) {
        int maxCount = unhandled.size() == 1 ? maxAttempts : maxAttempts - 1;
        for (Delivery delivery : unhandled) {
            crashCounts.merge(
                    Suspect.of(instance, delivery), 1, (count, increment) -> Math.min(count + increment, maxCount));
        }
    }

    synchronized void recordHandled(Instance instance, Delivery delivery) {
        if (!crashCounts.isEmpty()) {
            crashCounts.remove(Suspect.of(instance, delivery));
        }
    }

    /** Returns whether this kanban has been involved in so many disconnects that it should be delivered alone. */
    synchronized boolean isSuspect(Instance instance, Delivery delivery) {
        return crashCount(instance, delivery) >= Math.max(1, maxAttempts - SOLO_ATTEMPTS);
    }

    /**
     * Returns whether the kanban has used up its attempts and must be dead-lettered. If so, also resets all counts of
     * the instance. The other kanban are then no longer suspects, and this kanban starts from zero if an operator
     * resends it.
     */
    synchronized boolean shouldDeadLetter(Instance instance, Delivery delivery) {
        if (crashCount(instance, delivery) < maxAttempts) {
            return false;
        }
        crashCounts.keySet().removeIf(suspect -> suspect.instance().equals(instance));
        return true;
    }

    private int crashCount(Instance instance, Delivery delivery) {
        return crashCounts.isEmpty() ? 0 : crashCounts.getOrDefault(Suspect.of(instance, delivery), 0);
    }
}
