package io.aion.routes;

import io.aion.catalog.Trait;
import io.aion.routes.InstanceRoutes.Edge;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Whom the full queue of a receiver holds up. */
public final class Backpressure {
    private final ServicesFile file;
    private final List<Edge> edges;

    public Backpressure(ServicesFile file) {
        this.file = file;
        edges = InstanceRoutes.of(file).edges();
    }

    /**
     * The microservices that wait for it: its senders, and their senders.
     *
     * @param device the receiver's; empty for this one
     */
    public Set<String> senders(String device, String receiver) {
        Set<String> senders = new TreeSet<>();
        edges.stream()
                .filter(edge -> edge.device().equals(device) && edge.target().equals(receiver))
                .forEach(edge -> senders.add(edge.source()));
        return spread(senders, Edge::target, Edge::source);
    }

    /** The alarms that are among its {@link #senders}, or get their kanban from those. */
    public List<String> blindAlarms(String device, String receiver) {
        return spread(senders(device, receiver), Edge::source, Edge::target).stream()
                .filter(this::isAlarm)
                .toList();
    }

    /** The programs whose full queue would blind an alarm beside them. Those before an alarm, or after one, are part of its way. */
    public List<String> besideAlarms() {
        return file.microservices().values().stream()
                .filter(one -> !one.isRule() && !one.dropsOldest())
                .map(Microservice::name)
                .filter(name -> !blindAlarms("", name).isEmpty()
                        && senders("", name).stream().noneMatch(this::isAlarm)
                        && spread(new TreeSet<>(Set.of(name)), Edge::source, Edge::target).stream()
                                .noneMatch(this::isAlarm))
                .toList();
    }

    private boolean isAlarm(String name) {
        return file.microservice(name)
                .filter(one -> one.has(Trait.RAISES_ALARMS))
                .isPresent();
    }

    private Set<String> spread(Set<String> found, Function<Edge, String> from, Function<Edge, String> to) {
        int before = -1;
        while (found.size() > before) {
            before = found.size();
            for (Edge edge : edges) {
                if (edge.device().isEmpty() && found.contains(from.apply(edge))) {
                    found.add(to.apply(edge));
                }
            }
        }
        return found;
    }
}
