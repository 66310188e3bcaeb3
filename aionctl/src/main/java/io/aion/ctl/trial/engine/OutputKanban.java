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
 * @param time the event time, which rules use
 * @param at the send time, which determines the order of delivery
 * @param receiver a target that overrides {@code nextService}, named as in {@link Wiring#receivers}, or empty
 * @param work the handler's processing time, or zero if unknown
 * @param parent the input from which a stage produced this kanban; null for injected kanban and timer outputs
 */
public record OutputKanban(
        Instance sender,
        String id,
        String flow,
        Instant time,
        Instant at,
        Kanban kanban,
        String receiver,
        Duration work,
        @Nullable OutputKanban parent) {

    /** Returns the connection key, which is never empty. */
    public String key() {
        return kanban.routingConnectionKey();
    }

    /**
     * Returns whether this kanban is in a time range that starts at {@code from}. The event time decides, because it is
     * the same in the log and in a dry run. For data that was sent over 30 s after its event time, such as from a data
     * logger's file, the send time decides.
     */
    public boolean isSince(Instant from) {
        return !time.isBefore(from)
                || (!at.isBefore(from) && time.plusSeconds(30).isBefore(at));
    }

    /** Returns a copy with different content. */
    public OutputKanban withKanban(Kanban other) {
        return new OutputKanban(sender, id, flow, time, at, other, receiver, work, parent);
    }

    /** Returns a copy with a different sender. */
    public OutputKanban withSender(Instance other) {
        return new OutputKanban(other, id, flow, time, at, kanban, receiver, work, parent);
    }

    /** Formats the route so far, such as {@code press -> too-high -(raised)->}. Connection keys are in parentheses. */
    public String route() {
        Deque<String> steps = new ArrayDeque<>();
        for (OutputKanban step = this; step != null; step = step.parent) {
            String arrow = step.key().equals(Kanban.DEFAULT_KEY) ? " ->" : " -(" + step.key() + ")->";
            steps.addFirst(step.sender.service() + arrow);
        }
        return String.join(" ", steps).strip();
    }
}
