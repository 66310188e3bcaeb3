package io.aion.broker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class ServiceBrokerPropertiesTest {

    @Test
    void validationErrorStatesTheActualLimit() {
        assertRefused("kubernetes.ready-within", "5s", "must be 6s or more");
        assertRefused("kubernetes.longest-pause", "100ms", "must be at least first-pause");
        assertRefused("kubernetes.stop-limit", "500ms", "must be 1s or more");
        assertRefused("resync", "0s", "must be more than 0");
        assertRefused("rollout-step", "-1s", "must be 0 or more");
    }

    private static void assertRefused(String name, String value, String reason) {
        String property = "aion.service-broker." + name;
        Binder binder = new Binder(new MapConfigurationPropertySource(Map.of(property, value)));

        assertThatThrownBy(() -> binder.bindOrCreate("aion.service-broker", ServiceBrokerProperties.class))
                .hasRootCauseMessage(property + " " + reason);
    }
}
