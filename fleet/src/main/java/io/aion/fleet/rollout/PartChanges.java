package io.aion.fleet.rollout;

import io.aion.programs.ContentHash;
import io.aion.services.DevicePart;
import io.aion.services.split.Worker;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the workers whose part (the services.yml generated for one worker) differs between two versions of the master's
 * services.yml. A roll-out then updates these workers in steps. A worker's first part does not count, because it cannot
 * break anything.
 */
public final class PartChanges {

    /**
     * The change for one worker.
     *
     * @param earlierPart the part that the worker keeps until the roll-out reaches it
     * @param newVersion the hash of the new part
     * @param servicesToTest the microservices that must process kanban to test the change
     */
    public record WorkerChange(
            DevicePart earlierPart, String newVersion, PartChange change, Set<String> servicesToTest) {}

    private PartChanges() {}

    /** Returns the changes by worker name. */
    public static Map<String, WorkerChange> between(
            Map<String, DevicePart> earlierParts, Map<String, DevicePart> newParts, List<Worker> workers) {
        Map<String, WorkerChange> changes = new TreeMap<>();
        for (Worker worker : workers) {
            if (!worker.removed()
                    && earlierParts.get(worker.name()) instanceof DevicePart oldPart
                    && newParts.get(worker.name()) instanceof DevicePart newPart
                    && !oldPart.file().microservices().isEmpty()
                    && newPart.errors().isEmpty()
                    && !oldPart.text().equals(newPart.text())) {
                String version = ContentHash.of(newPart.text());
                PartChange change = new PartChange(oldPart.file(), newPart.file());
                changes.put(worker.name(), new WorkerChange(oldPart, version, change, change.servicesToTest()));
            }
        }
        return changes;
    }
}
