package io.aion.avis.signin;

import io.aion.avis.page.PageFiles;
import io.aion.avis.signin.access.Caller;
import io.aion.avis.signin.access.LegacyOpenPaths;
import io.aion.avis.signin.access.Role;
import io.aion.avis.signin.access.Session;
import io.aion.spring.ApiGuard;
import io.aion.spring.ApiToken;
import io.aion.spring.OpenPath;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Requires remote callers to sign in. It runs before {@link ApiGuard}, and adds the API token to the requests of
 * signed-in operators.
 */
@Order(Ordered.LOWEST_PRECEDENCE - 10)
public final class SignInFilter extends OncePerRequestFilter {

    private static final Logger LOG = LoggerFactory.getLogger(SignInFilter.class);
    /** The Actuator endpoints need no sign-in. They usually have a separate port, which has no sign-in either. */
    private static final String ACTUATOR_PREFIX = "/actuator/";

    private final ApiGuard guard;
    private final ApiToken token;
    private final CallerResolver callers;
    private final PageFiles pageFiles;
    private final Users users;
    private final Providers providers;
    private final SecurityChain security;

    SignInFilter(
            ApiGuard guard,
            ApiToken token,
            CallerResolver callers,
            PageFiles pageFiles,
            Users users,
            Providers providers,
            SecurityChain security) {
        this.guard = guard;
        this.token = token;
        this.callers = callers;
        this.pageFiles = pageFiles;
        this.users = users;
        this.providers = providers;
        this.security = security;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        // Let a request with an unknown host name pass, because ApiGuard rejects it with an explanation.
        Caller caller = callers.resolve(request);
        if (!guard.isAllowedHost(request) || !caller.remote() || needsNoSession(request, caller)) {
            chain.doFilter(request, response);
            return;
        }
        security.getOrCreateFilter(request.getServletContext())
                .doFilter(
                        request,
                        response,
                        (admittedRequest, admittedResponse) -> proceed(
                                (HttpServletRequest) admittedRequest, (HttpServletResponse) admittedResponse, chain));
    }

    /**
     * Returns whether a remote request needs no session. That is the case if the request:
     *
     * <ul>
     *   <li>has a token, or exchanges a one-time code;
     *   <li>reads the web page's files or Actuator, by a path without tricks such as {@code ..};
     *   <li>accesses static kanban without a proxy; or
     *   <li>calls a legacy endpoint before any user or OpenID Connect provider has been configured.
     * </ul>
     *
     * <p>Requests to the session endpoint always pass through Spring Security.
     */
    private boolean needsNoSession(HttpServletRequest request, Caller caller) {
        String path = path(request);
        if (path.equals(SessionController.PATH)) {
            return false;
        }
        return guard.hasToken(request)
                || guard.hasViewerToken(request)
                || path.equals(SignInController.SIGN_IN_PATH)
                || ApiGuard.isReadOnly(request)
                        && !OpenPath.isAmbiguous(path)
                        && (pageFiles.contains(path) || path.startsWith(ACTUATOR_PREFIX))
                || isStaticKanban(path) && !caller.proxied()
                || isLegacyOpen(request, path) && !providers.hasAny() && !users.hasEverHadUsers();
    }

    /** Returns whether the request needed no token before AION had sign-in. */
    private boolean isLegacyOpen(HttpServletRequest request, String path) {
        return ApiGuard.isReadOnly(request) && !OpenPath.isAmbiguous(path) && LegacyOpenPaths.isReadOnly(path)
                || isStaticKanban(path);
    }

    /**
     * Returns whether the path accesses static kanban, the values that are stored under a topic. The clients of static
     * kanban can't send a token. Other paths that local callers may use without a token stay closed to remote callers.
     */
    private boolean isStaticKanban(String path) {
        return guard.isOpenPath(path) && LegacyOpenPaths.isStaticKanban(path);
    }

    private static String path(HttpServletRequest request) {
        return request.getRequestURI().substring(request.getContextPath().length());
    }

    /** Continues a request that Spring Security has admitted, and ties its response to the lifetime of the session. */
    private void proceed(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<Session> session = SessionAuthentication.currentSession();
        // Do not bind the session endpoint's response to the session, because a sign-out must still get its response.
        if (session.isEmpty() || path(request).equals(SessionController.PATH)) {
            chain.doFilter(request, response);
            return;
        }
        boolean isOperator = session.get().person().role() == Role.OPERATOR;
        if (isOperator && !ApiGuard.isReadOnly(request)) {
            LOG.info("{}: {} {}", session.get().person(), request.getMethod(), request.getRequestURI());
        }
        chain.doFilter(
                isOperator
                        ? new OperatorRequest(
                                request,
                                token,
                                session.get().person().name(),
                                SignInAudit.displayAddress(callers.resolve(request)))
                        : request,
                new SessionBoundResponse(request, response, session.get()));
    }
}
