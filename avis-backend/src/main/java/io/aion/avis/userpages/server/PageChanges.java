package io.aion.avis.userpages.server;

import io.aion.avis.signin.access.Role;
import io.aion.avis.userpages.sending.PageMetadata;
import io.aion.avis.userpages.sending.PageSending;
import io.aion.avis.userpages.sending.PageStatics;
import io.aion.avis.userpages.sending.SentPageKanban;
import io.aion.avis.userpages.show.PageShow;
import io.aion.spring.ProblemException;
import io.aion.spring.audit.AuditEntry;
import io.aion.spring.audit.AuditLog;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.springframework.web.ErrorResponseException;
import tools.jackson.databind.JsonNode;

/**
 * Handles the modifying requests of a user-defined web page or dashboard, an entry of {@code pages} in services.yml.
 * Each handler returns the response body. It audits the changes that it makes, and also a request that it rejects.
 *
 * @param page the page's name
 * @param role the user's role, or empty on a page without sign-in
 */
record PageChanges(String page, AuditLog audit, String user, Optional<Role> role, HttpServletRequest request) {

    /** The audit result of a change that was queued for a microservice or rule, but may not have taken effect yet. */
    private static final String RESULT_SENT = "sent";

    private interface Change {
        Object apply() throws IOException, InterruptedException;
    }

    /** Sends the request's body to a microservice as a kanban (message). */
    Object send(PageSending sending, String service) throws IOException, InterruptedException {
        return runAudited("send", () -> auditSent("send", sending.send(service, user, request)));
    }

    /** Operates the input or button at this index of the page's {@code show} list. */
    Object operateControl(PageShow show, String index) throws IOException, InterruptedException {
        return runAudited("set", () -> auditSent("set", show.operateControl(index, readBody(), user)));
    }

    /** Stores a static kanban, a value that is retained under a topic. */
    Object writeStatic(PageStatics statics, String topic) throws IOException, InterruptedException {
        return runAudited("static", () -> {
            Object responseBody = statics.write(
                    // PUT replaces the topic's entries, and POST adds to them.
                    topic, user, request.getInputStream(), request.getMethod().equals("PUT"));
            addAudit("static", requestLine(), AuditEntry.DONE);
            return responseBody;
        });
    }

    Object deleteStatic(PageStatics statics, String topic, String id) throws IOException, InterruptedException {
        return runAudited("static", () -> {
            statics.delete(topic, id);
            addAudit("static", requestLine(), AuditEntry.DONE);
            return Map.of();
        });
    }

    /** Acknowledges the alarms whose IDs the request lists. */
    Object acknowledge(PageShow show) throws IOException, InterruptedException {
        return runAudited("seen", () -> {
            show.alarms()
                    .acknowledge(PageMetadata.parseAlarmIds(request.getInputStream()), user)
                    .forEach(id -> addAudit("seen", id, RESULT_SENT));
            return Map.of();
        });
    }

    /** Suppresses an alarm for some minutes, or ends that suppression. */
    Object shelve(PageShow show) throws IOException, InterruptedException {
        return runAudited("shelve", () -> {
            if (role.filter(Role::mayShelve).isEmpty()) {
                throw ProblemException.forbidden(
                        "to shelve (temporarily suppress) an alarm, sign in with the role 'screen' or 'operator'");
            }
            JsonNode body = readBody();
            show.alarms().shelve(body, user);
            addAudit(
                    body.path("minutes").asString("").equals("0") ? "unshelve" : "shelve",
                    body.path("id").asString(),
                    RESULT_SENT);
            return Map.of();
        });
    }

    /**
     * Removes a tile or row from a dashboard, such as that of a retired machine. Only an operator may do so. The
     * removal lasts until the machine sends values again. Afterwards, alarm rules no longer report that the machine is
     * silent.
     */
    Object forget(PageShow show, String index) throws IOException, InterruptedException {
        return runAudited("forget", () -> {
            if (!role.equals(Optional.of(Role.OPERATOR))) {
                throw ProblemException.forbidden(
                        "only a signed-in operator may delete an alarm's state. Sign in as an operator, or delete it on the Alarms tab of AION's built-in web UI.");
            }
            JsonNode body = readBody();
            show.forget(index, body, user);
            addAudit("forget", body.path("thing").asString(), RESULT_SENT);
            return Map.of();
        });
    }

    /**
     * Runs a change, and writes an audit entry if it fails with an HTTP error. An I/O error is not audited. On success,
     * the change writes its own entry.
     */
    private Object runAudited(String action, Change change) throws IOException, InterruptedException {
        try {
            return change.apply();
        } catch (ErrorResponseException e) {
            String outcome = e.getStatusCode().is4xxClientError() ? "refused" : "failed";
            addAudit(
                    action,
                    requestLine(),
                    outcome + ": status " + e.getStatusCode().value());
            throw e;
        }
    }

    private Object auditSent(String action, SentPageKanban kanban) {
        addAudit(action, kanban.auditSubject(), RESULT_SENT);
        return Map.of("flow", kanban.flowId());
    }

    private JsonNode readBody() throws IOException {
        return PageMetadata.parse(request.getInputStream());
    }

    private String requestLine() {
        return request.getMethod() + " " + request.getRequestURI();
    }

    private void addAudit(String action, String subject, String result) {
        audit.add(action, user, request.getRemoteAddr() + ", page " + page, subject, result);
    }
}
