package io.aion.avis.signin;

import io.aion.time.SteadyClock;
import java.time.Clock;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientPropertiesMapper;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.SupplierClientRegistrationRepository;

/** Configures sign-in with OpenID Connect. Loaded only if a provider is configured. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(OAuth2ClientProperties.class)
@Import(OpenIdLogin.class)
class OpenIdConfiguration {

    /**
     * Discovers a provider's endpoints on first use, and retries after a failure. Sign-in by password thus works while
     * the provider is down.
     *
     * <p>Returns a method reference instead of the repository itself. The repository is iterable, and Spring Security
     * would iterate over it at once, which triggers the discovery.
     */
    @Bean
    ClientRegistrationRepository registrations(OAuth2ClientProperties properties, Providers providers) {
        // Spring's relaxed binding may list a registration twice, for example as my-works and myworks. The duplicate
        // has no matching provider, which would break all registrations.
        properties.getRegistration().keySet().removeIf(id -> !providers.has(id));
        SupplierClientRegistrationRepository lazyRepository =
                new SupplierClientRegistrationRepository(() -> new InMemoryClientRegistrationRepository(
                        new OAuth2ClientPropertiesMapper(properties).asClientRegistrations()));
        return lazyRepository::findByRegistrationId;
    }

    @Bean
    OpenIdRequests openIdRequests(Clock clock) {
        return new OpenIdRequests(new SteadyClock(clock)::now);
    }
}
