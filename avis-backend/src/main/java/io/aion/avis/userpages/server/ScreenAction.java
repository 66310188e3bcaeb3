package io.aion.avis.userpages.server;

import io.aion.avis.signin.Refusal;
import io.aion.avis.userpages.show.PageShow;
import io.aion.avis.userpages.show.SentControl;
import io.aion.spring.audit.AuditLog;
import java.util.Map;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.JsonNode;

/**
 * One call by which a person at a screen changes something. Each method records it in the audit, and returns the browser's answer.
 *
 * @param source where the person is
 */
record ScreenAction(PageShow show, AuditLog audit, String user, boolean operator, String source, JsonNode body) {

    Map<String, String> send(String index) throws InterruptedException {
        SentControl sent = show.send(index, body, user);
        note("set", sent.subject());
        return Map.of("flow", sent.flow());
    }

    Map<String, String> seen() throws InterruptedException {
        show.alarms().seen(body, user).forEach(id -> note("seen", id));
        return Map.of();
    }

    Map<String, String> shelve() throws InterruptedException {
        checkOperator();
        show.alarms().shelve(body, user);
        note(
                body.path("minutes").asString("").equals("0") ? "unshelve" : "shelve",
                body.path("id").asString());
        return Map.of();
    }

    Map<String, String> forget(String index) throws InterruptedException {
        checkOperator();
        show.forget(index, body, user);
        note("forget", body.path("thing").asString());
        return Map.of();
    }

    /** Both silence an alarm, which a passer-by at an open screen must not do. */
    private void checkOperator() {
        if (!operator) {
            throw Refusal.of(
                    HttpStatus.FORBIDDEN,
                    "only an operator who has signed in may shelve or forget; use Alarms on AION's own page");
        }
    }

    private void note(String action, String subject) {
        audit.add(action, user, source, subject, "sent");
    }
}
