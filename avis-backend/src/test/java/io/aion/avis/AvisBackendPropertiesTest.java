package io.aion.avis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.spring.AionService;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/**
 * Tests the gateway settings of avis-backend, the server of AION's web page, which forwards API calls to AION's other
 * services.
 */
class AvisBackendPropertiesTest {

    private static final String PREFIX = "aion.avis-backend";

    /** The page can reach a new service only if both the defaults and the Kubernetes deployment have its address. */
    @Test
    void eachServiceHasAGatewayAddressByDefaultAndOnKubernetes() throws IOException {
        Map<String, URI> addresses = bind(Map.of()).gateway().settings().addresses();
        String deployment = Files.readString(Path.of("../k8s/base/avis-backend/deployment.yaml"));
        for (AionService service : AionService.all()) {
            String name = service.name();
            // avis-backend needs no address for itself.
            if (!PREFIX.endsWith(name)) {
                assertThat(addresses)
                        .as("AvisBackendProperties.Gateway")
                        .containsEntry(name, URI.create("http://127.0.0.1:" + service.httpPort()));
                assertThat(deployment)
                        .contains("{name: AION_AVIS_BACKEND_GATEWAY_%s, value: \"http://%s:%d\"}"
                                .formatted(
                                        name.replace('-', '_').toUpperCase(Locale.ROOT),
                                        service.image(),
                                        service.httpPort()));
            }
        }
    }

    @Test
    void invalidValueIsRejectedWithItsPropertyName() {
        // A URL without a scheme, a URL with a trailing slash, and a limit of zero calls.
        assertRefused("gateway.status-kanban", "aion-statuskanban:11081");
        assertRefused("gateway.service-broker", "http://broker:11080/");
        assertRefused("gateway.calls", "0");
    }

    private static void assertRefused(String name, String value) {
        assertThatThrownBy(() -> bind(Map.of(PREFIX + "." + name, value)))
                .rootCause()
                .hasMessageStartingWith(PREFIX + "." + name + " must be ");
    }

    private static AvisBackendProperties bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate(PREFIX, AvisBackendProperties.class);
    }
}
