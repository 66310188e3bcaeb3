package io.aion.status.board;

import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The instances of the file, and where it sends their kanban. */
final class BoardRoutes {

    /** What decides where a kanban goes. */
    record Edge(Instance instance, String key) {

        /** The board remembers no more. */
        static final int MOST = 5_000;

        static Edge of(Finished kanban) {
            return new Edge(kanban.instance(), kanban.key());
        }
    }

    private final Recent<Edge, List<Destination>> targetsOfEdge = new Recent<>(Edge.MOST);

    /** Those by which RabbitMQ may still route. */
    private final List<InstanceRoutes> former = new ArrayList<>();

    private InstanceRoutes routes = InstanceRoutes.of(ServicesFile.empty());
    private Set<Instance> known = Set.of();
    private Set<Instance> withQueue = Set.of();
    private Set<String> handingOn = Set.of();

    static Set<Instance> instances(ServicesFile file, Predicate<Microservice> wanted) {
        return file.microservices().values().stream()
                .filter(wanted)
                .flatMap(service -> IntStream.rangeClosed(1, service.scale())
                        .mapToObj(number -> new Instance(service.name(), number)))
                .collect(Collectors.toUnmodifiableSet());
    }

    static Set<String> names(ServicesFile file, Predicate<Microservice> wanted) {
        return file.microservices().values().stream()
                .filter(wanted)
                .map(Microservice::name)
                .collect(Collectors.toSet());
    }

    /** Takes a new file, and returns the microservices that lose an incoming edge by it. */
    List<String> change(ServicesFile file) {
        InstanceRoutes before = routes;
        routes = InstanceRoutes.of(file);
        if (!known.isEmpty()) {
            former.add(before);
        }
        targetsOfEdge.clear();
        known = instances(file, InstanceRoutes::publishes);
        withQueue = instances(file, Microservice::hasQueue);
        handingOn = names(
                file, service -> service.isRule() || !service.nextService().isEmpty());
        Set<InstanceRoutes.Edge> edges = Set.copyOf(routes.edges());
        return before.edges().stream()
                .filter(edge -> !edges.contains(edge))
                .map(InstanceRoutes.Edge::target)
                .toList();
    }

    /** RabbitMQ surely routes by the newest file. */
    void settled() {
        former.clear();
    }

    /** The instances that publish. */
    Set<Instance> known() {
        return known;
    }

    Set<Instance> withQueue() {
        return withQueue;
    }

    /** False for a receipt that would look like a kanban for the next microservice. */
    boolean countsAsOutput(Finished kanban) {
        return !kanban.key().isEmpty() || !handingOn.contains(kanban.service());
    }

    /** Where the newest file sends it. */
    List<Destination> targets(Finished kanban) {
        if (kanban.key().isEmpty() || kanban.traced() || !kanban.device().isEmpty()) {
            return List.of();
        }
        return targetsOfEdge.computeIfAbsent(
                Edge.of(kanban), _ -> routes.targets(kanban.service(), kanban.key(), kanban.number()));
    }

    /** Whether one of its {@link #targets} is on this device, and the former files send it there too. */
    boolean surelyReaches(Finished kanban, Destination target) {
        for (InstanceRoutes one : former) {
            if (!one.targets(kanban.service(), kanban.key(), kanban.number()).contains(target)) {
                return false;
            }
        }
        return target.local();
    }
}
