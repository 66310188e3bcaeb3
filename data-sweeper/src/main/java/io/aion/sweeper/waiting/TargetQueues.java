package io.aion.sweeper.waiting;

import io.aion.kanban.Kanban;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import io.aion.topology.OutputRoutingKey;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives from {@code services.yml} the queues to which RabbitMQ has routed a kanban. */
public final class TargetQueues {

    private final long graceMillis;
    private ServicesFile services = ServicesFile.empty();
    private InstanceRoutes routes = InstanceRoutes.of(services);
    private Set<String> definedQueues = Set.of();
    private long changedAt = Long.MIN_VALUE;

    /**
     * Creates an instance without routes.
     *
     * @param graceMillis how long the old routes may still apply after a change, in milliseconds
     */
    public TargetQueues(long graceMillis) {
        this.graceMillis = graceMillis;
    }

    /** Switches to a new services.yml. Loading the first microservices does not count as a change of routes. */
    public void update(ServicesFile newServices, long now) {
        if (!services.microservices().isEmpty()) {
            changedAt = now;
        }
        services = newServices;
        routes = InstanceRoutes.of(newServices);
        Set<String> names = new HashSet<>();
        for (Microservice service : newServices.microservices().values()) {
            for (int instance = 1; instance <= service.scale(); instance++) {
                if (service.hasQueue()) {
                    names.add(Names.beforeQueue(service.name(), instance));
                }
                for (String key : service.nextService().keySet()) {
                    routes.destinationsOfEntry(service, key, instance).forEach(target -> names.add(target.queue()));
                }
            }
        }
        routes.otherDevices().forEach(device -> names.add(Names.deviceQueue(device)));
        definedQueues = names;
    }

    /** Returns when services.yml last changed, or {@link Long#MIN_VALUE} if it has not. */
    long changedAt() {
        return changedAt;
    }

    /** Returns false for an input or device queue that services.yml no longer defines, and true otherwise. */
    boolean isDefined(String queue) {
        return definedQueues.contains(queue)
                || !(queue.startsWith(Names.BEFORE_PREFIX) || queue.startsWith(Names.DEVICE_PREFIX));
    }

    /**
     * Returns the queues that received a kanban, which is an empty set if the flow ended. Returns an empty optional if
     * the queues are unknown, because the sender is not in services.yml or the routes have just changed.
     *
     * @param service the microservice that sent the kanban
     * @param key the kanban's parsed routing key
     */
    public Optional<Set<String>> queuesOf(String service, OutputRoutingKey key, long now) {
        Microservice sender = services.microservices().get(service);
        if (sender == null
                || key.number() < 1
                || key.number() > sender.scale()
                || (changedAt != Long.MIN_VALUE && now - changedAt < graceMillis)) {
            return Optional.empty();
        }
        if (sender.nextService().isEmpty()) {
            return Optional.of(Set.of());
        }
        if (!key.device().isEmpty()) {
            boolean isKnownDevice = routes.otherDevices().contains(key.device());
            return Optional.of(Set.of(isKnownDevice ? Names.deviceQueue(key.device()) : Names.UNROUTED));
        }
        List<Destination> targets = routes.destinations(service, key.connectionKey(), key.number());
        if (targets.isEmpty() && routes.endsFlow(service, key.connectionKey())) {
            return Optional.of(Set.of());
        }
        Set<String> result = targets.stream().map(Destination::queue).collect(Collectors.toCollection(HashSet::new));
        if (result.isEmpty()) {
            // If the `nextService` entry has no targets, RabbitMQ falls back to the default entry, and then to the
            // queue `unrouted`.
            routes.destinations(service, Kanban.DEFAULT_KEY, key.number())
                    .forEach(target -> result.add(target.queue()));
            result.add(Names.UNROUTED);
        }
        return Optional.of(result);
    }
}
