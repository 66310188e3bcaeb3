package io.aion.fleet.rollout;

import io.aion.services.ServicesFile;
import io.aion.services.change.Change;
import io.aion.services.change.Changes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A worker's part before and after a change.
 *
 * @param before without microservices if this is its first part
 * @param after what the new file gives it
 */
public record PartChange(ServicesFile before, ServicesFile after) {

    /**
     * Whether the worker can't wait while other devices change: they would send to a microservice that it lacks, or no longer take what it
     * sends.
     */
    public boolean cannotWait() {
        return !incoming(before).containsAll(incoming(after))
                || !outgoing(after).containsAll(outgoing(before));
    }

    /** Whether it gets another AION. */
    public boolean upgrades() {
        return !before.aionId().equals(after.aionId());
    }

    /** Whether it gets other microservices, edges or intervals. */
    public boolean rewires() {
        return !wiring(before).equals(wiring(after));
    }

    /**
     * The microservices that kanban must try: those that are new, or get another program, setting or edge. If the change concerns none
     * of them, any kanban on the device tries it.
     */
    Set<String> toTry() {
        Set<String> names = Changes.between(before, after).stream()
                .filter(change -> Set.of("microservice", "edge").contains(change.subject()))
                .map(Change::name)
                .filter(after.microservices()::containsKey)
                .collect(Collectors.toCollection(TreeSet::new));
        if (upgrades() && !names.isEmpty()) {
            names.add(ActivityHistory.DEVICE); // no trial of rules can prove that
        }
        return names.isEmpty() && !after.microservices().isEmpty() ? Set.of(ActivityHistory.DEVICE) : names;
    }

    private static Set<List<String>> incoming(ServicesFile part) {
        Set<List<String>> edges = new HashSet<>();
        part.devices().forEach((name, device) -> device.allow().forEach(to -> edges.add(List.of(name, to))));
        return edges;
    }

    private static Set<List<String>> outgoing(ServicesFile part) {
        return part.microservices().values().stream()
                .flatMap(service -> service.nextService().values().stream())
                .flatMap(List::stream)
                .filter(next -> !next.device().isEmpty())
                .map(next -> List.of(next.device(), next.name()))
                .collect(Collectors.toSet());
    }

    private static Map<String, List<Object>> wiring(ServicesFile part) {
        return part.microservices().values().stream()
                .collect(Collectors.toMap(one -> one.name(), one -> List.of(one.nextService(), one.interval())));
    }
}
