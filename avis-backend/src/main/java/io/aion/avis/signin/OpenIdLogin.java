package io.aion.avis.signin;

import io.aion.avis.signin.access.Caller;
import io.aion.avis.signin.access.Role;
import io.aion.avis.signin.access.Sessions;
import io.aion.avis.signin.access.SignedInPerson;
import io.aion.spring.audit.AuditEntry;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizedClientRepository;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.user.OAuth2User;

/** Adds the OpenID Connect login flow, which ends by opening a normal AION session. */
record OpenIdLogin(
        ClientRegistrationRepository registrations,
        Providers providers,
        SignInProperties settings,
        CallerResolver callers,
        Sessions sessions,
        OpenIdRequests requests,
        SignInAudit audit) {

    private static final Logger LOG = LoggerFactory.getLogger(OpenIdLogin.class);

    private static final String START_PATH = "/api/openid";
    /**
     * The address of the web page, to which the callback redirects. It is relative, so that it also works under a
     * reverse proxy's path prefix.
     */
    private static final String PAGE_URL = "../";

    private static final int MAX_NAME_LENGTH = 64;

    void addTo(HttpSecurity http) {
        http.oauth2Login(login -> login.clientRegistrationRepository(registrations)
                .authorizedClientRepository(new DiscardingClientRepository())
                .loginPage("/")
                .authorizationEndpoint(endpoint -> endpoint.authorizationRequestResolver(new StartResolver())
                        .authorizationRequestRepository(requests))
                .redirectionEndpoint(callback -> callback.baseUri(Providers.CALLBACK_PATH))
                .successHandler(this::signIn)
                .failureHandler((request, response, reason) -> {
                    LOG.warn("sign-in with an OpenID Connect provider failed: {}", reason.getMessage());
                    audit.recordSignIn(
                            "",
                            callers.resolve(request),
                            "OpenID Connect",
                            "refused: the provider did not authenticate the user");
                    refuse(response);
                }));
    }

    private void signIn(HttpServletRequest request, HttpServletResponse response, Authentication auth) {
        Caller caller = callers.resolve(request);
        OAuth2User user = (OAuth2User) Objects.requireNonNull(auth.getPrincipal());
        Optional<Role> role = settings.roleRules().roleFor(user.getAttributes());
        // The setting plainText allows sign-in over an unencrypted connection.
        if (role.isEmpty() || !caller.encrypted() && !settings.plainText()) {
            LOG.warn(
                    "{} may not sign in: {}",
                    displayName(user),
                    role.isEmpty()
                            ? settings.roleRules().refusalReason(user.getAttributes())
                            : "the connection is not encrypted");
            audit.recordSignIn(
                    displayName(user),
                    caller,
                    "OpenID Connect",
                    role.isEmpty() ? "refused: no role" : "refused: not encrypted");
            refuse(response);
            return;
        }
        Sessions.OpenedSession opened =
                sessions.open(new SignedInPerson(displayName(user), role.get(), SignedInPerson.Source.PROVIDER));
        SessionCookie.SESSION.set(response, opened.id(), caller.encrypted());
        audit.recordSignIn(displayName(user), caller, "OpenID Connect", AuditEntry.DONE);
        redirect(response, PAGE_URL);
    }

    /** Returns a readable user name. The provider's opaque subject id is only the fallback. */
    private static String displayName(OAuth2User user) {
        String name = Stream.of("preferred_username", "email", "name")
                .map(user::<Object>getAttribute)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .findFirst()
                .orElseGet(user::getName)
                .replaceAll("\\p{C}", "");
        return name.length() > MAX_NAME_LENGTH ? name.substring(0, MAX_NAME_LENGTH) : name;
    }

    private static void refuse(HttpServletResponse response) {
        redirect(response, PAGE_URL + "#sign-in=refused");
    }

    private static void redirect(HttpServletResponse response, String address) {
        response.setStatus(HttpStatus.FOUND.value());
        response.setHeader(HttpHeaders.LOCATION, address);
    }

    /**
     * Starts the flow at {@code /api/openid?provider=ID}. The path is directly under /api. The browser thus scopes the
     * sign-in cookie to /api, and also sends it to the callback.
     */
    private final class StartResolver implements OAuth2AuthorizationRequestResolver {

        private final OAuth2AuthorizationRequestResolver resolver =
                new DefaultOAuth2AuthorizationRequestResolver(registrations, START_PATH);

        @Override
        public @Nullable OAuth2AuthorizationRequest resolve(HttpServletRequest request) {
            String id = request.getParameter("provider");
            boolean isStart =
                    request.getRequestURI().equals(request.getContextPath() + START_PATH) && providers.has(id);
            return isStart ? resolve(request, id) : null;
        }

        @Override
        public @Nullable OAuth2AuthorizationRequest resolve(HttpServletRequest request, String registration) {
            return resolver.resolve(request, registration);
        }
    }

    /** Discards the provider's tokens, because AION does not need them after the sign-in. */
    private static final class DiscardingClientRepository implements OAuth2AuthorizedClientRepository {

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // required by the interface
        public <T extends OAuth2AuthorizedClient> @Nullable T loadAuthorizedClient(
                String registration, @Nullable Authentication principal, HttpServletRequest request) {
            return null;
        }

        @Override
        public void saveAuthorizedClient(
                OAuth2AuthorizedClient client,
                @Nullable Authentication principal,
                HttpServletRequest request,
                HttpServletResponse response) {}

        @Override
        public void removeAuthorizedClient(
                String registration,
                @Nullable Authentication principal,
                HttpServletRequest request,
                HttpServletResponse response) {}
    }
}
