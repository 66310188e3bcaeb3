package io.aion.replicator.retention;

import io.aion.replicator.store.LogSize;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The plan of one sweep: the kanban to remove from the log, so that it stays within its retention limits.
 *
 * @param before the time before which all kanban are removed, in epoch microseconds
 * @param oldest the number of kanban beyond the count and size limits. At least this many are removed, oldest first
 */
record Sweep(long before, long oldest) {

    /** Computes what must be removed to meet the limits. Excess bytes are converted to kanban by their average size. */
    static Sweep plan(LogSize size, RetentionLimits limits, Instant now) {
        long before = ChronoUnit.MICROS.between(Instant.EPOCH, now.minus(limits.age()));
        long excess = Math.max(0, size.kanban() - limits.kanban());
        if (size.bytes() > limits.bytes() && size.kanban() > 0) {
            double average = (double) size.bytes() / size.kanban();
            excess = Math.max(excess, (long) Math.ceil((size.bytes() - limits.bytes()) / average));
        }
        return new Sweep(before, excess);
    }
}
