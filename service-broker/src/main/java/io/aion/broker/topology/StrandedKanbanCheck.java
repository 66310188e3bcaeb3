package io.aion.broker.topology;

import io.aion.broker.topology.Ownership.InstanceRef;
import io.aion.services.Fault;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Warns about kanban that a change would leave unhandled, since AION does not start instances that were removed from
 * services.yml.
 */
public final class StrandedKanbanCheck {

    private StrandedKanbanCheck() {}

    /**
     * Returns a warning for each service that has kanban waiting for a removed instance. Renamed services get no
     * warning.
     *
     * @param unreadByQueue the number of kanban in each queue that has no consumer; queues with a consumer are left out,
     *     because a running instance finishes its own backlog
     */
    public static List<Fault> warnings(ServicesFile file, Map<String, Long> unreadByQueue) {
        Map<String, Long> strandedByService = new TreeMap<>();
        unreadByQueue.forEach((queue, kanbanCount) -> {
            if (kanbanCount > 0 && Ownership.isInputQueue(queue)) {
                Ownership.instanceRefOf(queue)
                        .filter(instance -> !isKeptOrRenamed(file, instance))
                        .ifPresent(instance -> strandedByService.merge(instance.service(), kanbanCount, Long::sum));
            }
        });
        return strandedByService.entrySet().stream()
                .map(entry -> warning(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static boolean isKeptOrRenamed(ServicesFile file, InstanceRef instance) {
        Microservice service = file.microservices().get(instance.service());
        return (service != null && service.hasQueue() && instance.number() <= service.scale())
                || (file.servicesByFormerName().get(instance.service()) instanceof Microservice successor
                        && successor.hasQueue());
    }

    private static Fault warning(String service, long kanbanCount) {
        // The warning concerns the whole file, so it points at line 1.
        return Fault.warning(
                1,
                kanbanCount + " kanban are queued for " + service
                        + ", but this file lacks that microservice or some of its instances, so nothing will handle them",
                "after you apply the file, 'aionctl drain " + service
                        + "' moves them to the dead-letter queue. Add --to SERVICE to move them to another microservice instead");
    }
}
