package io.aion.avis;

import io.aion.avis.gateway.ApiGatewaySettings;
import io.aion.avis.gateway.GatewayController;
import io.aion.avis.gateway.ServiceLocations;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;

/** Configures the gateway to the other services, for an avis-backend that runs as a separate process. */
@Configuration(proxyBeanMethods = false)
@Import(GatewayController.class)
class GatewayConfiguration {

    @Bean
    ApiGatewaySettings gatewaySettings(AvisBackendProperties properties) {
        return properties.gateway().settings();
    }

    /** Locates the other services by their configured addresses. */
    @Bean
    @Primary
    ServiceLocations servicesElsewhere(ApiGatewaySettings settings) {
        return service -> Optional.ofNullable(settings.addresses().get(service));
    }
}
