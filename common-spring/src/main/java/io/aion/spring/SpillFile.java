package io.aion.spring;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the service broker notes of the kanban that wait on disk for stalled receivers. RabbitMQ counts only their packs. The file has
 * figures alone: without it, no kanban is lost.
 */
public final class SpillFile {
    private final OwnFile file;

    /** @param sendersWait whether RabbitMQ or the full queue of a stalled receiver holds senders up */
    public record State(List<Spill> spills, boolean sendersWait) {
        /** Nothing waits. */
        public static final State NONE = new State(List.of(), false);

        public State {
            spills = List.copyOf(spills);
        }

        /** The spills that have not ended. */
        public List<Spill> open() {
            return spills.stream().filter(one -> one.ended() == null).toList();
        }
    }

    /**
     * The kanban that wait outside a queue.
     *
     * @param queue the queue for which it began
     * @param target the queue that gets them: the same, unless its service was renamed
     * @param packed kanban in packs
     * @param intake newer kanban
     * @param hoursLeft until the room ends; null unless the receiver is stalled and kanban come
     */
    public record Spill(
            String queue,
            String target,
            Instant since,
            long packed,
            long intake,
            @Nullable Double hoursLeft,
            @Nullable Dropped dropped,
            @Nullable Instant ended) {
        /** All of its kanban. */
        public long kanban() {
            return packed + intake;
        }
    }

    /** Kanban that {@code whenFull: dropOldest} has dropped, and when the first and the last of them were sent. */
    public record Dropped(long kanban, Instant from, Instant to) {
        /** These and others. */
        public Dropped and(Dropped other) {
            return new Dropped(
                    kanban + other.kanban,
                    from.isBefore(other.from) ? from : other.from,
                    to.isAfter(other.to) ? to : other.to);
        }

        /** As a clause for a person. */
        public String describe() {
            return "AION has dropped " + kanban + " kanban that were sent from " + from.truncatedTo(ChronoUnit.SECONDS)
                    + " to " + to.truncatedTo(ChronoUnit.SECONDS);
        }
    }

    /** The file of this device. It lies in {@code config}, because the pod of status-kanban mounts that folder and not the whole home. */
    public SpillFile(AionHome home) {
        file = new OwnFile(home.config().resolve("spills.json"));
    }

    /** Its content; {@link State#NONE} if it is missing or damaged. */
    public State read() {
        try {
            String text = file.read();
            return text.isEmpty() ? State.NONE : JsonMapper.shared().readValue(text, State.class);
        } catch (IOException | JacksonException e) {
            return State.NONE;
        }
    }

    /** Replaces its content. */
    public void write(State state) throws IOException {
        file.write(JsonMapper.shared().writeValueAsBytes(state));
    }
}
