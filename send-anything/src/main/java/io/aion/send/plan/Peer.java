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
 * Another device to which this device sends kanban.
 *
 * @param name its name under {@code devices}
 * @param host its host name or address; empty if this device must wait for the peer to connect
 * @param port the port on which it receives kanban
 * @param queues the local queues in which kanban wait to be sent to the peer
 */
public record Peer(String name, String host, int port, Set<DeviceQueue> queues) {

    public Peer {
        queues = Set.copyOf(queues);
    }

    /** Returns whether this device can open a connection to the peer. */
    public boolean hasAddress() {
        return !host.isEmpty();
    }

    /**
     * A queue of kanban for another device.
     *
     * @param queue the queue name
     * @param service the target microservice; empty if the receiver derives it from the producing microservice and the
     *     connection key
     * @param instanceNumber the target's instance number, derived from that of the sending instance; 0 if
     *     {@code service} is empty
     */
    public record DeviceQueue(String queue, String service, int instanceNumber) {}

    /**
     * Resolves the targets of a kanban for a device that runs aion-core, the original AION. Such a device does not
     * route incoming kanban itself.
     *
     * @param file this device's services.yml
     * @param deviceQueue the queue that held the kanban
     * @param trail identifies the sending microservice
     * @param connectionKey the connection key
     * @return the target microservices; empty if the file defines none
     */
    public static List<Destination> nextServices(
            ServicesFile file, DeviceQueue deviceQueue, Trail trail, String connectionKey) {
        return deviceQueue.service().isEmpty()
                ? InstanceRoutes.of(file).destinations(trail.service(), connectionKey, trail.number())
                : List.of(new Destination("", deviceQueue.service(), deviceQueue.instanceNumber()));
    }

    private static DeviceQueue toDeviceQueue(Destination target) {
        return new DeviceQueue(target.queue(), target.service(), target.instanceNumber());
    }

    /**
     * Returns the peers of a valid services.yml, by name. Omits devices that no microservice can send to. The queues
     * listed here must match those that {@code TopologyCompiler} declares in RabbitMQ.
     */
    public static Map<String, Peer> of(ServicesFile file) {
        InstanceRoutes routes = InstanceRoutes.of(file);
        Map<String, Set<DeviceQueue>> queuesByDevice = new LinkedHashMap<>();
        routes.otherDevices().forEach(device -> queuesByDevice.put(device, new LinkedHashSet<>()));
        for (Microservice service : file.microservices().values()) {
            // If any microservice has outputs, each device gets one general queue without a fixed target. The loop
            // below adds the queues for fixed targets.
            if (!service.nextService().isEmpty()) {
                queuesByDevice.forEach(
                        (device, peerQueues) -> peerQueues.add(new DeviceQueue(Names.deviceQueue(device), "", 0)));
            }
            for (String connectionKey : service.nextService().keySet()) {
                for (int number = 1; number <= service.scale(); number++) {
                    for (Destination target : routes.destinationsOfEntry(service, connectionKey, number)) {
                        Set<DeviceQueue> peerQueues = queuesByDevice.get(target.device());
                        if (peerQueues != null) {
                            peerQueues.add(toDeviceQueue(target));
                            // An urgent route has a queue of its own. Also include the normal queue, which may still
                            // hold kanban from before the route became urgent.
                            peerQueues.add(toDeviceQueue(target.withNormalPriority()));
                        }
                    }
                }
            }
        }
        Map<String, Peer> peers = new LinkedHashMap<>();
        queuesByDevice.forEach((name, peerQueues) -> {
            Device device = file.devices().get(name);
            if (device != null && !peerQueues.isEmpty()) {
                peers.put(name, new Peer(name, device.addr(), device.aionPort(), peerQueues));
            }
        });
        return peers;
    }
}
