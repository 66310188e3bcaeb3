package io.aion.sweeper.waiting;

import io.aion.kanban.Kanban;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.OutputRoutingKey;
import io.aion.topology.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives from {@code services.yml} the queues to which RabbitMQ has routed a kanban. */
public final class TargetQueues {

    private final long graceMillis;
    private ServicesFile file = ServicesFile.empty();
    private InstanceRoutes routes = InstanceRoutes.of(file);
    private Set<String> queues = Set.of();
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
    public void update(ServicesFile next, long now) {
        if (!file.microservices().isEmpty()) {
            changedAt = now;
        }
        file = next;
        routes = InstanceRoutes.of(next);
        Set<String> all = new HashSet<>();
        for (Microservice service : next.microservices().values()) {
            for (int number = 1; number <= service.scale(); number++) {
                if (service.hasQueue()) {
                    all.add(Names.beforeQueue(service.name(), number));
                }
                for (String key : service.nextService().keySet()) {
                    routes.destinationsOfEntry(service, key, number).forEach(target -> all.add(target.queue()));
                }
            }
        }
        routes.otherDevices().forEach(device -> all.add(Names.deviceQueue(device)));
        queues = all;
    }

    /** Returns when services.yml last changed, or {@link Long#MIN_VALUE} if it has not. */
    long changedAt() {
        return changedAt;
    }

    /** Returns false for an input or device queue that services.yml no longer defines, and true otherwise. */
    boolean defines(String queue) {
        return queues.contains(queue)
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
        Microservice source = file.microservices().get(service);
        if (source == null
                || key.number() < 1
                || key.number() > source.scale()
                || (changedAt != Long.MIN_VALUE && now - changedAt < graceMillis)) {
            return Optional.empty();
        }
        if (source.nextService().isEmpty()) {
            return Optional.of(Set.of());
        }
        if (!key.device().isEmpty()) {
            boolean known = routes.otherDevices().contains(key.device());
            return Optional.of(Set.of(known ? Names.deviceQueue(key.device()) : Names.UNROUTED));
        }
        List<Destination> targets = routes.destinations(service, key.connectionKey(), key.number());
        if (targets.isEmpty() && routes.endsFlow(service, key.connectionKey())) {
            return Optional.of(Set.of());
        }
        Set<String> result = targets.stream().map(Destination::queue).collect(Collectors.toCollection(HashSet::new));
        if (result.isEmpty()) {
            // If the `nextService` entry has no targets, RabbitMQ falls back to the default entry, and then to the
            // queue `unrouted`.
            routes.destinations(service, Kanban.DEFAULT_KEY, key.number()).forEach(target -> result.add(target.queue()));
            result.add(Names.UNROUTED);
        }
        return Optional.of(result);
    }
}
