package io.aion.status.gateway;

import io.aion.messaging.receiving.Delivery;
import io.aion.programs.ContentHash;
import io.aion.status.board.Recent;
import io.aion.topology.Names.Instance;
import java.util.List;
import java.util.Map;

/**
 * How often a microservice has gone away over which kanban. gRPC tells no more than that its stream ended while it had
 * these; after so many times it is the fault of the one that it had alone.
 */
final class CrashCounts {

    /** Kanban that somebody has gone away over and that were not handled since: 64 receivers with a full window have 4,096. */
    private static final int REMEMBERED = 10_000;
    /** One end with several kanban in hand does not tell which of them was the cause. */
    static final int FEWEST = 2;
    /** So many of the attempts are made with the kanban alone: the first ends are most often those of a restart. */
    private static final int ALONE = 2;

    private final int attempts;
    private final Map<Suspect, Integer> strikes = new Recent<>(REMEMBERED);

    /** @param attempts how often it may go away over the same kanban, at least {@link #FEWEST} */
    CrashCounts(int attempts) {
        this.attempts = attempts;
    }

    /**
     * What is known again: another instance's copy of a kanban is its own. One without an id, as a RabbitMQ client may send
     * it, is known by its body.
     */
    private record Suspect(Instance instance, String mark) {

        static Suspect of(Instance instance, Delivery delivery) {
            return new Suspect(instance, delivery.named() ? delivery.trail().id() : ContentHash.of(delivery.body()));
        }
    }

    /** @param had all that it had; only one that it had alone can reach the last strike */
    synchronized void wentAway(Instance instance, List<Delivery> had) {
        int most = had.size() == 1 ? attempts : attempts - 1;
        for (Delivery delivery : had) {
            strikes.merge(Suspect.of(instance, delivery), 1, (before, one) -> Math.min(before + one, most));
        }
    }

    synchronized void handled(Instance instance, Delivery delivery) {
        if (!strikes.isEmpty()) {
            strikes.remove(Suspect.of(instance, delivery));
        }
    }

    /** Whether it went away so often over this one that it should have it alone next time. */
    synchronized boolean suspect(Instance instance, Delivery delivery) {
        return count(instance, delivery) >= Math.max(1, attempts - ALONE);
    }

    /**
     * Whether to give it up; if so the count begins anew, for when somebody sends it again, and so does that of the others
     * that the microservice had with it.
     */
    synchronized boolean out(Instance instance, Delivery delivery) {
        if (count(instance, delivery) < attempts) {
            return false;
        }
        strikes.keySet().removeIf(suspect -> suspect.instance().equals(instance));
        return true;
    }

    private int count(Instance instance, Delivery delivery) {
        return strikes.isEmpty() ? 0 : strikes.getOrDefault(Suspect.of(instance, delivery), 0);
    }
}
