package io.aion.broker.runtime;

import io.aion.services.Fault;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.split.SplitFile;
import java.io.IOException;
import java.util.List;

/**
 * Turns the microservices of services.yml into launches. A launch describes how an {@link InstanceRuntime} starts one
 * instance.
 */
public interface LaunchResolver {

    /** Returns the launch of one instance, or the reason why the instance can't be started. */
    ResolvedLaunch resolve(ServicesFile file, Microservice service, int instanceNumber);

    /**
     * Returns the environment variables of an instance. This method can be called before RabbitMQ has a user for
     * microservices.
     *
     * <p>The variables always name the instance's real output queues. For a microservice with {@code traced: yes},
     * {@link #resolve} replaces those names with queues that log and forward each message, but this method does not.
     *
     * @throws IOException if a secret is missing
     */
    Variables variables(ServicesFile file, Microservice service, int instanceNumber) throws IOException;

    /** Returns warnings about valid settings that do not work in this runtime. */
    default List<Fault> warnings(SplitFile splitFile) {
        return List.of();
    }
}
