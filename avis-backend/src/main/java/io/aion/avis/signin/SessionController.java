package io.aion.avis.signin;

import io.aion.avis.signin.access.Caller;
import io.aion.avis.signin.access.Role;
import io.aion.avis.signin.access.Session;
import io.aion.avis.signin.access.Sessions;
import io.aion.avis.signin.access.SignedInPerson;
import io.aion.spring.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The HTTP endpoints for signing in and out from other machines. */
@RestController
@RequestMapping(SessionController.PATH)
public record SessionController(
        SignInProperties settings,
        CallerResolver callers,
        Users users,
        Providers providers,
        PasswordCheck passwords,
        SignInCodes codes,
        Sessions sessions,
        SignInAudit audit) {

    /** The endpoint's path. It is directly under /api, so that browsers scope the session cookie to all of /api. */
    static final String PATH = "/api/session";

    /**
     * The caller's session.
     *
     * @param here whether the caller is on this machine, where no sign-in is needed
     * @param name the user's name; empty before sign-in, and after a sign-in with a code
     * @param role {@code viewer} or {@code operator}; empty before sign-in
     * @param csrf the token to send as {@code X-CSRF-TOKEN} with each change
     * @param obstacle {@code no-users} or {@code plain-text} if sign-in is currently impossible, and otherwise empty
     * @param providers the OpenID Connect providers, for {@code GET /api/openid?provider=ID}
     */
    public record SessionView(
            boolean here, String name, String role, String csrf, String obstacle, List<Providers.Provider> providers) {}

    /** A user name and password, or a code from {@code aionctl web}. Never logged. */
    public record Credentials(String name, String password, String code) {
        public Credentials {
            name = Objects.requireNonNullElse(name, "");
            password = Objects.requireNonNullElse(password, "");
            code = Objects.requireNonNullElse(code, "");
        }

        @Override
        public String toString() {
            return "Credentials[***]";
        }
    }

    /** Returns the signed-in user, or the available ways to sign in. */
    @GetMapping
    public ResponseEntity<SessionView> session(HttpServletRequest request) {
        Caller caller = callers.resolve(request);
        return SignInController.uncached(
                caller.remote()
                        ? SessionAuthentication.currentSession()
                                .map(SessionController::view)
                                .orElseGet(() -> anonymousView(caller))
                        // A local caller needs no session, so only `here` is set.
                        : new SessionView(true, "", "", "", "", List.of()));
    }

    /** Signs in. Always creates a new session. */
    @PostMapping
    public ResponseEntity<SessionView> signIn(
            @RequestBody Credentials credentials, HttpServletRequest request, HttpServletResponse response) {
        Caller caller = callers.resolve(request);
        if (!caller.remote()) {
            throw ProblemException.conflict(
                    "password sign-in is not available on the device itself; run 'aionctl web' to get a sign-in link"
                            + " instead");
        }
        requireEncryption(caller, settings);
        SignedInPerson person = credentials.code().isEmpty()
                ? audit.runAudited(
                        credentials.name(), caller, "password", () -> authenticateByPassword(credentials, caller))
                : audit.runAudited("", caller, "code", () -> authenticateByCode(credentials.code()));
        SessionAuthentication.currentSession().ifPresent(sessions::end);
        Sessions.OpenedSession opened = sessions.open(person);
        SessionCookie.SESSION.set(response, opened.id(), caller.encrypted());
        return SignInController.uncached(view(opened.session()));
    }

    /** Signs out. */
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    public void signOut(HttpServletRequest request, HttpServletResponse response) {
        SessionAuthentication.currentSession().ifPresent(sessions::end);
        SessionCookie.SESSION.remove(response, callers.resolve(request).encrypted());
    }

    /** Rejects a remote caller whose connection is not encrypted, unless the settings allow plain text. */
    static void requireEncryption(Caller caller, SignInProperties settings) {
        if (caller.remote() && !caller.encrypted() && !settings.plainText()) {
            throw ProblemException.forbidden(
                    "this connection is not encrypted, so others could read the password. Use https through a reverse"
                            + " proxy that sends X-Forwarded-Proto (if the proxy is on another machine, add its address to"
                            + " aion.avis-backend.sign-in.proxies), or an SSH tunnel to this device."
                            + " To allow unencrypted sign-in, set aion.avis-backend.sign-in.plain-text=true.");
        }
    }

    private SignedInPerson authenticateByPassword(Credentials credentials, Caller caller) {
        SignedInPerson person = passwords.authenticate(credentials.name(), credentials.password(), caller);
        if (person.role() == Role.SCREEN) {
            throw ProblemException.conflict(
                    "users with the role 'screen' can sign in only to the custom web pages defined in services.yml, not to AION's built-in web UI. Open the URL of a custom page instead.");
        }
        return person;
    }

    private SignedInPerson authenticateByCode(String code) {
        // Consumes the code, or throws if it is invalid. A session does not need the returned token.
        SignInController.exchange(codes, code);
        return new SignedInPerson("", Role.OPERATOR, SignedInPerson.Source.CODE);
    }

    private SessionView anonymousView(Caller caller) {
        boolean needsEncryption = !caller.encrypted() && !settings.plainText();
        // Name what prevents a sign-in: missing encryption, or else the lack of any user and provider.
        String obstacle =
                needsEncryption ? "plain-text" : !users.all().isEmpty() || providers.hasAny() ? "" : "no-users";
        return new SessionView(false, "", "", "", obstacle, providers.all());
    }

    private static SessionView view(Session session) {
        SignedInPerson person = session.person();
        return new SessionView(false, person.name(), person.role().toString(), session.csrfToken(), "", List.of());
    }
}
