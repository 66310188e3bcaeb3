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
 * What the aliases of a document unfold to, without unfolding them: each node is counted once, and its count used again. It
 * stops a "billion laughs" and an alias inside of what it stands for, before anything walks over the nodes.
 */
final class Aliases {

    /** Twice what a file of the largest size can hold when written out. */
    private static final long MAX_VALUES = 400_000;
    /** Levels written out and levels through aliases together. */
    private static final int MAX_DEPTH = 300;

    private final Map<Node, Long> counts = new IdentityHashMap<>();
    private final Set<Node> lonely = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Node> open = Collections.newSetFromMap(new IdentityHashMap<>());

    private Aliases() {}

    /**
     * Counts.
     *
     * @return single values with an anchor that no alias repeats
     * @throws WrongYaml where there is no end or too much
     */
    static Set<Node> check(Node root) {
        Aliases aliases = new Aliases();
        aliases.count(root, 0);
        return aliases.lonely;
    }

    private long count(Node node, int depth) {
        Long known = counts.get(node);
        if (known != null) {
            lonely.remove(node);
            return known;
        }
        if (!open.add(node)) {
            throw new WrongYaml(
                    NodeFacts.at(node),
                    "this value contains an alias for itself",
                    "write the value out, or check the indentation");
        }
        if (depth > MAX_DEPTH) {
            throw new WrongYaml(
                    NodeFacts.at(node),
                    "aliases are nested deeper than " + MAX_DEPTH + " levels",
                    "write the value out");
        }
        long values = 1;
        switch (node) {
            case SequenceNode sequence -> {
                for (Node each : sequence.getValue()) {
                    values += count(each, depth + 1);
                }
            }
            case MappingNode mapping -> {
                for (NodeTuple tuple : mapping.getValue()) {
                    values += count(tuple.getKeyNode(), depth + 1) + count(tuple.getValueNode(), depth + 1);
                }
            }
            default -> {
                if (node.getAnchor() != null) {
                    lonely.add(node);
                }
            }
        }
        if (values > MAX_VALUES) {
            throw new WrongYaml(
                    NodeFacts.at(node),
                    "with its aliases resolved, this has more than " + MAX_VALUES + " values",
                    "use fewer aliases");
        }
        open.remove(node);
        counts.put(node, values);
        return values;
    }
}
