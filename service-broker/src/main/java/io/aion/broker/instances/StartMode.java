package io.aion.broker.instances;

import io.aion.services.Microservice;
import java.util.Locale;

/**
 * Defines when a microservice is started. If services.yml configures several modes, the one that is declared first in
 * this enum applies.
 */
public enum StartMode {
    /** Kept running. */
    ALWAYS,
    /** Started at a fixed interval. */
    INTERVAL,
    /** Started with AION, and after that by each kanban if it has a queue. */
    STARTUP,
    /** Started while kanban wait. */
    ON_DEMAND;

    /** Returns the mode's name in the HTTP API. */
    public String apiName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the mode of a microservice. A microservice that takes no kanban defaults to {@link #STARTUP}. */
    public static StartMode of(Microservice service) {
        if (service.always()) {
            return ALWAYS;
        }
        if (service.interval().isPresent()) {
            return INTERVAL;
        }
        return service.startup() || service.withoutKanban() ? STARTUP : ON_DEMAND;
    }
}
