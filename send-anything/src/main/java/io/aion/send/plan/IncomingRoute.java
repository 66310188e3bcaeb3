package io.aion.send.plan;

import io.aion.messaging.message.Target;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import io.aion.topology.Numbers;
import java.util.List;

/** Where a kanban from another device goes on, by the file of the device that it has reached. */
public sealed interface IncomingRoute {

    /**
     * Straight to a microservice.
     *
     * @param target one instance of it; the log has to be told of the kanban
     * @param owner that instance, as its folder is called
     */
    record Direct(Target target, String owner) implements IncomingRoute {}

    /**
     * As if its sender had finished it here.
     *
     * @param target the sender's exchange, which leads to the log too
     * @param owner the sender's instance here, as its folder is called
     */
    record Finished(Target target, String owner) implements IncomingRoute {}

    /**
     * It can't go on here.
     *
     * @param reason what is wrong and what to do, for whoever reads it on the sending device
     */
    record Refused(String reason) implements IncomingRoute {}

    /**
     * What the sending device says of a kanban.
     *
     * @param service the next service; or, if it follows from the sender, the microservice that finished it
     * @param number the instance of that service
     * @param byKey whether it follows from the sender
     * @param connectionKey of the kanban
     */
    record Address(String service, int number, boolean byKey, String connectionKey) {}

    /**
     * Decides it.
     *
     * @param file of this device
     * @param ownName of this device
     */
    static IncomingRoute of(ServicesFile file, String ownName, Address address) {
        if (isErasure(address)) {
            return new Direct(Target.queue(Names.ERASURES), Names.ERASURES);
        }
        return address.byKey() ? bySender(file, ownName, address) : toService(file, ownName, address);
    }

    /**
     * Decides it for a device that may not send to each microservice.
     *
     * @param from name by which this device knows the sending one
     */
    static IncomingRoute of(ServicesFile file, String ownName, Address address, String from, Permits permits) {
        IncomingRoute route = of(file, ownName, address);
        // An erasure needs no permission: it names kanban by ids that only devices know which had a part in them.
        if (route instanceof Refused || isErasure(address)) {
            return route;
        }
        List<String> denied = permits.denied(from, next(file, address));
        return denied.isEmpty()
                ? route
                : new Refused("device '" + ownName + "' does not let '" + from + "' send to '"
                        + String.join("', '", denied) + "'; to allow it, run there: aionctl device allow " + from + " "
                        + String.join(" ", denied));
    }

    private static boolean isErasure(Address address) {
        return address.byKey() && address.service().equals(Names.ERASURES);
    }

    /** The microservices that get it. One that ends its flow here belongs to the one that has finished it. */
    private static List<String> next(ServicesFile file, Address address) {
        Microservice service = file.microservices().get(address.service());
        if (service == null || !address.byKey()) {
            return List.of(address.service());
        }
        List<String> next =
                InstanceRoutes.of(file)
                        .targets(service.name(), address.connectionKey(), number(address, service))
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
        return new Direct(Target.before(service.name(), number), owner(service, number));
    }

    private static IncomingRoute bySender(ServicesFile file, String ownName, Address address) {
        Microservice sender = file.microservices().get(address.service());
        if (sender == null || !InstanceRoutes.publishes(sender)) {
            return new Refused("device '" + ownName + "' does not know where kanban of '" + address.service()
                    + "' go on; add '" + address.service() + "' with its nextService to services.yml there");
        }
        int number = number(address, sender);
        return new Finished(Target.after(sender.name(), address.connectionKey(), number), owner(sender, number));
    }

    private static String owner(Microservice service, int number) {
        return service.name() + "_" + number;
    }

    /** The sending device does not know how many instances there are here. */
    private static int number(Address address, Microservice service) {
        return Numbers.same(Math.max(1, address.number()), service.scale());
    }
}
