package io.aion.broker.topology;

import io.aion.broker.topology.Ownership.Unit;
import io.aion.services.Fault;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Kanban that nobody will handle after a change: AION starts nothing that the file no longer has. */
public final class Stranded {

    private Stranded() {}

    /**
     * A warning for each service of which kanban wait that the file neither has a number for nor renames.
     *
     * @param unread how many kanban are in each queue that has no consumer; what has one is worked off by it
     */
    public static List<Fault> warnings(ServicesFile file, Map<String, Long> unread) {
        Map<String, Long> stranded = new TreeMap<>();
        unread.forEach((queue, kanban) -> {
            if (kanban > 0 && Ownership.receives(queue)) {
                Ownership.unitOf(queue)
                        .filter(unit -> !goesOn(file, unit))
                        .ifPresent(unit -> stranded.merge(unit.service(), kanban, Long::sum));
            }
        });
        return stranded.entrySet().stream()
                .map(entry -> warning(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static boolean goesOn(ServicesFile file, Unit unit) {
        Microservice service = file.microservices().get(unit.service());
        return (service != null && service.hasQueue() && unit.number() <= service.scale())
                || (file.renamed().get(unit.service()) instanceof Microservice successor && successor.hasQueue());
    }

    private static Fault warning(String service, long kanban) {
        return Fault.warning(
                1,
                kanban + " kanban wait for " + service + ", or for numbers of it, that this file does not have: nothing"
                        + " will handle them",
                "once the file is applied, 'aionctl drain " + service
                        + "' moves them to dead, and with --to SERVICE to another microservice");
    }
}
