package io.aion.send.plan;

import io.aion.kanban.Trail;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Device;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Another device that this one sends kanban to.
 *
 * @param name as {@code devices} has it
 * @param host name or address; empty if only the device itself can open connections
 * @param port on which its AION takes kanban
 * @param queues the queues in which kanban for it wait
 */
public record Peer(String name, String host, int port, Set<DeviceQueue> queues) {

    public Peer {
        queues = Set.copyOf(queues);
    }

    /** Whether this device can open a connection to it. */
    public boolean hasAddress() {
        return !host.isEmpty();
    }

    /**
     * A queue of kanban for another device.
     *
     * @param queue its name
     * @param service the next service there; empty where it follows from each kanban's sender and connection key
     * @param number its instance, as the sender's number says it; 0 without a service
     */
    public record DeviceQueue(String queue, String service, int number) {}

    /**
     * Where a kanban goes on at a device that does not look that up in a file of its own, as the original doesn't.
     *
     * @param file of this device
     * @param deviceQueue the queue in which it waited
     * @param trail tells who finished it
     * @param key its connection key
     * @return services of that device; empty if this file does not tell
     */
    public static List<Destination> nextServices(ServicesFile file, DeviceQueue deviceQueue, Trail trail, String key) {
        return deviceQueue.service().isEmpty()
                ? InstanceRoutes.of(file).targets(trail.service(), key, trail.number())
                : List.of(new Destination("", deviceQueue.service(), deviceQueue.number()));
    }

    private static DeviceQueue deviceQueue(Destination target) {
        return new DeviceQueue(target.queue(), target.service(), target.number());
    }

    /**
     * Those of a file without fault, by name. A device that no microservice can send to is left out: it has no queue
     * ({@code TopologyCompiler} makes the same ones).
     */
    public static Map<String, Peer> of(ServicesFile file) {
        InstanceRoutes routes = InstanceRoutes.of(file);
        Map<String, Set<DeviceQueue>> queues = new LinkedHashMap<>();
        routes.devices().forEach(device -> queues.put(device, new LinkedHashSet<>()));
        for (Microservice service : file.microservices().values()) {
            if (!service.nextService().isEmpty()) {
                queues.forEach((device, its) -> its.add(new DeviceQueue(Names.deviceQueue(device), "", 0)));
            }
            for (String key : service.nextService().keySet()) {
                for (int number = 1; number <= service.scale(); number++) {
                    for (Destination target : routes.entry(service, key, number)) {
                        Set<DeviceQueue> its = queues.get(target.device());
                        if (its != null) {
                            its.add(deviceQueue(target));
                            its.add(deviceQueue(target.withoutHaste()));
                        }
                    }
                }
            }
        }
        Map<String, Peer> peers = new LinkedHashMap<>();
        queues.forEach((name, its) -> {
            Device device = file.devices().get(name);
            if (device != null && !its.isEmpty()) {
                peers.put(name, new Peer(name, device.addr(), device.aionPort(), its));
            }
        });
        return peers;
    }
}
