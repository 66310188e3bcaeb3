package io.aion.sweeper.erase;

import java.util.Objects;

/**
 * The amount of data erased so far.
 *
 * @param files number of files
 * @param bytes total size of these files
 * @param kanban number of entries of the kanban log
 * @param parked number of kanban in the queues {@code dead} and {@code unrouted}
 * @param statics number of static kanban (values stored under a topic)
 * @param lines number of log lines
 * @param states number of entries in the stored states of rules, such as alarms
 */
public record ErasedCounts(long files, long bytes, long kanban, long parked, long statics, long lines, Long states) {

    static final ErasedCounts ZERO = new ErasedCounts(0, 0, 0, 0, 0, 0, 0L);

    /** Defaults {@code states} to 0, because erasures stored by an earlier release lack that field. */
    public ErasedCounts {
        states = Objects.requireNonNullElse(states, 0L);
    }

    ErasedCounts plus(ErasedCounts other) {
        return new ErasedCounts(
                files + other.files,
                bytes + other.bytes,
                kanban + other.kanban,
                parked + other.parked,
                statics + other.statics,
                lines + other.lines,
                states + other.states);
    }
}
