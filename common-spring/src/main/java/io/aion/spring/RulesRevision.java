package io.aion.spring;

import java.io.IOException;
import java.time.Duration;

/**
 * The revision of services.yml that the rules are running. Rules are built-in microservices that run inside the service
 * status-kanban.
 *
 * @param name the revision's file name; empty before the first revision
 */
public record RulesRevision(String name) {

    /** The HTTP path at which status-kanban reports this revision. */
    public static final String PATH = "/api/board/rules/revision";

    /**
     * Returns whether the rules run the revision in effect. Returns false if status-kanban has no URL or does not
     * respond within 1 s.
     */
    public static boolean isInEffect(String statusKanbanUrl, AionHome home) {
        ServiceRequest request =
                new ServiceRequest("GET", statusKanbanUrl.replaceAll("/$", "") + PATH, Duration.ofSeconds(1));
        try (ServiceResponse response = request.send()) {
            return RevisionHistory.nameInEffect(home.config().resolve("revisions"))
                    .filter(response.orThrow().readJson(RulesRevision.class).name()::equals)
                    .isPresent();
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
