package io.aion.broker;

import io.aion.spring.ServiceProgram;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Import;

/** Runs the service broker as a standalone process. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(ServiceBrokerConfiguration.class)
public class ServiceBroker {

    public static void main(String[] args) {
        application().run(args);
    }

    static SpringApplicationBuilder application() {
        return ServiceProgram.of(ServiceBroker.class, "service-broker")
                .properties(
                        // Fabric8 logs a stack trace for each failed election attempt. AION's own election code already
                        // logs the relevant failures.
                        "logging.level.io.fabric8.kubernetes.client.extended.leaderelection=off",
                        // The environment variables have the same names as in aion-core, the original AION.
                        "aion.service-broker.kubernetes.repository-prefix=${REPOSITORY_PREFIX:latonaio}",
                        "aion.service-broker.kubernetes.registry-secret=${REGISTRY_SECRET:dockerhub}");
    }
}
