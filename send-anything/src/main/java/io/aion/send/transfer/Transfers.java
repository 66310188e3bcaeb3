package io.aion.send.transfer;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the {@link DeviceTraffic} of each other device. */
public final class Transfers {

    /**
     * The maximum number of tracked devices, which equals the device limit of services.yml. The limit is needed because
     * unauthenticated peers can claim any name. All further names share one entry.
     */
    private static final int MAX_DEVICES = 1_000;

    private static final String OVERFLOW_KEY = "";

    private final Map<String, DeviceTraffic> trafficByDevice = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Long>> receivedByService = new ConcurrentHashMap<>();

    /** Returns the traffic of the named device. */
    public DeviceTraffic traffic(String device) {
        DeviceTraffic existing = trafficByDevice.get(device);
        if (existing != null) {
            return existing;
        }
        return trafficByDevice.computeIfAbsent(
                trafficByDevice.size() < MAX_DEVICES ? device : OVERFLOW_KEY, _ -> new DeviceTraffic());
    }

    /** Returns the traffic of all devices, by name. */
    public Map<String, DeviceTraffic> all() {
        return new TreeMap<>(trafficByDevice);
    }

    /** Counts a kanban that a device has sent to a microservice of this device. */
    public void countReceived(String device, String service) {
        Map<String, Long> counts = receivedByService.computeIfAbsent(service, _ -> new ConcurrentHashMap<>());
        counts.merge(trafficByDevice.containsKey(device) ? device : OVERFLOW_KEY, 1L, Long::sum);
    }

    /** Returns how many kanban each device has sent to a microservice since AION started. */
    public Map<String, Long> receivedFor(String service) {
        return Map.copyOf(receivedByService.getOrDefault(service, Map.of()));
    }

    /**
     * Samples all rates. Call this once a second.
     *
     * @param nowNanos the monotonic time
     */
    public void sample(long nowNanos) {
        trafficByDevice.values().forEach(traffic -> traffic.sample(nowNanos));
    }
}
