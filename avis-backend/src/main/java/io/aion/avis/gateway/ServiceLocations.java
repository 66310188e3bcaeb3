package io.aion.avis.gateway;

import java.net.URI;
import java.util.Optional;

/** Looks up the base URLs of AION's other services. */
@FunctionalInterface
public interface ServiceLocations {

    /** Returns the address of a service named in config/services.txt, or empty if it is not known yet. */
    Optional<URI> addressOf(String service);
}
