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
 * @param view the current services.yml
 * @param fallbackName the device name to use if the file has none
 */
record LocalDeviceView(ServicesView view, String fallbackName) {

    String name() {
        String name = view.current().deviceName();
        return name.isEmpty() ? fallbackName : name;
    }

    /**
     * Returns the configuration for receiving kanban, or empty while there is no valid services.yml.
     *
     * @param trusted the devices that may send
     * @param plainText whether unauthenticated senders may send to all microservices
     * @param worker whether a master manages this device
     * @param delay postpones the refusal of kanban for unknown microservices
     */
    Optional<LocalDevice> local(TrustedDevices trusted, boolean plainText, boolean worker, RefusalDelay delay) {
        if (!view.isLoaded()) {
            return Optional.empty();
        }
        ServicesFile file = view.current();
        return Optional.of(new LocalDevice(
                name(),
                trusted.all().stream().map(TrustedDevice::knownAs).collect(Collectors.toUnmodifiableSet()),
                new Permits(trusted.permits().devices(), plainText),
                file,
                worker,
                delay));
    }
}
