package io.aion.avis.signin;

import io.aion.avis.signin.access.Session;
import java.util.List;
import java.util.Optional;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;

/** The Spring Security authentication for an AION session. */
final class SessionAuthentication extends AbstractAuthenticationToken {

    private final transient Session session;

    SessionAuthentication(Session session) {
        super(List.of(
                new SimpleGrantedAuthority("ROLE_" + session.person().role().name())));
        this.session = session;
        setAuthenticated(true);
    }

    /** Returns the session of the current request. */
    static Optional<Session> currentSession() {
        return SecurityContextHolder.getContext().getAuthentication() instanceof SessionAuthentication signedIn
                ? Optional.of(signedIn.session)
                : Optional.empty();
    }

    @Override
    public Object getCredentials() {
        return "";
    }

    @Override
    public Object getPrincipal() {
        return session.person();
    }
}
