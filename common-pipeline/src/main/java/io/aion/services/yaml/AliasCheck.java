package io.aion.services.yaml;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Computes the size that a document's aliases expand to, without expanding them. It rejects "billion laughs" documents
 * and recursive aliases before anything else traverses the nodes.
 */
final class AliasCheck {

    /** The maximum number of values after all aliases are expanded. Keys, lists and mappings count as values too. */
    private static final long MAX_VALUES = 400_000;
    /**
     * The maximum depth of the traversal. A node that is reached again through an alias is not traversed again, so its
     * levels do not count there.
     */
    private static final int MAX_DEPTH = 300;

    private final Map<Node, Long> expandedSizes = new IdentityHashMap<>();
    private final Set<Node> unusedAnchors = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Node> visiting = Collections.newSetFromMap(new IdentityHashMap<>());

    private AliasCheck() {}

    /**
     * Checks the aliases of a document.
     *
     * @return the scalars with an anchor that no alias uses
     * @throws InvalidYamlException if the expansion is recursive or too large
     */
    static Set<Node> check(Node root) {
        AliasCheck aliases = new AliasCheck();
        aliases.expandedSize(root, 0);
        return aliases.unusedAnchors;
    }

    /**
     * Returns the number of values that a node expands to. A node that is visited again was reached through an alias.
     */
    private long expandedSize(Node node, int depth) {
        Long cachedSize = expandedSizes.get(node);
        if (cachedSize != null) {
            unusedAnchors.remove(node);
            return cachedSize;
        }
        if (!visiting.add(node)) {
            throw new InvalidYamlException(
                    NodeInfo.positionOf(node),
                    "this value contains an alias that refers to the value itself",
                    "replace the alias with a value, or check the indentation",
                    true);
        }
        if (depth > MAX_DEPTH) {
            throw new InvalidYamlException(
                    NodeInfo.positionOf(node),
                    "aliases are nested deeper than " + MAX_DEPTH + " levels",
                    "replace the aliases with their values");
        }
        long size = 1;
        switch (node) {
            case SequenceNode sequence -> {
                for (Node item : sequence.getValue()) {
                    size += expandedSize(item, depth + 1);
                }
            }
            case MappingNode mapping -> {
                for (NodeTuple tuple : mapping.getValue()) {
                    size += expandedSize(tuple.getKeyNode(), depth + 1) + expandedSize(tuple.getValueNode(), depth + 1);
                }
            }
            default -> {
                if (node.getAnchor() != null) {
                    unusedAnchors.add(node);
                }
            }
        }
        if (size > MAX_VALUES) {
            throw new InvalidYamlException(
                    NodeInfo.positionOf(node),
                    "with its aliases resolved, this entry has more than " + MAX_VALUES + " values",
                    "use fewer aliases");
        }
        visiting.remove(node);
        expandedSizes.put(node, size);
        return size;
    }
}
