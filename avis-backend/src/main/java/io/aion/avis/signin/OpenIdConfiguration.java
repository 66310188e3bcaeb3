package io.aion.avis.signin;

import io.aion.avis.signin.access.Sessions;
import io.aion.time.SteadyClock;
import java.time.Clock;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientPropertiesMapper;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.SupplierClientRegistrationRepository;

/** Signing in at a provider of OpenID Connect; part of the filters only where the configuration names one. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(OAuth2ClientProperties.class)
class OpenIdConfiguration {

    /**
     * Asks a provider for its addresses when somebody first goes there, and again after a failure. As a function, because Spring
     * Security would ask a list at once: without the provider, passwords still work.
     */
    @Bean
    ClientRegistrationRepository registrations(OAuth2ClientProperties properties, Providers providers) {
        // The second spelling of a registration has no provider of its name, which would fail all of them.
        properties.getRegistration().keySet().removeIf(id -> !providers.has(id));
        SupplierClientRegistrationRepository known =
                new SupplierClientRegistrationRepository(() -> new InMemoryClientRegistrationRepository(
                        new OAuth2ClientPropertiesMapper(properties).asClientRegistrations()));
        return known::findByRegistrationId;
    }

    @Bean
    OpenIdLogin openIdLogin(
            ClientRegistrationRepository registrations,
            Providers providers,
            SignInProperties settings,
            Callers callers,
            Sessions sessions,
            SignInAudit audit,
            Clock clock) {
        return new OpenIdLogin(
                registrations,
                providers,
                settings,
                callers,
                sessions,
                new OpenIdRequests(new SteadyClock(clock)::now),
                audit);
    }
}
