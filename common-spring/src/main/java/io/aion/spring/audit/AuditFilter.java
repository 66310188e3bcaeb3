package io.aion.spring.audit;

import io.aion.spring.ApiGuard;
import io.aion.spring.CallerHeaders;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Pattern;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Records each modifying API request in the audit log, so that new endpoints are audited automatically.
 *
 * <p>The filter runs after authentication, so it knows the user. It runs before {@link ApiGuard}, so it also records
 * the requests that the guard refuses. It never reads a request body, which may hold a password.
 */
@Order(Ordered.LOWEST_PRECEDENCE - 5) // just before ApiGuard, which has the lowest precedence
public final class AuditFilter extends OncePerRequestFilter {

    private static final String SUBJECT_ATTRIBUTE = AuditFilter.class.getName() + ".subject";
    private static final String RESULT_ATTRIBUTE = AuditFilter.class.getName() + ".result";
    private static final String SKIP_ATTRIBUTE = AuditFilter.class.getName() + ".skip";

    private static final Pattern WORKER_PREFIX = Pattern.compile("^/api/workers/[^/]+(?=/api/)");
    private static final Pattern SEND_KANBAN_PATH = Pattern.compile("/api/services/[^/]+/[^/]+/kanban");

    /**
     * Matches the paths that are not audited, even with a modifying method such as POST. They include queries, dry runs, metrics
     * and static kanban (values that microservices store). Sign-ins are excluded because they write their own entries.
     */
    private static final Pattern EXCLUDED_PATHS = Pattern.compile(
            "/api/((output|static|metrics|page|session)(/.*)?|file/(diff|trial)|programs/lacking|.*/rules/try)");

    private final AuditLog log;
    private final ApiGuard guard;

    AuditFilter(AuditLog log, ApiGuard guard) {
        this.log = log;
        this.guard = guard;
    }

    /**
     * Overrides the subject and the result of a request's entry. By default, the subject is the method and path. The
     * result applies only if the response has a status below 400.
     */
    public static void describe(HttpServletRequest request, String subject, String result) {
        request.setAttribute(SUBJECT_ATTRIBUTE, subject);
        request.setAttribute(RESULT_ATTRIBUTE, result);
    }

    /** Suppresses the entry for a request that changes nothing, or that another service records. */
    public static void skip(HttpServletRequest request) {
        request.setAttribute(SKIP_ATTRIBUTE, true);
    }

    /** Skips reads, the excluded paths, and the calls that AION's services make on their own behalf. */
    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return ApiGuard.isReadOnly(request)
                || !path(request).startsWith("/api/")
                || EXCLUDED_PATHS.matcher(path(request)).matches()
                || (CallerHeaders.client(request).equals(CallerHeaders.AION_CLIENT) && guard.hasToken(request));
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        int status = HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
        try {
            chain.doFilter(request, response);
            status = response.getStatus();
        } finally {
            if (request.getAttribute(SKIP_ATTRIBUTE) == null) {
                record(request, status);
            }
        }
    }

    private void record(HttpServletRequest request, int status) {
        // Trust the caller headers only with the API token. Otherwise anybody could claim another user's name.
        boolean isTrusted = guard.hasToken(request);
        String client = isTrusted && !CallerHeaders.client(request).isEmpty() ? CallerHeaders.client(request) : "api";
        log.add(
                action(request),
                isTrusted ? CallerHeaders.user(request) : "",
                client + " " + (isTrusted ? CallerHeaders.address(request) : request.getRemoteAddr()),
                Objects.toString(
                        request.getAttribute(SUBJECT_ATTRIBUTE), request.getMethod() + " " + request.getRequestURI()),
                status < 400
                        ? Objects.toString(request.getAttribute(RESULT_ATTRIBUTE), AuditEntry.DONE)
                        : (status < 500 ? "refused" : "failed") + ": status " + status);
    }

    /** Returns the action name for a request. */
    public static String action(HttpServletRequest request) {
        String path = path(request);
        if (SEND_KANBAN_PATH.matcher(path).matches()) {
            return String.valueOf(request.getQueryString()).contains("replayOf=") ? "replay" : "send";
        }
        if (path.matches("/api/board/alarms/(seen|shelve|unshelve|forget)")) {
            return path.substring(path.lastIndexOf('/') + 1);
        }
        if (path.equals("/api/file")) {
            return "apply";
        }
        return path.startsWith("/api/erasures") ? "erase" : "change";
    }

    /**
     * Returns the request's path, without the prefix {@code /api/workers/NAME} of a call that is forwarded to a worker.
     */
    private static String path(HttpServletRequest request) {
        return WORKER_PREFIX
                .matcher(request.getRequestURI()
                        .substring(request.getContextPath().length()))
                .replaceFirst("");
    }
}
