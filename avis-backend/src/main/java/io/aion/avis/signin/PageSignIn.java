package io.aion.avis.signin;

import io.aion.avis.signin.access.Caller;
import io.aion.avis.signin.access.Role;
import io.aion.avis.signin.access.Session;
import io.aion.avis.signin.access.Sessions;
import io.aion.avis.signin.access.SignedInPerson;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Signs users in to the pages that {@code services.yml} defines. A session is valid only for its own page, and not for
 * AION's HTTP API.
 */
public final class PageSignIn {

    private final SignInProperties settings;
    private final CallerResolver callers;
    private final PasswordCheck passwords;
    private final Function<String, Sessions> sessionsFactory;
    private final Map<String, Sessions> sessionsByPage = new ConcurrentHashMap<>();
    private final SignInAudit audit;

    PageSignIn(
            SignInProperties settings,
            CallerResolver callers,
            PasswordCheck passwords,
            Function<String, Sessions> sessionsFactory,
            SignInAudit audit) {
        this.settings = settings;
        this.callers = callers;
        this.passwords = passwords;
        this.sessionsFactory = sessionsFactory;
        this.audit = audit;
    }

    /**
     * Opens a session, and returns its id.
     *
     * @throws ErrorResponseException for a wrong password, an insufficient role, or an unencrypted remote connection
     */
    public String signIn(UserPage page, String name, String password, HttpServletRequest request) {
        // Ignore the Origin header, which is opaque because the form is sandboxed.
        Caller caller = callers.resolve(request, null);
        return audit.runAudited(name, caller, "page " + page.name(), () -> openSession(page, name, password, caller));
    }

    private String openSession(UserPage page, String name, String password, Caller caller) {
        // The setting plainText allows sign-in over an unencrypted connection.
        if (caller.remote() && !caller.encrypted() && !settings.plainText()) {
            throw ProblemException.forbidden(
                    "this connection is not encrypted, so others could read the password; to enable HTTPS, set 'certificate' for this web page in services.yml");
        }
        SignedInPerson person = passwords.authenticate(name, password, caller);
        if (!admits(page, person.role())) {
            throw ProblemException.forbidden(
                    page.access() == UserPage.Access.OPERATOR
                            ? "this page is for operators only"
                            : "this page requires the role 'screen' or 'operator'");
        }
        return sessionsOf(page).open(person).id();
    }

    /**
     * Returns the name of the session's user, or an empty optional if access is denied. A page that needs no sign-in
     * admits everybody under the name "".
     */
    public Optional<String> user(UserPage page, String sessionId) {
        if (page.access() == UserPage.Access.OPEN) {
            return Optional.of("");
        }
        return sessionsOf(page)
                .findAndTouch(sessionId)
                .map(Session::person)
                .filter(person -> admits(page, person.role()))
                .map(SignedInPerson::name);
    }

    /** Returns the role of the session's user. Open pages have no roles. */
    public Optional<Role> role(UserPage page, String sessionId) {
        return page.access() == UserPage.Access.OPEN
                ? Optional.empty()
                : sessionsOf(page)
                        .findAndTouch(sessionId)
                        .map(activeSession -> activeSession.person().role());
    }

    /** Returns whether any user could sign in to the page. */
    public boolean hasUsers(UserPage page) {
        return passwords.hasUserWithRole(role -> admits(page, role));
    }

    /** Ends this session, if there is one. */
    public void signOut(UserPage page, String sessionId) {
        sessionsOf(page).findAndTouch(sessionId).ifPresent(sessionsOf(page)::end);
    }

    /** Ends the sessions of this user on all pages. */
    void endSessionsOf(String user) {
        sessionsByPage.values().forEach(pageSessions -> pageSessions.endSessionsOf(user));
    }

    private Sessions sessionsOf(UserPage page) {
        return sessionsByPage.computeIfAbsent(page.name(), sessionsFactory);
    }

    /**
     * Returns whether the role meets the page's {@code access} level. For pages, the roles rank from lowest to highest:
     * viewer, screen, operator.
     */
    private static boolean admits(UserPage page, Role role) {
        return switch (page.access()) {
            case OPEN, VIEWER -> true;
            case SCREEN -> role != Role.VIEWER;
            case OPERATOR -> role == Role.OPERATOR;
        };
    }
}
