package io.aion.sweeper.erase;

import java.net.URI;
import java.util.Optional;

/** A service of AION that stores personal data. */
public enum PersonalDataService {
    /** Stores dead and unrouted kanban. */
    SERVICE_BROKER("service-broker"),
    /** Stores static kanban (values stored under a topic) and the states of rules, such as alarms. */
    STATUS_KANBAN("status-kanban"),
    /** Stores the kanban log. */
    KANBAN_REPLICATOR("kanban-replicator"),
    /** Stores log lines. */
    AVIS_BACKEND("avis-backend");

    private final String serviceName;

    PersonalDataService(String serviceName) {
        this.serviceName = serviceName;
    }

    /** Returns the service's name in config/services.txt. */
    String serviceName() {
        return serviceName;
    }

    /** Resolves the address of a service. In all-in-one mode, the result is empty until the web server has started. */
    public interface Addresses {
        Optional<URI> of(PersonalDataService service);
    }
}
