package io.aion.send.transfer;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the {@link Traffic} of each other device. */
public final class Transfers {

    /**
     * The maximum number of tracked devices, which equals the device limit of services.yml. The limit is needed because
     * unauthenticated peers can claim any name. All further names share one entry.
     */
    private static final int MAX_DEVICES = 1_000;

    private static final String OTHERS = "";

    private final Map<String, Traffic> devices = new ConcurrentHashMap<>();

    /** Returns the traffic of the named device. */
    public Traffic traffic(String device) {
        Traffic known = devices.get(device);
        if (known != null) {
            return known;
        }
        return devices.computeIfAbsent(devices.size() < MAX_DEVICES ? device : OTHERS, _ -> new Traffic());
    }

    /** Returns the traffic of all devices, by name. */
    public Map<String, Traffic> all() {
        return new TreeMap<>(devices);
    }

    /**
     * Samples all rates. Call this once a second.
     *
     * @param nanos the monotonic time
     */
    public void sample(long nanos) {
        devices.values().forEach(traffic -> traffic.sample(nanos));
    }
}
