package io.aion.broker.api;

import io.aion.spring.ApiGuard;
import io.aion.spring.ProblemException;
import io.aion.spring.audit.AuditEntry;
import io.aion.spring.audit.AuditLog;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Serves the audit log. */
@RestController
public record AuditController(AuditLog log, ApiGuard guard) {

    /** The maximum number of entries per response, which both this process and aionctl hold in memory. */
    private static final int MAX_ENTRIES = 20_000;

    /**
     * Returns the entries from {@code since} (inclusive) to {@code until} (exclusive), oldest first. Requires the API
     * token, because the entries name people.
     */
    @AllowedOnStandby
    @GetMapping("/api/audit")
    public List<AuditEntry> audit(
            @RequestParam(defaultValue = "1970-01-01T00:00:00Z") Instant since,
            @RequestParam(required = false) @Nullable Instant until,
            @RequestParam(defaultValue = "") String action,
            @RequestParam(defaultValue = "") String person,
            HttpServletRequest request)
            throws IOException {
        if (!guard.hasToken(request)) {
            throw new ResponseStatusException(
                    HttpStatus.FORBIDDEN,
                    "to read the audit log, sign in as an operator or send the token from AION_HOME/token");
        }
        List<AuditEntry> matches = new ArrayList<>();
        log.read(since, entry -> {
            if ((until == null || entry.at().isBefore(until))
                    && (action.isEmpty() || entry.action().equals(action))
                    && (person.isEmpty() || entry.person().equals(person))) {
                if (matches.size() == MAX_ENTRIES) {
                    throw ProblemException.badRequest("more than " + MAX_ENTRIES
                            + " audit entries match; split the request in two: one with until=" + entry.at()
                            + ", and one with 'since' set to that time");
                }
                matches.add(entry);
            }
        });
        return matches;
    }
}
