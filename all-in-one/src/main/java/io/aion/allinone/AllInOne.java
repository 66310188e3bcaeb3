package io.aion.allinone;

import io.aion.log.SharedLog;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionService;
import io.aion.spring.BootConnections;
import io.aion.spring.ServiceProgram;
import java.time.Clock;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.context.annotation.Primary;
import org.springframework.core.type.AnnotationMetadata;

/** Runs all services that {@code config/services.txt} lists in a single process. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(AllInOne.ServiceImportSelector.class)
public class AllInOne {

    public static void main(String[] args) {
        new SpringApplicationBuilder(AllInOne.class)
                .initializers(BootConnections::apply)
                .properties(ServiceProgram.readinessProperty(AionService.all()))
                .run(args);
    }

    /** The live status (board), kanban-replicator and data-sweeper share one consumer of the kanban log. */
    @Bean(initMethod = "start")
    @Primary
    SharedLog sharedLog(BrokerAddress address, Clock clock) {
        return new SharedLog(address, clock);
    }

    static final class ServiceImportSelector implements ImportSelector {

        @Override
        public String[] selectImports(AnnotationMetadata metadata) {
            return AionService.all().stream()
                    .map(AionService::configurationClass)
                    .toArray(String[]::new);
        }
    }
}
