package io.aion.avis.signin;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Lists the configured OpenID Connect providers, without loading Spring Security's OAuth classes. */
public final class Providers {

    /** The callback path to which a provider redirects. */
    static final String CALLBACK_PATH = "/api/openid-back";

    private static final String REGISTRATIONS_PREFIX = "spring.security.oauth2.client.registration";

    /** The providers, sorted by id. */
    private final List<Provider> providers;

    /**
     * An OpenID Connect provider.
     *
     * @param id the registration id in the configuration
     * @param name the display name
     */
    public record Provider(String id, String name) {}

    /** The properties of a client registration that this class needs. */
    record Registration(
            @Nullable String clientName, @Nullable String redirectUri) {}

    Providers(Environment environment) {
        Map<String, Registration> registrations = new TreeMap<>(Binder.get(environment)
                .bind(REGISTRATIONS_PREFIX, Bindable.mapOf(String.class, Registration.class))
                .orElseGet(Map::of));
        // Remove duplicates. If a file configures "my-works" and an environment variable has MYWORKS, Spring binds two
        // equal entries: "my-works" and "myworks".
        List.copyOf(registrations.keySet()).stream()
                .filter(id -> !id.equals(toEnvironmentForm(id)))
                .forEach(id -> registrations.remove(toEnvironmentForm(id)));
        registrations.forEach((id, registration) -> {
            // The URI must be explicit, because AION does not know its public address behind a proxy.
            if (registration.redirectUri() == null
                    || !registration.redirectUri().endsWith(CALLBACK_PATH)) {
                throw new IllegalArgumentException(REGISTRATIONS_PREFIX + "." + id
                        + ".redirect-uri must be the URL of AION's web UI followed by " + CALLBACK_PATH
                        + ", such as https://device.example" + CALLBACK_PATH);
            }
        });
        providers = registrations.entrySet().stream()
                .map(entry -> new Provider(
                        entry.getKey(),
                        Objects.requireNonNullElse(entry.getValue().clientName(), entry.getKey())))
                .toList();
    }

    /** Returns an id as Spring derives it from an environment variable's name. */
    private static String toEnvironmentForm(String id) {
        return id.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    boolean has(@Nullable String id) {
        return providers.stream().anyMatch(provider -> provider.id().equals(id));
    }

    List<Provider> all() {
        return providers;
    }

    boolean hasAny() {
        return !providers.isEmpty();
    }
}
