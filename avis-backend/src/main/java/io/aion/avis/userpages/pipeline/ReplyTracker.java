package io.aion.avis.userpages.pipeline;

import io.aion.avis.userpages.followed.LoggedKanban;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.topology.OutputRoutingKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the reply to a kanban (message) that a user-defined web page has sent, or detects that there is none. The
 * tracker follows the flow in the kanban log. A flow is the sent kanban and all kanban derived from it.
 *
 * <p>A step is the handling of one kanban by one of its receivers. Once all steps have ended without a reply, no reply
 * can come. The flow's kanban may arrive in any order. Not thread-safe.
 */
public final class ReplyTracker {

    /** The most steps to track. In a longer flow, a reply is still found, but the lack of a reply is not detected. */
    private static final int MAX_STEPS = 100;

    private final String flowId;
    private final String replyService;
    private final Set<Step> expectedSteps = new HashSet<>();
    private final Set<Step> handledSteps = new HashSet<>();
    /** Whether the lack of a reply can no longer be detected, because the flow is too long or has left this device. */
    private boolean untrackable;

    private boolean firstStepOnly;

    /**
     * Starts tracking a flow.
     *
     * @param flowId the id of the sent kanban, which is also the flow's id
     * @param service the microservice to which the kanban was sent
     * @param replyService the microservice that must reply, or empty for any
     */
    public ReplyTracker(String flowId, String service, int instanceNumber, String replyService) {
        this.flowId = flowId;
        this.replyService = replyService;
        expectedSteps.add(new Step(flowId, service, instanceNumber));
    }

    /** Creates a tracker that ends without a reply as soon as instance 1 of the microservice has handled the kanban. */
    public static ReplyTracker forFirstStep(String flowId, String service) {
        ReplyTracker tracker = new ReplyTracker(flowId, service, 1, "");
        tracker.firstStepOnly = true;
        return tracker;
    }

    /** The handling of one kanban by one instance. */
    private record Step(String kanbanId, String service, int instanceNumber) {}

    /** The state of the flow after one of its kanban has been processed. */
    enum FlowOutcome {
        /** A reply may still come. */
        GOES_ON,
        /** This kanban is the reply. */
        ANSWER,
        /** All kanban of the flow were handled, and none was a reply. */
        NO_ANSWER
    }

    public String flowId() {
        return flowId;
    }

    /**
     * Processes a log record of this flow. The record is usually a microservice's output. If {@code entry()} is null,
     * it is a receipt, which states that the microservice handled a kanban without output.
     *
     * <p>An output that has no receivers is the reply, if its sender matches {@link #replyService}. The receivers of
     * any other output become expected steps.
     */
    FlowOutcome onKanban(LoggedKanban kanban, InstanceRoutes routes) {
        OutputRoutingKey key = kanban.key();
        if (kanban.entry() != null && !firstStepOnly) {
            List<Destination> receivers = routes.destinations(kanban.service(), key.connectionKey(), key.number());
            if (!key.device().isEmpty() || !receivers.stream().allMatch(Destination::isLocal)) {
                // The local log does not show the steps on another device, but a reply may still come back.
                untrackable = true;
            } else if (receivers.isEmpty() && (replyService.isEmpty() || replyService.equals(kanban.service()))) {
                return FlowOutcome.ANSWER;
            } else if (!untrackable) {
                receivers.forEach(receiver -> expectedSteps.add(
                        new Step(kanban.trail().id(), receiver.service(), receiver.instanceNumber())));
            }
        }
        // A handled step is normally in both sets, hence the factor 2.
        untrackable |= expectedSteps.size() + handledSteps.size() > 2 * MAX_STEPS;
        if (untrackable) {
            return FlowOutcome.GOES_ON;
        }
        // A record names its inputs as parents, which proves that its sender has handled them.
        kanban.trail().parents().forEach(parent -> handledSteps.add(new Step(parent, kanban.service(), key.number())));
        return handledSteps.containsAll(expectedSteps) ? FlowOutcome.NO_ANSWER : FlowOutcome.GOES_ON;
    }
}
