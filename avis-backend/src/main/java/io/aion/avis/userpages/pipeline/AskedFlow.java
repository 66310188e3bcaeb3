package io.aion.avis.userpages.pipeline;

import io.aion.avis.userpages.followed.LoggedKanban;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.topology.FinishedKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides what the flow of a page's kanban ends in. The order in which it sees the flow's kanban does not matter. Not thread-safe. */
public final class AskedFlow {

    /** A longer flow can still have an answer. It is only not found out that it has none. */
    private static final int MAX_STEPS = 100;

    private final String id;
    private final String from;
    private final Set<Step> expected = new HashSet<>();
    private final Set<Step> handled = new HashSet<>();
    private boolean unknowable;
    private boolean firstStepOnly;

    /** @param from the microservice whose kanban is the answer; empty for any */
    public AskedFlow(String id, String service, int number, String from) {
        this.id = id;
        this.from = from;
        expected.add(new Step(id, service, number));
    }

    /** Ends, without an answer, when the first instance of the microservice has handled the kanban. */
    public static AskedFlow firstStep(String id, String service) {
        AskedFlow flow = new AskedFlow(id, service, 1, "");
        flow.firstStepOnly = true;
        return flow;
    }

    /** An instance handles a kanban. */
    private record Step(String kanban, String service, int number) {}

    /** What is known after one more kanban of the flow. */
    enum Outcome {
        GOES_ON,
        /** This kanban is the answer. */
        ANSWER,
        /** Every kanban of the flow is handled, and none was an answer. */
        NO_ANSWER
    }

    public String id() {
        return id;
    }

    Outcome see(LoggedKanban kanban, InstanceRoutes routes) {
        FinishedKey key = kanban.key();
        if (kanban.entry() != null && !firstStepOnly) {
            List<Destination> next = routes.targets(kanban.service(), key.connectionKey(), key.number());
            if (!key.device().isEmpty() || !next.stream().allMatch(Destination::local)) {
                // This log does not show what another device does, but the flow may come back.
                unknowable = true;
            } else if (next.isEmpty() && (from.isEmpty() || from.equals(kanban.service()))) {
                return Outcome.ANSWER;
            } else if (!unknowable) {
                next.forEach(to -> expected.add(new Step(kanban.trail().id(), to.service(), to.number())));
            }
        }
        unknowable |= expected.size() + handled.size() > 2 * MAX_STEPS;
        if (unknowable) {
            return Outcome.GOES_ON;
        }
        kanban.trail().parents().forEach(parent -> handled.add(new Step(parent, kanban.service(), key.number())));
        return handled.containsAll(expected) ? Outcome.NO_ANSWER : Outcome.GOES_ON;
    }
}
