package io.aion.sweeper.waiting;

import io.aion.kanban.Kanban;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.FinishedKey;
import io.aion.topology.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Into which queues RabbitMQ has put a finished kanban, by {@code services.yml}. */
public final class TargetQueues {

    private final long change;
    private ServicesFile file = ServicesFile.empty();
    private InstanceRoutes routes = InstanceRoutes.of(file);
    private Set<String> queues = Set.of();
    private long changed = Long.MIN_VALUE;

    /** @param change how long after a change kanban may still take the old ways, in milliseconds */
    public TargetQueues(long change) {
        this.change = change;
    }

    /** The file says something else from now on. */
    public void file(ServicesFile next, long now) {
        if (!file.microservices().isEmpty()) {
            changed = now;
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
                    routes.entry(service, key, number).forEach(target -> all.add(target.queue()));
                }
            }
        }
        routes.devices().forEach(device -> all.add(Names.deviceQueue(device)));
        queues = all;
    }

    /** When the file last changed; long ago if it never did. */
    long changed() {
        return changed;
    }

    /** Whether the file names this queue, so that nobody but its reader takes kanban from it. */
    boolean names(String queue) {
        return queues.contains(queue)
                || !(queue.startsWith(Names.BEFORE_PREFIX) || queue.startsWith(Names.DEVICE_PREFIX));
    }

    /**
     * The queues with a finished kanban; empty if that is not known.
     *
     * @param service who finished it
     */
    public Optional<Set<String>> of(String service, FinishedKey key, long now) {
        Microservice source = file.microservices().get(service);
        if (source == null
                || key.number() < 1
                || key.number() > source.scale()
                || (changed != Long.MIN_VALUE && now - changed < change)) {
            return Optional.empty();
        }
        if (source.nextService().isEmpty()) {
            return Optional.of(Set.of());
        }
        if (!key.device().isEmpty()) {
            boolean known = routes.devices().contains(key.device());
            return Optional.of(Set.of(known ? Names.deviceQueue(key.device()) : Names.UNROUTED));
        }
        List<Destination> targets = routes.targets(service, key.connectionKey(), key.number());
        if (targets.isEmpty() && routes.ends(service, key.connectionKey())) {
            return Optional.of(Set.of());
        }
        Set<String> into = targets.stream().map(Destination::queue).collect(Collectors.toCollection(HashSet::new));
        if (into.isEmpty()) {
            // Where an entry leads nowhere, RabbitMQ takes the next one that may do.
            routes.targets(service, Kanban.DEFAULT_KEY, key.number()).forEach(target -> into.add(target.queue()));
            into.add(Names.UNROUTED);
        }
        return Optional.of(into);
    }
}
