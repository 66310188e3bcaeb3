package io.aion.services.yaml;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Compares the content of two nodes, ignoring their style and the order of keys. */
final class SameContent {

    private SameContent() {}

    static boolean equal(Node one, Node other) {
        if (one == other) {
            return true;
        }
        return switch (one) {
            case ScalarNode scalar ->
                other instanceof ScalarNode second
                        && scalar.getTag().equals(second.getTag())
                        && scalar.getValue().equals(second.getValue());
            case SequenceNode list ->
                other instanceof SequenceNode second && equalLists(list.getValue(), second.getValue());
            case MappingNode mapping ->
                other instanceof MappingNode second && equalMappings(mapping.getValue(), second.getValue());
            default -> false;
        };
    }

    private static boolean equalLists(List<Node> one, List<Node> other) {
        if (one.size() != other.size()) {
            return false;
        }
        for (int i = 0; i < one.size(); i++) {
            if (!equal(one.get(i), other.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean equalMappings(List<NodeTuple> one, List<NodeTuple> other) {
        if (one.size() != other.size()) {
            return false;
        }
        Map<String, Node> values = new HashMap<>();
        for (NodeTuple tuple : one) {
            if (!(tuple.getKeyNode() instanceof ScalarNode key)
                    || values.put(key.getValue(), tuple.getValueNode()) != null) {
                return false; // a key that is not a scalar, or a duplicate key
            }
        }
        return other.stream()
                .allMatch(tuple -> tuple.getKeyNode() instanceof ScalarNode key
                        && values.remove(key.getValue()) instanceof Node value
                        && equal(value, tuple.getValueNode()));
    }
}
