package io.aion.replicator.retention;

import java.time.Duration;

/** The retention limits by age, number of kanban and bytes. Each applies independently. */
public record RetentionLimits(Duration maxAge, long maxKanban, long maxBytes) {

    public RetentionLimits {
        if (maxAge.isNegative() || maxAge.isZero() || maxKanban < 1 || maxBytes < 1) {
            throw new IllegalArgumentException("retention needs an age, a number and a size above zero, not " + maxAge
                    + ", " + maxKanban + ", " + maxBytes);
        }
    }
}
