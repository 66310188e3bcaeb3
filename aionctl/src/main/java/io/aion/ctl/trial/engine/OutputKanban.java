package io.aion.ctl.trial.engine;

import io.aion.kanban.Kanban;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * An output kanban of a microservice: specified by a test, recorded, or produced by a {@link Stage}.
 *
 * @param eventTime the event time, which rules use
 * @param sentAt the send time, which determines the order of delivery
 * @param receiverOverride a target that overrides {@code nextService}, named as in {@link Wiring#receivers}, or empty
 * @param processingTime the handler's processing time, or zero if unknown
 * @param parent the input from which a stage produced this kanban; null for injected kanban and timer outputs
 */
public record OutputKanban(
        Instance sender,
        String id,
        String flow,
        Instant eventTime,
        Instant sentAt,
        Kanban kanban,
        String receiverOverride,
        Duration processingTime,
        @Nullable OutputKanban parent) {

    /** Returns the connection key, which is never empty. */
    public String connectionKey() {
        return kanban.routingConnectionKey();
    }

    /**
     * Returns whether this kanban is in a time range that starts at {@code from}. The event time decides, because it is
     * the same in the log and in a dry run. For data that was sent over 30 s after its event time, such as from a data
     * logger's file, the send time decides.
     */
    public boolean isSince(Instant from) {
        return !eventTime.isBefore(from)
                || (!sentAt.isBefore(from) && eventTime.plusSeconds(30).isBefore(sentAt));
    }

    /** Returns a copy with different content. */
    public OutputKanban withKanban(Kanban newKanban) {
        return new OutputKanban(
                sender, id, flow, eventTime, sentAt, newKanban, receiverOverride, processingTime, parent);
    }

    /** Returns a copy with a different sender. */
    public OutputKanban withSender(Instance newSender) {
        return new OutputKanban(
                newSender, id, flow, eventTime, sentAt, kanban, receiverOverride, processingTime, parent);
    }

    /** Formats the route so far, such as {@code press -> too-high -(raised)->}. Connection keys are in parentheses. */
    public String formatRoute() {
        Deque<String> steps = new ArrayDeque<>();
        for (OutputKanban step = this; step != null; step = step.parent) {
            String arrow =
                    step.connectionKey().equals(Kanban.DEFAULT_KEY) ? " ->" : " -(" + step.connectionKey() + ")->";
            steps.addFirst(step.sender.service() + arrow);
        }
        return String.join(" ", steps).strip();
    }
}
