package io.aion.broker.runtime;

import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The settings shared by all instances of this device.
 *
 * @param home AION's home, {@code AION_HOME}
 * @param servicesDir the folder in which relative commands are looked up, {@code AION_SERVICES_DIR}
 * @param deviceName the device name to use if services.yml has none
 * @param rabbitmqUrl supplies the AMQP URL for microservices; empty until it is known
 * @param baseVariables the variables that every instance gets, such as {@code KANBAN_ADDR} and {@code REDIS_HOST}
 * @param overrides computes the variables that override those of services.yml
 */
public record LaunchSettings(
        Path home,
        Path servicesDir,
        String deviceName,
        Supplier<Optional<String>> rabbitmqUrl,
        Map<String, String> baseVariables,
        VariableOverrides overrides) {

    /** Overrides variables when an instance is started. */
    public interface VariableOverrides {
        /**
         * Returns the variables to override or add.
         *
         * @param environment the environment that services.yml defines
         */
        Map<String, String> compute(Microservice service, int instanceNumber, Map<String, String> environment);
    }

    public LaunchSettings {
        home = home.toAbsolutePath().normalize();
        servicesDir = servicesDir.toAbsolutePath().normalize();
        baseVariables = Map.copyOf(baseVariables);
    }

    /** Returns the environment with the overrides applied. */
    public Variables withOverrides(Microservice service, int instanceNumber, Variables base) {
        return base.with(overrides.compute(service, instanceNumber, base.values()));
    }

    /** Returns the name of this device: the one in services.yml, or else the default. */
    public String effectiveDeviceName(ServicesFile file) {
        return file.deviceName().isEmpty() ? deviceName : file.deviceName();
    }

    /** Omits the values of variables. */
    @Override
    public String toString() {
        return "LaunchSettings[home=" + home + ", servicesDir=" + servicesDir + ", given=" + baseVariables.keySet()
                + "]";
    }
}
