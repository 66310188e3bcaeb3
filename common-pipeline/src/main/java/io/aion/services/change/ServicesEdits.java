package io.aion.services.change;

import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlNodes;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Edits a {@code services.yml} for an API client that never sees the file's text, and so needs key paths instead of
 * line numbers.
 */
public final class ServicesEdits {

    private static final String MICROSERVICES_KEY = "microservices";

    private ServicesEdits() {}

    /**
     * Removes microservices from a file. Comments are lost and aliases are expanded.
     *
     * @param content the file in UTF-8
     * @return the new file in UTF-8, or empty if the file has none of the named microservices
     */
    public static Optional<byte[]> removeMicroservices(byte[] content, Set<String> names) {
        return YamlNodes.parseRoot(content)
                .flatMap(root -> YamlNodes.find(root, MICROSERVICES_KEY)
                        .filter(services -> !Collections.disjoint(
                                YamlNodes.entries(services).keySet(), names))
                        .map(services -> YamlNodes.mapEntries(
                                services,
                                (name, service) -> names.contains(name) ? Optional.empty() : Optional.of(service)))
                        .map(remaining -> YamlNodes.write(YamlNodes.with(root, MICROSERVICES_KEY, remaining))
                                .getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Returns the key path of each line, such as {@code microservices.camera.scale}. The paths are empty if the text is
     * not valid YAML.
     *
     * @param content the file in UTF-8, with one key per line
     * @param lineNumbers line numbers, from 1
     */
    public static List<String> keyPathsAt(byte[] content, List<Integer> lineNumbers) {
        Optional<Node> root = YamlNodes.parseRoot(content);
        return lineNumbers.stream()
                .map(line -> root.map(node -> keyPathsAt(node, line)).orElse(""))
                .toList();
    }

    private static String keyPathsAt(Node node, int line) {
        List<NodeTuple> entries = node instanceof MappingNode mapping ? mapping.getValue() : List.of();
        // The line belongs to the last key that starts on or before it.
        for (NodeTuple entry : entries.reversed()) {
            if (entry.getKeyNode() instanceof ScalarNode key
                    && NodeInfo.positionOf(key).line() <= line) {
                String childPath = keyPathsAt(entry.getValueNode(), line);
                return key.getValue() + (childPath.isEmpty() ? "" : "." + childPath);
            }
        }
        return "";
    }
}
