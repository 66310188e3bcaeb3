package io.aion.ctl.trial.engine;

import io.aion.kanban.Kanban;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A kanban that a microservice has finished: made up, recorded, or made by a {@link Stage}.
 *
 * @param time its own time, by which rules decide
 * @param at when it was sent; a receiver gets its kanban in this order
 * @param receiver where it goes regardless of {@code nextService}, named as {@link Wiring#receivers} does; else empty
 * @param work how long its handler took; zero where that is not known
 * @param parent what a stage made it from; null for a given one, and for one that only time has caused
 */
public record Finished(
        Instance sender,
        String id,
        String flow,
        Instant time,
        Instant at,
        Kanban kanban,
        String receiver,
        Duration work,
        @Nullable Finished parent) {

    /** Its connection key, never empty. */
    public String key() {
        return kanban.routingConnectionKey();
    }

    /**
     * Whether it belongs to a span that begins then. The own time decides, because it is the same in the log and in a trial. Only a kanban
     * about a much earlier time, as from a logger's file, counts by when it was sent.
     */
    public boolean isSince(Instant from) {
        return !time.isBefore(from)
                || (!at.isBefore(from) && time.plusSeconds(30).isBefore(at));
    }

    /** The same with other content. */
    public Finished with(Kanban other) {
        return new Finished(sender, id, flow, time, at, other, receiver, work, parent);
    }

    /** The same from a sender with another name. */
    public Finished from(Instance other) {
        return new Finished(other, id, flow, time, at, kanban, receiver, work, parent);
    }

    /** The way that it took, as {@code press -> too-high -(raised)->}. */
    public String way() {
        Deque<String> steps = new ArrayDeque<>();
        for (Finished step = this; step != null; step = step.parent) {
            String arrow = step.key().equals(Kanban.DEFAULT_KEY) ? " ->" : " -(" + step.key() + ")->";
            steps.addFirst(step.sender.service() + arrow);
        }
        return String.join(" ", steps).strip();
    }
}
