package io.aion.replicator.retention;

import io.aion.replicator.store.LogSize;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The plan of one sweep: the kanban to remove from the log, so that it stays within its retention limits.
 *
 * @param cutoffMicros the time before which all kanban are removed, in epoch microseconds
 * @param excessCount the number of kanban beyond the count and size limits. At least this many are removed, oldest first
 */
record RetentionPlan(long cutoffMicros, long excessCount) {

    /** Computes what must be removed to meet the limits. Excess bytes are converted to kanban by their average size. */
    static RetentionPlan of(LogSize size, RetentionLimits limits, Instant now) {
        long cutoffMicros = ChronoUnit.MICROS.between(Instant.EPOCH, now.minus(limits.maxAge()));
        long excess = Math.max(0, size.kanbanCount() - limits.maxKanban());
        if (size.bytes() > limits.maxBytes() && size.kanbanCount() > 0) {
            double averageBytes = (double) size.bytes() / size.kanbanCount();
            excess = Math.max(excess, (long) Math.ceil((size.bytes() - limits.maxBytes()) / averageBytes));
        }
        return new RetentionPlan(cutoffMicros, excess);
    }
}
