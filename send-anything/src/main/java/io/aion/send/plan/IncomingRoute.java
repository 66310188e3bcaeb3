package io.aion.send.plan;

import io.aion.messaging.message.PublishTarget;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import io.aion.topology.InstanceNumbers;
import java.util.List;

/**
 * The route of a kanban (message) from another device, according to the receiving device's services.yml.
 *
 * <p>The sending device names either the target microservice or the microservice that produced the kanban. In the
 * second case, the kanban's connection key selects the target from the producer's {@code nextService}.
 */
public sealed interface IncomingRoute {

    /**
     * Delivers directly to a microservice. The caller must also copy the kanban to the log.
     *
     * @param target the input of the receiving instance
     * @param owner the folder name of that instance, {@code <service>_<number>}
     */
    record Direct(PublishTarget target, String owner) implements IncomingRoute {}

    /**
     * Routes the kanban as an output of the local microservice that has the same name as its producer.
     *
     * @param target that microservice's output exchange, which also feeds the log
     * @param owner the folder name of that microservice's instance
     */
    record Finished(PublishTarget target, String owner) implements IncomingRoute {}

    /**
     * The kanban cannot be routed.
     *
     * @param reason the cause and the fix, worded for the operator of the sending device
     */
    record Refused(String reason) implements IncomingRoute {}

    /**
     * The addressing that the sending device provides.
     *
     * @param service the target microservice, or the producing one if {@code byKey} is set
     * @param number the instance number of that microservice
     * @param byKey whether the receiver derives the target from the producer and the connection key
     * @param connectionKey the kanban's connection key
     */
    record Address(String service, int number, boolean byKey, String connectionKey) {}

    /**
     * Determines the route without checking permissions.
     *
     * @param file this device's services.yml
     * @param ownName this device's name
     */
    static IncomingRoute of(ServicesFile file, String ownName, Address address) {
        if (isErasure(address)) {
            return new Direct(PublishTarget.forQueue(Names.ERASURES_QUEUE), Names.ERASURES_QUEUE);
        }
        return address.byKey() ? bySender(file, ownName, address) : toService(file, ownName, address);
    }

    /**
     * Determines the route, and checks the sender's permissions.
     *
     * @param from the name under which this device knows the sending device
     */
    static IncomingRoute of(ServicesFile file, String ownName, Address address, String from, Permits permits) {
        IncomingRoute route = of(file, ownName, address);
        // An erasure needs no permission: only the devices that handled a kanban know its ID.
        if (route instanceof Refused || isErasure(address)) {
            return route;
        }
        List<String> denied = permits.denied(from, receivers(file, address));
        return denied.isEmpty()
                ? route
                : new Refused("device '" + ownName + "' does not let '" + from + "' send to '"
                        + String.join("', '", denied) + "'; to allow it, run there: aionctl device allow " + from + " "
                        + String.join(" ", denied));
    }

    /** Returns whether the message is an erasure: a notice to delete the kanban with certain IDs. */
    private static boolean isErasure(Address address) {
        return address.byKey() && address.service().equals(Names.ERASURES_QUEUE);
    }

    /**
     * Returns the microservices for which the sender needs permission: those that receive the kanban. If the producer
     * has no next service for the connection key, returns the producer itself.
     */
    private static List<String> receivers(ServicesFile file, Address address) {
        Microservice service = file.microservices().get(address.service());
        if (service == null || !address.byKey()) {
            return List.of(address.service());
        }
        List<String> next =
                InstanceRoutes.of(file)
                        .destinations(service.name(), address.connectionKey(), number(address, service))
                        .stream()
                        .map(Destination::service)
                        .distinct()
                        .toList();
        return next.isEmpty() ? List.of(service.name()) : next;
    }

    private static IncomingRoute toService(ServicesFile file, String ownName, Address address) {
        Microservice service = file.microservices().get(address.service());
        if (service == null) {
            return new Refused("device '" + ownName + "' has no microservice '" + address.service()
                    + "'; add it to services.yml there, or correct its name in nextService here");
        }
        if (!service.hasQueue()) {
            return new Refused("microservice '" + address.service() + "' of device '" + ownName
                    + "' takes no kanban; remove withoutKanban in services.yml there");
        }
        int number = number(address, service);
        return new Direct(PublishTarget.forInstance(service.name(), number), owner(service, number));
    }

    private static IncomingRoute bySender(ServicesFile file, String ownName, Address address) {
        Microservice sender = file.microservices().get(address.service());
        if (sender == null || !InstanceRoutes.publishes(sender)) {
            return new Refused("device '" + ownName + "' does not know where kanban of '" + address.service()
                    + "' go on; add '" + address.service() + "' with its nextService to services.yml there");
        }
        int number = number(address, sender);
        return new Finished(PublishTarget.onAfterExchange(sender.name(), address.connectionKey(), number), owner(sender, number));
    }

    private static String owner(Microservice service, int number) {
        return service.name() + "_" + number;
    }

    /** Returns the local instance number. It wraps around if the microservice has fewer instances on this device. */
    private static int number(Address address, Microservice service) {
        return InstanceNumbers.sameOrWrapped(Math.max(1, address.number()), service.scale());
    }
}
