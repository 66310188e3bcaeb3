package io.aion.avis.userpages.pipeline;

import io.aion.avis.userpages.followed.LoggedKanban;
import io.aion.avis.userpages.followed.ShownKanban;
import io.aion.routes.InstanceRoutes;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Function;

/**
 * Holds the pending requests of a user-defined web page, and the latest replies. Each request starts a flow, which
 * consists of the request's kanban and all kanban derived from it. When a limit is exceeded, the oldest requests or
 * replies are evicted. Not thread-safe.
 */
public final class FlowReplies {

    private static final int MAX_FLOWS = 1_000;
    private static final int MAX_REPLY_BYTES = 2 << 20;

    private final Function<LoggedKanban, Optional<ShownKanban>> toPageKanban;
    private final LinkedHashMap<String, ReplyTracker> pendingFlows = new LinkedHashMap<>();
    private final LinkedHashMap<String, FlowResult> results = new LinkedHashMap<>();
    private long replyBytes;

    FlowReplies(Function<LoggedKanban, Optional<ShownKanban>> toPageKanban) {
        this.toPageKanban = toPageKanban;
    }

    /** The result of a flow. {@code kanban} is empty if the flow ended without a reply. */
    public record FlowResult(Optional<ShownKanban> kanban) {

        int sizeInBytes() {
            return kanban.map(reply -> reply.json().length()).orElse(0);
        }
    }

    public void track(ReplyTracker tracker) {
        pendingFlows.put(tracker.flowId(), tracker);
        if (pendingFlows.size() > MAX_FLOWS) {
            pendingFlows.pollFirstEntry();
        }
    }

    /** Passes a logged kanban to its flow's tracker, and returns whether the flow has ended. */
    boolean onKanban(LoggedKanban kanban, InstanceRoutes routes) {
        ReplyTracker tracker = pendingFlows.get(kanban.trail().flow());
        if (tracker == null) {
            return false;
        }
        ReplyTracker.FlowOutcome outcome = tracker.onKanban(kanban, routes);
        if (outcome == ReplyTracker.FlowOutcome.GOES_ON) {
            return false;
        }
        FlowResult result = new FlowResult(
                outcome == ReplyTracker.FlowOutcome.ANSWER ? toPageKanban.apply(kanban) : Optional.empty());
        pendingFlows.remove(tracker.flowId());
        results.put(tracker.flowId(), result);
        replyBytes += result.sizeInBytes();
        while (results.size() > MAX_FLOWS || replyBytes > MAX_REPLY_BYTES) {
            replyBytes -= results.pollFirstEntry().getValue().sizeInBytes();
        }
        return true;
    }

    public Optional<FlowResult> result(String flowId) {
        return Optional.ofNullable(results.get(flowId));
    }
}
