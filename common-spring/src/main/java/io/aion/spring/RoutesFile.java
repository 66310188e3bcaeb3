package io.aion.spring;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Records which outgoing routes RabbitMQ has for each microservice. The service broker writes the file. The rules read
 * it, and adopt a new services.yml only when it has their routes. Without the file, no rule waits.
 */
public final class RoutesFile {

    /**
     * The content of the file.
     *
     * @param revision the revision of services.yml that was in effect when the file was written
     * @param fingerprints the {@linkplain io.aion.routes.InstanceRoutes#fingerprint routes} in RabbitMQ, by microservice.
     *     A rule is left out while it waits to switch together with a program
     * @param overdue the microservices that have waited for their routes for too long, each with the reason
     * @param pauseId a new value asks the rules that still run on an earlier revision to pause. An empty one ends the
     *     pause
     * @param detours the queues from which the service broker is yet to move kanban, each with the receiving
     *     microservice, or with an empty string for any. A detour is listed before it gets kanban
     * @param awaitsPlan whether the service broker has yet to compare RabbitMQ with this revision, so that detours may
     *     be missing
     */
    public record State(
            String revision,
            Map<String, String> fingerprints,
            Map<String, String> overdue,
            String pauseId,
            Map<String, String> detours,
            Boolean awaitsPlan) {
        public State {
            fingerprints = Map.copyOf(fingerprints);
            overdue = Map.copyOf(overdue);
            // Earlier releases do not write these fields, so their detours are unknown.
            pauseId = Objects.requireNonNullElse(pauseId, "");
            detours = Map.copyOf(Objects.requireNonNullElse(detours, Map.of()));
            awaitsPlan = Objects.requireNonNullElse(awaitsPlan, true);
        }
    }

    private final Path revisionsFolder;
    private final AtomicFile file;
    /** The content at the start, if a release that does not maintain the file has changed services.yml since. */
    private final Optional<State> outdated;

    /** Refers to the file beside the given folder of revisions. It is hidden, because users' files lie there too. */
    public RoutesFile(Path revisionsFolder) {
        this.revisionsFolder = revisionsFolder;
        file = new AtomicFile(revisionsFolder.resolveSibling(".routes.json"));
        outdated = parse().filter(state -> !isCurrent(state));
    }

    /** Refers to this device's file. */
    public RoutesFile(AionHome home) {
        this(home.config().resolve("revisions"));
    }

    /** Returns the stored state, or empty if the file is missing, corrupt or outdated. */
    public Optional<State> read() {
        return parse().filter(state -> !outdated.equals(Optional.of(state)));
    }

    /** Returns whether the service broker has written the state after it stored the revision in effect. */
    public boolean isCurrent(State state) {
        return state.revision().equals(revisionInEffect());
    }

    /** Stores the state for the revision in effect. Writes nothing if the file already has that state. */
    public void write(
            Map<String, String> fingerprints,
            Map<String, String> overdue,
            String pauseId,
            Map<String, String> detours,
            boolean awaitsPlan)
            throws IOException {
        State state = new State(revisionInEffect(), fingerprints, overdue, pauseId, detours, awaitsPlan);
        if (!parse().equals(Optional.of(state))) {
            file.writeJson(state);
        }
    }

    private String revisionInEffect() {
        return RevisionHistory.nameInEffect(revisionsFolder).orElse("");
    }

    private Optional<State> parse() {
        return file.readJsonIfValid(State.class);
    }
}
