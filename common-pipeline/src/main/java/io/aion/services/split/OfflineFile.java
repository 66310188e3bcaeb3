package io.aion.services.split;

import io.aion.services.Device;
import io.aion.services.parser.ServicesParser;
import io.aion.services.shape.TextRules;
import io.aion.services.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.yaml.snakeyaml.nodes.Node;

/**
 * A {@code services.yml} that is parsed without access to its device. Only that device, the master, knows which workers
 * it manages. This class therefore creates a dummy worker for every {@code targetNode}, and assumes that each worker
 * has all secrets.
 *
 * @param splitFile the file divided among the master and those workers
 * @param targetNodes each {@code targetNode} other than the file's own device
 * @param secretNames the names of the secrets that the file uses
 */
public record OfflineFile(SplitFile splitFile, SortedSet<String> targetNodes, SortedSet<String> secretNames) {

    /** The public key of the dummy workers. It is never used to connect. */
    private static final String DUMMY_PUBLIC_KEY = "MCowBQYDK2VwAyEA" + "A".repeat(43) + "=";

    /**
     * Parses a new file. Faults are returned in {@link #splitFile()} rather than thrown.
     *
     * @param content the file in UTF-8
     * @param fileName the name to use in messages
     * @param knownWorkers additional worker names that a pattern such as {@code press-*} may match
     */
    public static OfflineFile read(byte[] content, String fileName, Set<String> knownWorkers) {
        return read(
                content,
                knownWorkers,
                workers -> ServicesSplitter.split(
                        content, fileName, workers, Set.of(), () -> ServicesParser.parse(content, fileName)));
    }

    /** Parses a file that AION has accepted before. */
    public static OfflineFile readAccepted(byte[] content, String fileName, Set<String> knownWorkers) {
        return read(
                content, knownWorkers, workers -> ServicesSplitter.splitAccepted(content, fileName, workers, Set.of()));
    }

    private static OfflineFile read(
            byte[] content, Set<String> knownWorkers, Function<List<Worker>, SplitFile> splitter) {
        SortedSet<String> targetNodes = new TreeSet<>();
        SortedSet<String> secretNames = new TreeSet<>();
        List<Worker> workers = new ArrayList<>();
        YamlNodes.parseRoot(content).ifPresent(root -> {
            String ownName = YamlNodes.textAt(root, "deviceName");
            for (Node service : YamlNodes.entries(root, "microservices").values()) {
                targetNodes.add(YamlNodes.textAt(service, Placement.TARGET_NODE));
            }
            targetNodes.removeIf(node -> node.isEmpty() || node.equals(ownName));
            YamlNodes.mapScalars(root, scalar -> {
                DeviceValues.SECRET_REFERENCE
                        .matcher(scalar.getValue())
                        .results()
                        .forEach(match -> secretNames.add(match.group(1)));
                return scalar;
            });
            // The address is a dummy, because no connection is made.
            Worker.MasterAddress master =
                    new Worker.MasterAddress(ownName.isEmpty() ? "master" : ownName, "localhost", 1);
            Set<String> devices = new TreeSet<>(knownWorkers);
            devices.addAll(YamlNodes.entries(root, "devices").keySet());
            targetNodes.stream()
                    .flatMap(node -> workerNames(node, devices).stream())
                    .filter(name -> TextRules.DEVICE_NAME.problem(name).isEmpty())
                    .distinct()
                    .forEach(name -> workers.add(new Worker(name, DUMMY_PUBLIC_KEY, master, secretNames, false)));
        });
        return new OfflineFile(splitter.apply(workers), targetNodes, secretNames);
    }

    /**
     * Returns the workers for a {@code targetNode}. A plain name stands for itself. A group such as {@code press-*}
     * stands for the known devices that match it, or else for the made-up name {@code press-1}.
     */
    private static List<String> workerNames(String node, Set<String> devices) {
        List<String> matches = Device.isGroup(node)
                ? devices.stream()
                        .filter(Placement.groupPattern(node).asMatchPredicate())
                        .toList()
                : List.of();
        return matches.isEmpty() ? List.of(node.replace('*', '1')) : matches;
    }
}
