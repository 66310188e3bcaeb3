package io.aion.avis.signin;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/**
 * Disables Spring Boot's security auto-configuration, which would protect every request and contact OpenID providers at
 * startup. {@link SecurityChain} sets up Spring Security on demand instead.
 */
public final class SecurityAutoConfigurationFilter implements AutoConfigurationImportFilter {

    private static final String SECURITY_PACKAGE = "org.springframework.boot.security.";

    @Override
    public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
        boolean[] matches = new boolean[classes.length];
        for (int i = 0; i < classes.length; i++) {
            String name = classes[i];
            // A null entry is a class that an earlier filter has already removed.
            matches[i] = name == null || !name.startsWith(SECURITY_PACKAGE);
        }
        return matches;
    }
}
