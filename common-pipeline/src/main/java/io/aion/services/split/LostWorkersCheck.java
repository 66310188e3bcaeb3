package io.aion.services.split;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.Faults;
import io.aion.services.Spelling;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlNodes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Finds a typo in {@code targetNode} that would stop a microservice on all workers that run it. A worker is a device
 * that this device manages. A staged roll-out can't detect that typo, because a removed microservice reports no
 * failures.
 */
public final class LostWorkersCheck {

    private LostWorkersCheck() {}

    /**
     * Returns an error for each microservice that would lose all its workers. Its new {@code targetNode} is then either
     * a pattern that matches no worker, or a likely misspelling of a worker that runs it now.
     *
     * @param content the new file in UTF-8
     * @param currentParts the file that each worker runs now, by the worker's name
     */
    public static List<Fault> errors(
            byte[] content, String fileName, Collection<Worker> workers, Map<String, DevicePart> currentParts) {
        Faults faults = new Faults(fileName);
        if (!currentParts.isEmpty()) {
            YamlNodes.parseRoot(content).ifPresent(root -> {
                Placement placement = new Placement(root, workers);
                placement.services().forEach((name, service) -> check(name, service, placement, currentParts, faults));
            });
        }
        return faults.sorted();
    }

    private static void check(
            String name, Node service, Placement placement, Map<String, DevicePart> currentParts, Faults faults) {
        List<String> currentAndFormerName = List.of(name, YamlNodes.textAt(service, "renamedFrom"));
        List<String> oldDevices = currentParts.entrySet().stream()
                .filter(part -> currentAndFormerName.stream()
                        .anyMatch(part.getValue().file().microservices()::containsKey))
                .map(Map.Entry::getKey)
                .toList();
        String target = YamlNodes.textAt(service, Placement.TARGET_NODE);
        List<String> newDevices = placement.devicesOf(name);
        // A name that matches no worker places the microservice on the master.
        boolean isMisspelled = newDevices.contains(Placement.MASTER)
                && !target.isEmpty()
                && !target.equals(placement.masterName())
                && Spelling.nearest(target, oldDevices).isPresent();
        if (!oldDevices.isEmpty() && (newDevices.isEmpty() || isMisspelled)) {
            faults.error(
                    NodeInfo.positionOf(
                            YamlNodes.find(service, Placement.TARGET_NODE).orElse(service)),
                    "no worker matches '" + target + "', so this change would stop '" + name + "' on "
                            + oldDevices.getFirst()
                            + (oldDevices.size() > 1 ? " and " + (oldDevices.size() - 1) + " more" : ""),
                    "correct targetNode. If you do want to stop the microservice there, first remove it from the file and apply that change");
        }
    }
}
