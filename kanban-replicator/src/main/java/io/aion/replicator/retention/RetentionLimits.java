package io.aion.replicator.retention;

import java.time.Duration;

/** The retention limits by age, number of kanban and bytes. Each applies independently. */
public record RetentionLimits(Duration maxAge, long maxKanban, long maxBytes) {

    public RetentionLimits {
        if (maxAge.isNegative() || maxAge.isZero() || maxKanban < 1 || maxBytes < 1) {
            throw new IllegalArgumentException(
                    "the retention limits for age, kanban count and size must be above zero, but are " + maxAge + ", "
                            + maxKanban + ", " + maxBytes);
        }
    }
}
