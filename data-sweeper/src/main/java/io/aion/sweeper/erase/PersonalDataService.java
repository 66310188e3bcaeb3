package io.aion.sweeper.erase;

import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/** A service of AION that stores personal data. */
public enum PersonalDataService {
    /** Stores dead and unrouted kanban. */
    SERVICE_BROKER,
    /** Stores static kanban (values stored under a topic) and the states of rules, such as alarms. */
    STATUS_KANBAN,
    /** Stores the kanban log. */
    KANBAN_REPLICATOR,
    /** Stores log lines. */
    AVIS_BACKEND;

    /** Returns the service's name in config/services.txt. */
    String serviceName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Resolves the address of a service. In all-in-one mode, the result is empty until the web server has started. */
    public interface Addresses {
        Optional<URI> of(PersonalDataService service);
    }
}
