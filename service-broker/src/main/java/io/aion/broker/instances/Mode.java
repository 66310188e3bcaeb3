package io.aion.broker.instances;

import io.aion.services.Microservice;
import java.util.Locale;

/** What makes a microservice run. Where the file says several, the first of these that applies. */
public enum Mode {
    /** Kept running. */
    ALWAYS,
    /** Started at each due time. */
    INTERVAL,
    /** Started when AION is up; after it has ended, by a kanban if it has a queue. */
    STARTUP,
    /** Started while kanban wait. */
    ON_DEMAND;

    /** As the HTTP interface writes it. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The mode of a microservice; one without kanban that says nothing else runs once, at start. */
    public static Mode of(Microservice service) {
        if (service.always()) {
            return ALWAYS;
        }
        if (service.interval().isPresent()) {
            return INTERVAL;
        }
        return service.startup() || service.withoutKanban() ? STARTUP : ON_DEMAND;
    }
}
