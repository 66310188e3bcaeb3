package io.aion.avis;

import io.aion.avis.gateway.ApiGatewaySettings;
import io.aion.avis.gateway.GatewayController;
import io.aion.avis.logs.output.BrokerLocation;
import io.aion.avis.picks.KanbanLocation;
import io.aion.spring.TroubleReader;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;

/** The way to the other services, where avis-backend is a process of its own. */
@Configuration(proxyBeanMethods = false)
@Import(GatewayController.class)
class GatewayConfiguration {

    @Bean
    ApiGatewaySettings gatewaySettings(AvisBackendProperties properties) {
        return properties.gateway().settings();
    }

    @Bean
    @Primary
    KanbanLocation kanbanElsewhere(AvisBackendProperties properties) {
        return () -> Optional.of(properties.gateway().statusKanban());
    }

    @Bean
    @Primary
    BrokerLocation brokerElsewhere(AvisBackendProperties properties) {
        return () -> Optional.of(properties.gateway().serviceBroker());
    }

    @Bean
    @Primary
    TroubleReader troublesElsewhere(AvisBackendProperties properties) {
        return new TroubleReader(() -> Optional.of(properties.gateway().sendAnything()));
    }
}
