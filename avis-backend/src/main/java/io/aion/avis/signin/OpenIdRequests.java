package io.aion.avis.signin;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.client.web.AuthorizationRequestRepository;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;

/**
 * Stores the pending OpenID Connect sign-ins. A cookie binds each to its browser, so that a link can't sign a victim in
 * as somebody else.
 */
final class OpenIdRequests implements AuthorizationRequestRepository<OAuth2AuthorizationRequest> {

    private static final Duration MAX_AGE = Duration.ofMinutes(15);
    /** Anybody can start a sign-in. To limit memory use, the oldest pending sign-ins are dropped beyond this number. */
    private static final int MAX_PENDING = 200;

    private final Supplier<Instant> clock;
    private final Map<String, PendingSignIn> pending = new LinkedHashMap<>();

    private record PendingSignIn(OAuth2AuthorizationRequest request, Instant startedAt) {}

    /** Creates a store that uses the monotonic clock {@code clock}. */
    OpenIdRequests(Supplier<Instant> clock) {
        this.clock = clock;
    }

    @Override
    public synchronized void saveAuthorizationRequest(
            @Nullable OAuth2AuthorizationRequest request,
            HttpServletRequest httpRequest,
            HttpServletResponse response) {
        if (request == null) {
            removeAuthorizationRequest(httpRequest, response);
            return;
        }
        while (pending.size() >= MAX_PENDING) {
            pending.remove(pending.keySet().iterator().next());
        }
        String id = UUID.randomUUID().toString();
        pending.put(id, new PendingSignIn(request, clock.get()));
        SessionCookie.OPEN_ID.set(
                response,
                id,
                // Mark the cookie as secure if the callback uses HTTPS.
                Objects.requireNonNullElse(request.getRedirectUri(), "").startsWith("https:"));
    }

    @Override
    public synchronized @Nullable OAuth2AuthorizationRequest loadAuthorizationRequest(HttpServletRequest request) {
        return SessionCookie.OPEN_ID
                .read(request)
                .map(pending::get)
                .map(this::unlessExpired)
                .orElse(null);
    }

    @Override
    public synchronized @Nullable OAuth2AuthorizationRequest removeAuthorizationRequest(
            HttpServletRequest request, HttpServletResponse response) {
        return SessionCookie.OPEN_ID
                .read(request)
                .map(pending::remove)
                .map(this::unlessExpired)
                .orElse(null);
    }

    private @Nullable OAuth2AuthorizationRequest unlessExpired(PendingSignIn signIn) {
        return signIn.startedAt().plus(MAX_AGE).isAfter(clock.get()) ? signIn.request() : null;
    }
}
