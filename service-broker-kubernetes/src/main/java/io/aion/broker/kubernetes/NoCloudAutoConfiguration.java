package io.aion.broker.kubernetes;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/**
 * Excludes Spring Cloud's auto-configuration, which would make the service broker's startup and health depend on the
 * Kubernetes API server (see ADR 8 in docs/internals/adr). {@link PodDiscovery} builds the only part that AION uses.
 */
public final class NoCloudAutoConfiguration implements AutoConfigurationImportFilter {

    @Override
    public boolean[] match(@Nullable String[] candidates, AutoConfigurationMetadata metadata) {
        boolean[] included = new boolean[candidates.length];
        for (int i = 0; i < included.length; i++) {
            included[i] = !(candidates[i] instanceof String name && name.startsWith("org.springframework.cloud."));
        }
        return included;
    }
}
