package io.aion.fleet.rollout;

import io.aion.services.ServicesFile;
import io.aion.services.change.Change;
import io.aion.services.change.ServicesDiff;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A worker's part of services.yml before and after a change. A worker is a device that another device manages, and its
 * part is the share of the file that it runs.
 *
 * @param before the old part; without microservices if the worker had none
 * @param after the new part
 */
public record PartChange(ServicesFile before, ServicesFile after) {

    /**
     * Returns whether the worker must change at the same time as the other devices. That is the case if it accepts
     * kanban on a new route from another device, or stops sending on an old one. With a mix of old and new files, a
     * device would send to a microservice that is missing or refuses the kanban.
     */
    public boolean mustChangeTogether() {
        return !incomingEdges(before).containsAll(incomingEdges(after))
                || !outgoingEdges(after).containsAll(outgoingEdges(before));
    }

    /** Returns whether the worker gets a different version of AION. */
    public boolean changesAionVersion() {
        return !before.releaseId().equals(after.releaseId());
    }

    /** Returns whether microservices, the routes between them (edges) or their intervals change. */
    public boolean changesWiring() {
        return !wiring(before).equals(wiring(after));
    }

    /**
     * Returns the microservices that must process kanban to test the change: those that are new or have a changed
     * program, setting or edge.
     *
     * <p>The name {@link ActivityHistory#WHOLE_DEVICE} stands for any kanban on the device. The result includes that
     * name if the worker has microservices but none of them changes, or if microservices change together with the AION
     * version.
     */
    Set<String> servicesToTest() {
        Set<String> names = ServicesDiff.between(before, after).stream()
                .filter(change -> Set.of("microservice", "edge").contains(change.subject()))
                .map(Change::name)
                .filter(after.microservices()::containsKey)
                .collect(Collectors.toCollection(TreeSet::new));
        if (changesAionVersion() && !names.isEmpty()) {
            // Without live kanban, a dry run on logged kanban can test the changed microservices. It cannot test a new
            // version of AION, so also require kanban on the device itself.
            names.add(ActivityHistory.WHOLE_DEVICE);
        }
        return names.isEmpty() && !after.microservices().isEmpty() ? Set.of(ActivityHistory.WHOLE_DEVICE) : names;
    }

    /** Returns the pairs of a remote device and a local microservice to which that device may send. */
    private static Set<List<String>> incomingEdges(ServicesFile part) {
        Set<List<String>> edges = new HashSet<>();
        part.devices().forEach((name, device) -> device.allow().forEach(to -> edges.add(List.of(name, to))));
        return edges;
    }

    /** Returns the pairs of a remote device and a microservice there to which this worker sends. */
    private static Set<List<String>> outgoingEdges(ServicesFile part) {
        return part.microservices().values().stream()
                .flatMap(service -> service.nextService().values().stream())
                .flatMap(List::stream)
                .filter(next -> !next.device().isEmpty())
                .map(next -> List.of(next.device(), next.name()))
                .collect(Collectors.toSet());
    }

    private static Map<String, List<Object>> wiring(ServicesFile part) {
        return part.microservices().values().stream()
                .collect(Collectors.toMap(
                        service -> service.name(), service -> List.of(service.nextService(), service.interval())));
    }
}
