package io.aion.broker.instances;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects, during planning, the earliest time at which the next plan is needed. */
final class WakeUpTracker {

    private final Instant now;
    private @Nullable Instant earliest;

    WakeUpTracker(Instant now) {
        this.now = now;
    }

    /**
     * Returns whether the given time has been reached. If not, also records the time as a candidate for the next
     * wake-up.
     */
    boolean isDue(Instant time) {
        if (!time.isAfter(now)) {
            return true;
        }
        if (earliest == null || time.isBefore(earliest)) {
            earliest = time;
        }
        return false;
    }

    Optional<Instant> earliest() {
        return Optional.ofNullable(earliest);
    }
}
