package io.aion.send;

import io.aion.send.incoming.LocalDevice;
import io.aion.send.incoming.RefusalDelay;
import io.aion.send.plan.Permits;
import io.aion.send.trust.TrustedDevice;
import io.aion.send.trust.TrustedDevices;
import io.aion.services.ServicesFile;
import io.aion.spring.ServicesView;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Provides this device's name and receiving configuration from its services.yml.
 *
 * @param servicesView the current services.yml
 * @param fallbackName the device name to use if the file has none
 */
record LocalDeviceView(ServicesView servicesView, String fallbackName) {

    String name() {
        String name = servicesView.current().deviceName();
        return name.isEmpty() ? fallbackName : name;
    }

    /**
     * Returns the configuration for receiving kanban, or empty while there is no valid services.yml.
     *
     * @param trustedDevices the devices that may send
     * @param allowsPlainText whether unauthenticated senders may send to all microservices
     * @param isWorker whether a master manages this device
     * @param refusalDelay postpones the refusal of kanban for unknown microservices
     */
    Optional<LocalDevice> toLocalDevice(
            TrustedDevices trustedDevices, boolean allowsPlainText, boolean isWorker, RefusalDelay refusalDelay) {
        if (!servicesView.isLoaded()) {
            return Optional.empty();
        }
        ServicesFile file = servicesView.current();
        return Optional.of(new LocalDevice(
                name(),
                trustedDevices.joinedDevices().stream()
                        .map(TrustedDevice::knownAs)
                        .collect(Collectors.toUnmodifiableSet()),
                new Permits(trustedDevices.permits().allowedByDevice(), allowsPlainText),
                file,
                isWorker,
                refusalDelay));
    }
}
