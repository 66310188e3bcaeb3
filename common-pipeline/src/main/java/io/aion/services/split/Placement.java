package io.aion.services.split;

import static io.aion.services.Device.isGroup;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Spelling;
import io.aion.services.shape.TextRules;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlNodes;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Determines from {@code targetNode} on which devices each microservice runs: on the master, or on the workers that it
 * manages. A group is a pattern for workers' names, such as {@code press-*}. A plain name that is not a worker means a
 * node of the master's Kubernetes cluster, so its microservice stays with the master.
 */
public final class Placement {

    /** The empty name, which represents the master in lists of devices. */
    static final String MASTER = "";

    static final String TARGET_NODE = "targetNode";
    private static final String JOIN_COMMAND = "aionctl device join CODE --manage";

    private final String masterName;
    private final Map<String, Node> services;
    private final Map<String, Worker> workers = new TreeMap<>();
    private final Map<String, List<String>> devicesByService = new LinkedHashMap<>();
    private final Set<String> usedDevices = new HashSet<>();

    /**
     * Computes the placement.
     *
     * @param root the {@linkplain YamlNodes#resolveMerges merged} root of the file
     */
    Placement(Node root, Collection<Worker> knownWorkers) {
        masterName = YamlNodes.textAt(root, "deviceName");
        services = YamlNodes.entries(root, "microservices");
        knownWorkers.stream().filter(worker -> !worker.removed()).forEach(worker -> workers.put(worker.name(), worker));
        // Keep a removed worker that the file still names. Otherwise its name would mean a cluster node, and the kanban
        // for that worker would be lost.
        for (String target : referencedNames()) {
            if (matchingWorkers(target, workers.values()).isEmpty()) {
                matchingWorkers(target, knownWorkers).forEach(worker -> workers.put(worker.name(), worker));
            }
        }
        services.forEach((name, service) -> {
            String target = targetNodeOf(service);
            List<String> workerNames = matchingWorkers(target, workers.values()).stream()
                    .map(Worker::name)
                    .toList();
            devicesByService.put(name, workerNames.isEmpty() && !isGroup(target) ? List.of(MASTER) : workerNames);
        });
        devicesByService.values().forEach(usedDevices::addAll);
    }

    /** Returns whether at least one microservice runs elsewhere than on the master. */
    boolean needsSplit() {
        return devicesByService.values().stream().anyMatch(devices -> !devices.contains(MASTER));
    }

    /** Returns the master's {@code deviceName}, or an empty string if the file has none. */
    String masterName() {
        return masterName;
    }

    /** Returns the workers by name. A removed worker is included only if the file still needs it. */
    Map<String, Worker> workers() {
        return workers;
    }

    /** Returns the unmodified entries of the microservices, by name. */
    Map<String, Node> services() {
        return services;
    }

    boolean hasService(String service) {
        return devicesByService.containsKey(service);
    }

    /** Returns the devices that run a microservice. The list is empty for an empty group or an unknown microservice. */
    List<String> devicesOf(String service) {
        return devicesByService.getOrDefault(service, List.of());
    }

    /** Returns whether the file places a microservice on the worker. */
    boolean uses(String worker) {
        return usedDevices.contains(worker);
    }

    /**
     * Reports each {@code targetNode} that probably does not mean what the user intends.
     *
     * @param joinedDevices the names of all joined devices, including those that are not workers
     */
    void check(Set<String> joinedDevices, Faults faults) {
        services.forEach((name, service) -> YamlNodes.find(service, TARGET_NODE)
                .filter(_ -> !targetNodeOf(service).isEmpty())
                .ifPresent(node -> check(
                        targetNodeOf(service), devicesOf(name), NodeInfo.positionOf(node), joinedDevices, faults)));
    }

    private void check(
            String target, List<String> devices, FilePosition position, Set<String> joinedDevices, Faults faults) {
        devices.stream()
                .filter(device -> workers.get(device) instanceof Worker worker && worker.removed())
                .forEach(device -> faults.warning(
                        position,
                        "the worker '" + device + "' was removed, so kanban for it stay queued",
                        "add it again with 'aionctl device join', or change targetNode"));
        if (devices.isEmpty()) {
            faults.warning(
                    position,
                    "no worker matches '" + target + "' yet",
                    "to add a worker, run on that device: " + JOIN_COMMAND);
        }
        if (!devices.contains(MASTER)) {
            return;
        }
        String hint = joinedDevices.contains(target)
                ? "the device is paired, but not managed. To make it a worker, run on that device: aionctl device allow "
                        + (masterName.isEmpty() ? "MASTER" : masterName)
                        + " --manage. If --manage is not recognized, update AION on that device"
                : Spelling.hint(target, workers.keySet(), "to make it a worker, run on that device: " + JOIN_COMMAND);
        if (!TextRules.KUBERNETES_NAME.problem(target).isEmpty()) {
            faults.error(
                    position,
                    "'" + target + "' is not a worker, and not " + TextRules.KUBERNETES_NAME.description(),
                    hint);
        } else if (!target.equals(masterName) && (joinedDevices.contains(target) || !workers.isEmpty())) {
            faults.warning(position, "'" + target + "' is not a worker, so AION treats it as a Kubernetes node", hint);
        }
    }

    /** Returns every {@code targetNode} and the {@code device} of every next service. */
    private List<String> referencedNames() {
        return services.values().stream()
                .<String>mapMulti((service, sink) -> {
                    sink.accept(targetNodeOf(service));
                    YamlNodes.entries(service, "nextService").values().stream()
                            .flatMap(entry -> YamlNodes.items(entry).stream())
                            .forEach(next -> sink.accept(YamlNodes.textAt(next, "device")));
                })
                .distinct()
                .toList();
    }

    /**
     * Returns the {@code targetNode}, or an empty string if it is absent or invalid. An invalid value is reported
     * later, when the master's microservices are validated.
     */
    private static String targetNodeOf(Node service) {
        String target = YamlNodes.textAt(service, TARGET_NODE);
        return TextRules.TARGET_NODE.problem(target).isEmpty() ? target : "";
    }

    /**
     * Returns the workers that a name or group selects. A worker that runs aion-core, AION's predecessor, must be named
     * explicitly.
     */
    private static List<Worker> matchingWorkers(String target, Collection<Worker> workers) {
        Predicate<String> matches = isGroup(target) ? groupPattern(target).asMatchPredicate() : target::equals;
        return workers.stream()
                .filter(worker -> matches.test(worker.name()) && !(worker.runsOriginal() && isGroup(target)))
                .toList();
    }

    /**
     * Compiles a group such as {@code press-*} to a regular expression. Each literal piece between two wildcards
     * matches atomically at its first occurrence, so many wildcards cause no backtracking.
     */
    static Pattern groupPattern(String target) {
        List<String> pieces =
                Arrays.stream(target.split("\\*", -1)).map(Pattern::quote).toList();
        return Pattern.compile(pieces.getFirst()
                + pieces.subList(1, pieces.size() - 1).stream()
                        .map(piece -> "(?>.*?" + piece + ")")
                        .collect(Collectors.joining())
                + ".*" + pieces.getLast());
    }
}
