package io.aion.services.change;

import io.aion.services.yaml.NodeFacts;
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

    private static final String SERVICES = "microservices";

    private ServicesEdits() {}

    /**
     * Removes microservices from a file. Comments are lost and aliases are expanded.
     *
     * @param content the file in UTF-8
     * @return the new file in UTF-8, or empty if the file has none of the named microservices
     */
    public static Optional<byte[]> without(byte[] content, Set<String> names) {
        return YamlNodes.root(content)
                .flatMap(root -> YamlNodes.find(root, SERVICES)
                        .filter(all ->
                                !Collections.disjoint(YamlNodes.entries(all).keySet(), names))
                        .map(all -> YamlNodes.mapEntries(
                                all, (name, service) -> names.contains(name) ? Optional.empty() : Optional.of(service)))
                        .map(rest -> YamlNodes.write(YamlNodes.with(root, SERVICES, rest))
                                .getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Returns the key path of each line, such as {@code microservices.camera.scale}. The paths are empty if the text is
     * not valid YAML.
     *
     * @param content the file in UTF-8, with one key per line
     * @param lines line numbers, from 1
     */
    public static List<String> keysAt(byte[] content, List<Integer> lines) {
        Optional<Node> root = YamlNodes.root(content);
        return lines.stream()
                .map(line -> root.map(node -> keysAt(node, line)).orElse(""))
                .toList();
    }

    private static String keysAt(Node node, int line) {
        List<NodeTuple> entries = node instanceof MappingNode mapping ? mapping.getValue() : List.of();
        // The line belongs to the last key that starts on or before it.
        for (NodeTuple entry : entries.reversed()) {
            if (entry.getKeyNode() instanceof ScalarNode key
                    && NodeFacts.at(key).line() <= line) {
                String below = keysAt(entry.getValueNode(), line);
                return key.getValue() + (below.isEmpty() ? "" : "." + below);
            }
        }
        return "";
    }
}
