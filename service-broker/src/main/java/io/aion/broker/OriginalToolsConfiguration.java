package io.aion.broker;

import io.aion.broker.api.ShownInstances;
import io.aion.broker.api.original.OriginalServer;
import io.aion.broker.leadership.Leadership;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.master.FleetStore;
import io.aion.fleet.master.OriginalWorkers;
import io.aion.fleet.master.ProgramApply;
import java.net.InetSocketAddress;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What the original's aionctl and workers need of the service broker. */
@Configuration(proxyBeanMethods = false)
class OriginalToolsConfiguration {

    /** Also while the port is closed: a {@code targetNode} that names such a worker keeps its meaning. */
    @Bean
    OriginalWorkers originalWorkers(DesiredFile file, FleetStore store) {
        return new OriginalWorkers(file, store);
    }

    /** Not declared as the server, so that Spring loads no class of gRPC while the port is closed. */
    @Bean
    AutoCloseable originalServer(
            ServiceBrokerProperties properties,
            DesiredFile file,
            ProgramApply apply,
            OriginalWorkers workers,
            ShownInstances instances,
            Leadership leadership) {
        ServiceBrokerProperties.Original port = properties.original();
        if (port.address().isEmpty()) {
            return () -> {};
        }
        return new OriginalServer(
                new InetSocketAddress(port.address(), port.port()),
                file,
                apply,
                workers,
                instances::facts,
                leadership::acts);
    }
}
