package io.aion.status.cycle;

/**
 * Determines which cycles of one instance are late, and keeps counts per second. A cycle is the period within which a
 * microservice must send or handle each kanban. The times come from the kanban log.
 */
sealed interface CycleCounter permits SourceCycles, ReceiverCycles {

    /**
     * An instance counts as being at a standstill once it has been inactive for one cycle plus this many microseconds.
     */
    long STANDSTILL_MICROS = 1_000_000;

    /**
     * Counts the cycles for which no kanban has appeared in the log.
     *
     * @param readUntil the time up to which the log has been read
     */
    void countMissing(long readUntil);
}
