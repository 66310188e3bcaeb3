package io.aion.routes;

import io.aion.catalog.Trait;
import io.aion.routes.InstanceRoutes.Edge;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Determines which microservices are blocked when a receiver's queue is full. */
public final class Backpressure {
    private final ServicesFile file;
    private final List<Edge> edges;

    public Backpressure(ServicesFile file) {
        this.file = file;
        edges = InstanceRoutes.of(file).edges();
    }

    /**
     * Returns the direct and indirect senders of a receiver.
     *
     * @param device the receiver's device, or empty for this one
     */
    public Set<String> upstreamSenders(String device, String receiver) {
        Set<String> senders = new TreeSet<>();
        edges.stream()
                .filter(edge -> edge.device().equals(device) && edge.target().equals(receiver))
                .forEach(edge -> senders.add(edge.source()));
        return addReachable(senders, Edge::target, Edge::source);
    }

    /**
     * Returns the alarm-raising microservices that stop receiving kanban when the receiver's queue is full, because
     * they are among the {@link #upstreamSenders} or downstream of them.
     */
    public List<String> blockedAlarms(String device, String receiver) {
        return addReachable(upstreamSenders(device, receiver), Edge::source, Edge::target).stream()
                .filter(this::isAlarm)
                .toList();
    }

    /**
     * Returns the programs (microservices other than built-in rules) whose full queue would block an alarm on a
     * parallel branch. Excludes the programs upstream or downstream of an alarm, and those that drop their oldest
     * kanban instead of blocking.
     */
    public List<String> alarmBlockers() {
        return file.microservices().values().stream()
                .filter(service -> !service.isRule() && !service.dropsOldest())
                .map(Microservice::name)
                .filter(name -> !blockedAlarms("", name).isEmpty()
                        && upstreamSenders("", name).stream().noneMatch(this::isAlarm)
                        && addReachable(new TreeSet<>(Set.of(name)), Edge::source, Edge::target).stream()
                                .noneMatch(this::isAlarm))
                .toList();
    }

    private boolean isAlarm(String name) {
        return file.hasMicroservice(name, service -> service.has(Trait.RAISES_ALARMS));
    }

    /**
     * Adds to the set every service that can be reached from it over local edges, and returns the same set. The edges
     * are followed downstream if {@code from} is an edge's source, and upstream if it is the target.
     */
    private Set<String> addReachable(Set<String> services, Function<Edge, String> from, Function<Edge, String> to) {
        int previousSize = -1;
        while (services.size() > previousSize) {
            previousSize = services.size();
            for (Edge edge : edges) {
                if (edge.device().isEmpty() && services.contains(from.apply(edge))) {
                    services.add(to.apply(edge));
                }
            }
        }
        return services;
    }
}
