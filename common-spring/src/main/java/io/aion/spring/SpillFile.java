package io.aion.spring;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the service broker's statistics about spills, the disk buffers of stalled receivers. A spill bundles many
 * kanban into each RabbitMQ message (a pack), so RabbitMQ's message counts do not tell how many kanban it holds. Losing
 * this file loses no kanban.
 */
public final class SpillFile {
    private final AtomicFile file;

    /**
     * The state of all spills.
     *
     * @param sendersWait whether RabbitMQ or a stalled receiver's full queue is blocking senders
     */
    public record State(List<Spill> spills, boolean sendersWait) {
        /** The state without spills. */
        public static final State NONE = new State(List.of(), false);

        public State {
            spills = List.copyOf(spills);
        }

        /** Returns the spills that have not ended. */
        public List<Spill> activeSpills() {
            return spills.stream().filter(spill -> spill.ended() == null).toList();
        }
    }

    /**
     * The disk buffer of one queue.
     *
     * @param queue the queue for which it was created
     * @param target the queue that will receive its kanban; differs only after a rename
     * @param packed the number of kanban in packs
     * @param intake the number of newer kanban that are not packed yet, and so still wait in the spill's intake queue
     * @param hoursLeft the time until the buffer is full; null unless the receiver is stalled and kanban are arriving
     * @param dropped the kanban dropped because the buffer was full; null if there are none
     * @param ended when the spill ended; null while it is in use
     */
    public record Spill(
            String queue,
            String target,
            Instant since,
            long packed,
            long intake,
            @Nullable Double hoursLeft,
            @Nullable DroppedKanban dropped,
            @Nullable Instant ended) {
        /** Returns the total number of kanban. */
        public long totalKanban() {
            return packed + intake;
        }
    }

    /**
     * The kanban that {@code whenFull: dropOldest} has dropped.
     *
     * @param kanban their number
     * @param from when the first of them was sent
     * @param to when the last of them was sent
     */
    public record DroppedKanban(long kanban, Instant from, Instant to) {
        /** Returns the combined count and time range. */
        public DroppedKanban plus(DroppedKanban other) {
            return new DroppedKanban(
                    kanban + other.kanban,
                    from.isBefore(other.from) ? from : other.from,
                    to.isAfter(other.to) ? to : other.to);
        }

        /** Describes the loss for the operator. */
        public String describe() {
            return "AION has dropped " + kanban + " kanban that were sent from " + from.truncatedTo(ChronoUnit.SECONDS)
                    + " to " + to.truncatedTo(ChronoUnit.SECONDS);
        }
    }

    /** Refers to this device's file. It is in {@code config}, because status-kanban's pod mounts only that folder. */
    public SpillFile(AionHome home) {
        file = new AtomicFile(home.config().resolve("spills.json"));
    }

    /** Returns the stored state, or {@link State#NONE} if the file is missing or corrupt. */
    public State read() {
        return file.readJsonIfValid(State.class).orElse(State.NONE);
    }

    /** Replaces the stored state. */
    public void write(State state) throws IOException {
        file.writeJson(state);
    }
}
