package io.aion.avis.userpages.pipeline;

import io.aion.avis.userpages.followed.LoggedKanban;
import io.aion.avis.userpages.followed.ShownKanban;
import io.aion.routes.InstanceRoutes;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Function;

/**
 * Holds the pending requests of a user's web page, and the latest replies. Each request starts a flow: a kanban
 * (message) and all kanban derived from it. At the limits, the oldest requests and replies are evicted. Not
 * thread-safe.
 */
public final class FlowAnswers {

    private static final int MAX_FLOWS = 1_000;
    private static final int MAX_BYTES = 2 << 20;

    private final Function<LoggedKanban, Optional<ShownKanban>> toShown;
    private final LinkedHashMap<String, AskedFlow> pending = new LinkedHashMap<>();
    private final LinkedHashMap<String, Answer> ended = new LinkedHashMap<>();
    private long bytes;

    FlowAnswers(Function<LoggedKanban, Optional<ShownKanban>> toShown) {
        this.toShown = toShown;
    }

    /** The result of a flow. {@code kanban} is empty if the flow ended without a reply. */
    public record Answer(Optional<ShownKanban> kanban) {

        int bytes() {
            return kanban.map(shown -> shown.json().length()).orElse(0);
        }
    }

    public void expect(AskedFlow flow) {
        pending.put(flow.id(), flow);
        if (pending.size() > MAX_FLOWS) {
            pending.pollFirstEntry();
        }
    }

    /** Passes a logged kanban to its flow's tracker, and returns whether the flow has ended. */
    boolean onKanban(LoggedKanban kanban, InstanceRoutes routes) {
        AskedFlow flow = pending.get(kanban.trail().flow());
        if (flow == null) {
            return false;
        }
        AskedFlow.Outcome outcome = flow.onKanban(kanban, routes);
        if (outcome == AskedFlow.Outcome.GOES_ON) {
            return false;
        }
        Answer answer = new Answer(outcome == AskedFlow.Outcome.ANSWER ? toShown.apply(kanban) : Optional.empty());
        pending.remove(flow.id());
        ended.put(flow.id(), answer);
        bytes += answer.bytes();
        while (ended.size() > MAX_FLOWS || bytes > MAX_BYTES) {
            bytes -= ended.pollFirstEntry().getValue().bytes();
        }
        return true;
    }

    public Optional<Answer> answer(String flow) {
        return Optional.ofNullable(ended.get(flow));
    }
}
