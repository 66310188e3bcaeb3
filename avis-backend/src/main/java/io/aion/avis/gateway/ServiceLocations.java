package io.aion.avis.gateway;

import java.net.URI;
import java.util.Optional;

/** Where the other services answer. Each address is empty while it is not known yet. */
@FunctionalInterface
public interface ServiceLocations {

    /** @param service its name in config/services.txt */
    Optional<URI> of(String service);
}
