package io.aion.spring;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;

/**
 * The revision of services.yml that the rules are running. Rules are built-in microservices that run inside the service
 * status-kanban.
 *
 * @param name the revision's file name; empty before the first revision
 * @param readyFor the newest revision, once each rule that still runs on an earlier one has paused; otherwise empty
 */
public record RulesRevision(String name, String readyFor) {

    /** The HTTP path at which status-kanban reports this revision. */
    public static final String PATH = "/api/board/rules/revision";

    /**
     * Returns whether the rules run the revision in effect. Returns false if status-kanban has no URL or does not
     * respond within 1 s.
     */
    public static boolean isInEffect(String statusKanbanUrl, AionHome home) {
        return namesRevisionInEffect(statusKanbanUrl, home, RulesRevision::name);
    }

    /** Like {@link #isInEffect}, but also accepts rules that run on an earlier revision and have paused. */
    public static boolean areHeldRulesPaused(String statusKanbanUrl, AionHome home) {
        return namesRevisionInEffect(statusKanbanUrl, home, RulesRevision::readyFor);
    }

    private static boolean namesRevisionInEffect(
            String statusKanbanUrl, AionHome home, Function<RulesRevision, String> field) {
        String url = statusKanbanUrl.replaceAll("/$", "") + PATH;
        try (ServiceResponse response = new ServiceClient(Duration.ofSeconds(1)).get(url)) {
            String answer = field.apply(response.orThrow().readJson(RulesRevision.class));
            return RevisionHistory.nameInEffect(home.config().resolve("revisions"))
                    .filter(revision -> revision.equals(answer))
                    .isPresent();
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
