package io.aion.services.split;

import io.aion.services.Device;
import io.aion.services.parser.ServicesParser;
import io.aion.services.shape.TextRules;
import io.aion.services.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.yaml.snakeyaml.nodes.Node;

/**
 * A {@code services.yml} that is parsed without access to its device. Only that device, the master, knows which workers
 * it manages. So this class makes up a worker for every {@code targetNode}, and assumes that each has all secrets.
 *
 * @param split the file divided among the master and those workers
 * @param nodes each {@code targetNode} other than the file's own device
 * @param secrets the names of the secrets that the file uses
 */
public record OfflineFile(SplitFile split, SortedSet<String> nodes, SortedSet<String> secrets) {

    /** A dummy key, since no connection is made. */
    private static final String PUBLIC_KEY = "MCowBQYDK2VwAyEA" + "A".repeat(43) + "=";

    /**
     * Parses a new file. Faults are returned in {@link #split()} rather than thrown.
     *
     * @param content the file in UTF-8
     * @param fileName the name to use in messages
     * @param known additional worker names that a pattern such as {@code press-*} may match
     */
    public static OfflineFile read(byte[] content, String fileName, Set<String> known) {
        return read(
                content,
                known,
                workers -> ServicesSplitter.split(
                        content, fileName, workers, Set.of(), () -> ServicesParser.parse(content, fileName)));
    }

    /** Parses a file that AION has accepted before. */
    public static OfflineFile readAccepted(byte[] content, String fileName, Set<String> known) {
        return read(content, known, workers -> ServicesSplitter.splitAccepted(content, fileName, workers, Set.of()));
    }

    private static OfflineFile read(byte[] content, Set<String> known, Function<List<Worker>, SplitFile> splitter) {
        SortedSet<String> nodes = new TreeSet<>();
        SortedSet<String> secrets = new TreeSet<>();
        List<Worker> workers = new ArrayList<>();
        YamlNodes.root(content).ifPresent(root -> {
            String ownName = YamlNodes.textAt(root, "deviceName");
            for (Node service : entries(root, "microservices").values()) {
                nodes.add(YamlNodes.textAt(service, Placement.TARGET_NODE));
            }
            nodes.removeIf(node -> node.isEmpty() || node.equals(ownName));
            YamlNodes.mapScalars(root, scalar -> {
                DeviceValues.SECRET.matcher(scalar.getValue()).results().forEach(found -> secrets.add(found.group(1)));
                return scalar;
            });
            // The address is a dummy, because no connection is made.
            Worker.MasterAddress master =
                    new Worker.MasterAddress(ownName.isEmpty() ? "master" : ownName, "localhost", 1);
            Set<String> devices = new TreeSet<>(known);
            devices.addAll(entries(root, "devices").keySet());
            nodes.stream()
                    .flatMap(node -> members(node, devices).stream())
                    .filter(name -> TextRules.DEVICE_NAME.problem(name).isEmpty())
                    .distinct()
                    .forEach(name -> workers.add(new Worker(name, PUBLIC_KEY, master, secrets, false)));
        });
        return new OfflineFile(splitter.apply(workers), nodes, secrets);
    }

    /**
     * Returns the workers for a {@code targetNode}. A plain name stands for itself. A group such as {@code press-*}
     * stands for the known devices that match it, or else for the made-up name {@code press-1}.
     */
    private static List<String> members(String node, Set<String> devices) {
        List<String> listed = Device.isGroup(node)
                ? devices.stream()
                        .filter(Placement.group(node).asMatchPredicate())
                        .toList()
                : List.of();
        return listed.isEmpty() ? List.of(node.replace('*', '1')) : listed;
    }

    private static Map<String, Node> entries(Node root, String key) {
        return YamlNodes.find(root, key).map(YamlNodes::entries).orElse(Map.of());
    }
}
