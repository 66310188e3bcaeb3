package io.aion.send.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Defines which microservices other devices may send to.
 *
 * @param allowedByDevice the allowed microservices of each trusted device, by device name
 * @param allowsUnlistedDevices whether devices that are not in {@code allowedByDevice} may send to all microservices
 */
public record Permits(Map<String, Set<String>> allowedByDevice, boolean allowsUnlistedDevices) {

    /** The wildcard for all current and future microservices. */
    public static final String ALL = "all";

    /** Lets every device send to every microservice. */
    public static final Permits ALLOW_ALL = new Permits(Map.of(), true);

    public Permits {
        allowedByDevice = Map.copyOf(allowedByDevice);
    }

    /** Returns those of the given microservices that the device may not send to. */
    public List<String> deniedServices(String device, List<String> services) {
        Set<String> allowed = allowedByDevice.get(device);
        if (allowed == null ? allowsUnlistedDevices : allowed.contains(ALL)) {
            return List.of();
        }
        return services.stream()
                .filter(service -> allowed == null || !allowed.contains(service))
                .toList();
    }
}
