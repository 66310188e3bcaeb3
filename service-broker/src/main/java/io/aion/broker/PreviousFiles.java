package io.aion.broker;

import io.aion.routes.InstanceRoutes;
import io.aion.services.ServicesFile;
import io.aion.spring.RevisionHistory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the revision of services.yml whose routes RabbitMQ still has for a microservice. Thread-safe. */
final class PreviousFiles {

    private record Routes(String service, String fingerprint) {}

    private final Path revisions;
    /** The results for {@link #searchedRevision}, so that a long wait does not parse the revisions again and again. */
    private final Map<Routes, Optional<ServicesFile>> results = new HashMap<>();

    private Optional<String> searchedRevision = Optional.empty();

    PreviousFiles(Path revisions) {
        this.revisions = revisions;
    }

    /** Returns the newest revision that gives the microservice the routes with this fingerprint. */
    synchronized Optional<ServicesFile> withRoutes(String service, String fingerprint) {
        Optional<String> inEffect = RevisionHistory.nameInEffect(revisions);
        if (!inEffect.equals(searchedRevision)) {
            results.clear();
            searchedRevision = inEffect;
        }
        return results.computeIfAbsent(new Routes(service, fingerprint), this::search);
    }

    private Optional<ServicesFile> search(Routes routes) {
        return new RevisionHistory(revisions, Pattern.compile(""))
                .readNew().reversed().stream()
                        .filter(file -> file.microservice(routes.service())
                                .map(InstanceRoutes.of(file)::fingerprint)
                                .equals(Optional.of(routes.fingerprint())))
                        .findFirst();
    }
}
