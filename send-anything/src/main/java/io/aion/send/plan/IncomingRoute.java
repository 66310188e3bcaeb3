package io.aion.send.plan;

import io.aion.messaging.message.PublishTarget;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.InstanceNumbers;
import io.aion.topology.Names;
import java.util.List;

/**
 * The route of a kanban (message) from another device, according to the receiving device's services.yml.
 *
 * <p>The sending device names either the target microservice or the microservice that produced the kanban. In the
 * second case, the kanban's connection key selects the target from the producer's {@code nextService}.
 */
public sealed interface IncomingRoute {

    /**
     * Delivers directly to a microservice. The caller must also copy the kanban to the kanban log.
     *
     * @param target the input of the receiving instance
     * @param folderName the folder name of that instance, {@code <service>_<number>}
     */
    record Direct(PublishTarget target, String folderName) implements IncomingRoute {}

    /**
     * Routes the kanban as an output of the local microservice that has the same name as its producer.
     *
     * @param target that microservice's output exchange, which also feeds the kanban log
     * @param folderName the folder name of that microservice's instance
     * @param readers the number of instances that will read the kanban's payloads
     */
    record AsOutput(PublishTarget target, String folderName, int readers) implements IncomingRoute {}

    /**
     * The kanban cannot be routed.
     *
     * @param reason the cause and the fix, worded for the operator of the sending device
     */
    record Refused(String reason) implements IncomingRoute {}

    /**
     * The addressing that the sending device provides.
     *
     * @param service the target microservice, or the producing one if {@code routedByKey} is set
     * @param instanceNumber the instance number of that microservice
     * @param routedByKey whether the receiver derives the target from the producer and the connection key
     * @param connectionKey the kanban's connection key
     */
    record Address(String service, int instanceNumber, boolean routedByKey, String connectionKey) {}

    /**
     * Determines the route without checking permissions.
     *
     * @param file this device's services.yml
     * @param ownDevice this device's name
     */
    static IncomingRoute of(ServicesFile file, String ownDevice, Address address) {
        if (isErasure(address)) {
            return new Direct(PublishTarget.forQueue(Names.ERASURES_QUEUE), Names.ERASURES_QUEUE);
        }
        return address.routedByKey() ? routeByKey(file, ownDevice, address) : routeToTarget(file, ownDevice, address);
    }

    /**
     * Determines the route, and checks the sender's permissions.
     *
     * @param sendingDevice the name under which this device knows the sending device
     */
    static IncomingRoute of(
            ServicesFile file, String ownDevice, Address address, String sendingDevice, Permits permits) {
        IncomingRoute route = of(file, ownDevice, address);
        // An erasure needs no permission: only the devices that handled a kanban know its ID.
        if (route instanceof Refused || isErasure(address)) {
            return route;
        }
        List<String> deniedServices = permits.deniedServices(sendingDevice, receivers(file, address));
        return deniedServices.isEmpty()
                ? route
                : new Refused("device '" + ownDevice + "' does not let '" + sendingDevice + "' send to '"
                        + String.join("', '", deniedServices)
                        + "'; to allow that, run on the receiving device: aionctl device allow "
                        + sendingDevice + " "
                        + String.join(" ", deniedServices));
    }

    /** Returns whether the message is an erasure: a notice to delete the kanban with certain IDs. */
    private static boolean isErasure(Address address) {
        return address.routedByKey() && address.service().equals(Names.ERASURES_QUEUE);
    }

    /**
     * Returns the microservices for which the sender needs permission: those that receive the kanban. If the producer
     * has no next service for the connection key, returns the producer itself.
     */
    private static List<String> receivers(ServicesFile file, Address address) {
        Microservice service = file.microservices().get(address.service());
        if (service == null || !address.routedByKey()) {
            return List.of(address.service());
        }
        List<String> nextServices = InstanceRoutes.of(file)
                .destinations(service.name(), address.connectionKey(), localInstanceNumber(address, service))
                .stream()
                .map(Destination::service)
                .distinct()
                .toList();
        return nextServices.isEmpty() ? List.of(service.name()) : nextServices;
    }

    private static IncomingRoute routeToTarget(ServicesFile file, String ownDevice, Address address) {
        Microservice service = file.microservices().get(address.service());
        if (service == null) {
            return new Refused(
                    "device '" + ownDevice + "' has no microservice '" + address.service()
                            + "'; add it to that device's services.yml, or correct its name in nextService on the sending device");
        }
        if (!service.hasQueue()) {
            return new Refused(
                    "microservice '" + address.service() + "' of device '" + ownDevice
                            + "' accepts no kanban, because it has the setting withoutKanban. Remove that setting from that device's services.yml");
        }
        int number = localInstanceNumber(address, service);
        return new Direct(PublishTarget.forInstance(service.name(), number), folderName(service, number));
    }

    private static IncomingRoute routeByKey(ServicesFile file, String ownDevice, Address address) {
        Microservice producer = file.microservices().get(address.service());
        if (producer == null || !InstanceRoutes.publishes(producer)) {
            return new Refused("device '" + ownDevice + "' has no route for kanban sent by '" + address.service()
                    + "'; add '" + address.service() + "' with its nextService to that device's services.yml");
        }
        int number = localInstanceNumber(address, producer);
        List<Destination> receivers =
                InstanceRoutes.of(file).destinations(producer.name(), address.connectionKey(), number);
        return new AsOutput(
                PublishTarget.onAfterExchange(producer.name(), address.connectionKey(), number),
                folderName(producer, number),
                Math.max(1, receivers.size()));
    }

    private static String folderName(Microservice service, int number) {
        return service.name() + "_" + number;
    }

    /** Returns the local instance number. It wraps around if the microservice has fewer instances on this device. */
    private static int localInstanceNumber(Address address, Microservice service) {
        return InstanceNumbers.sameOrWrapped(Math.max(1, address.instanceNumber()), service.scale());
    }
}
