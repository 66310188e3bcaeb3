package io.aion.send.incoming;

import io.aion.services.Device;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Keeps a {@link ReverseDialer} running for each other device that has an address in services.yml. A dialer opens
 * connections over which the other device sends kanban to this one. That works even if the other device can't reach
 * this one.
 */
final class ReverseDialers implements AutoCloseable {

    /** A dialer and the settings with which it was started. */
    private record RunningDialer(String ownName, Device device, ReverseDialer dialer) {}

    private final BiFunction<Device, String, ReverseDialer> factory;
    private final Map<String, RunningDialer> dialers = new HashMap<>();
    private boolean closed;

    /**
     * Creates an empty set.
     *
     * @param factory starts a dialer, given the other device and this device's name
     */
    ReverseDialers(BiFunction<Device, String, ReverseDialer> factory) {
        this.factory = factory;
    }

    /**
     * Starts a dialer for each new device, restarts the dialers of changed devices, and stops those of removed devices.
     */
    synchronized void update(LocalDevice localDevice) {
        if (closed) {
            return;
        }
        Map<String, Device> devicesToDial =
                new HashMap<>(localDevice.servicesFile().devices());
        devicesToDial.remove(localDevice.name());
        devicesToDial.values().removeIf(device -> device.addr().isEmpty());
        dialers.values().removeIf(running -> {
            boolean isUnchanged = running.ownName().equals(localDevice.name())
                    && running.device()
                            .equals(devicesToDial.get(running.device().name()));
            if (!isUnchanged) {
                running.dialer().close();
            }
            return !isUnchanged;
        });
        devicesToDial.forEach((name, device) -> dialers.computeIfAbsent(
                name, _ -> new RunningDialer(localDevice.name(), device, factory.apply(device, localDevice.name()))));
    }

    @Override
    public synchronized void close() {
        closed = true;
        dialers.values().forEach(running -> running.dialer().close());
        dialers.clear();
    }
}
