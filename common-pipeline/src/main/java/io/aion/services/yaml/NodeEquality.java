package io.aion.services.yaml;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Compares the content of two nodes, ignoring their style and the order of keys. */
final class NodeEquality {

    private NodeEquality() {}

    static boolean equal(Node left, Node right) {
        if (left == right) {
            return true;
        }
        return switch (left) {
            case ScalarNode scalar ->
                right instanceof ScalarNode rightScalar
                        && scalar.getTag().equals(rightScalar.getTag())
                        && scalar.getValue().equals(rightScalar.getValue());
            case SequenceNode list ->
                right instanceof SequenceNode rightList && equalLists(list.getValue(), rightList.getValue());
            case MappingNode mapping ->
                right instanceof MappingNode rightMapping && equalMappings(mapping.getValue(), rightMapping.getValue());
            default -> false;
        };
    }

    private static boolean equalLists(List<Node> left, List<Node> right) {
        return left.size() == right.size()
                && IntStream.range(0, left.size()).allMatch(i -> equal(left.get(i), right.get(i)));
    }

    private static boolean equalMappings(List<NodeTuple> left, List<NodeTuple> right) {
        if (left.size() != right.size()) {
            return false;
        }
        Map<String, Node> leftValues = new HashMap<>();
        for (NodeTuple tuple : left) {
            if (!(tuple.getKeyNode() instanceof ScalarNode key)
                    || leftValues.put(key.getValue(), tuple.getValueNode()) != null) {
                return false; // a key that is not a scalar, or a duplicate key
            }
        }
        return right.stream()
                .allMatch(tuple -> tuple.getKeyNode() instanceof ScalarNode key
                        && leftValues.remove(key.getValue()) instanceof Node value
                        && equal(value, tuple.getValueNode()));
    }
}
