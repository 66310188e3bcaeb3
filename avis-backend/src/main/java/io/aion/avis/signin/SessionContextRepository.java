package io.aion.avis.signin;

import io.aion.avis.signin.access.Sessions;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.web.context.HttpRequestResponseHolder;
import org.springframework.security.web.context.SecurityContextRepository;

/** Loads the security context from AION's session cookie. */
record SessionContextRepository(Sessions sessions) implements SecurityContextRepository {

    @Override
    @SuppressWarnings("deprecation") // required by the interface
    public SecurityContext loadContext(HttpRequestResponseHolder holder) {
        return contextOf(holder.getRequest());
    }

    private SecurityContext contextOf(HttpServletRequest request) {
        return SessionCookie.SESSION
                .read(request)
                .flatMap(sessions::findAndTouch)
                .<SecurityContext>map(session -> new SecurityContextImpl(new SessionAuthentication(session)))
                .orElseGet(SecurityContextImpl::new);
    }

    /** Does nothing, because the sign-in creates the session. */
    @Override
    public void saveContext(SecurityContext context, HttpServletRequest request, HttpServletResponse response) {}

    @Override
    public boolean containsContext(HttpServletRequest request) {
        return SessionCookie.SESSION
                .read(request)
                .flatMap(sessions::findAndTouch)
                .isPresent();
    }
}
