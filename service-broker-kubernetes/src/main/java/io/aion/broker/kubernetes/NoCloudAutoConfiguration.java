package io.aion.broker.kubernetes;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/**
 * Leaves out Spring Cloud's auto-configuration, which would make the start and the health of the service broker depend on the API server
 * (ADR 8). {@link PodDiscovery} builds the one part that AION uses.
 */
public final class NoCloudAutoConfiguration implements AutoConfigurationImportFilter {

    @Override
    public boolean[] match(@Nullable String[] candidates, AutoConfigurationMetadata metadata) {
        boolean[] wanted = new boolean[candidates.length];
        for (int i = 0; i < wanted.length; i++) {
            wanted[i] = !(candidates[i] instanceof String name && name.startsWith("org.springframework.cloud."));
        }
        return wanted;
    }
}
