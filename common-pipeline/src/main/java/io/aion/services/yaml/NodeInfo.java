package io.aion.services.yaml;

import io.aion.services.FilePosition;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Helpers for the kind, position and emptiness of a YAML node. */
public final class NodeInfo {

    private NodeInfo() {}

    /** Describes the kind of a node for a message, such as "a list". */
    public static String describeKind(Node node) {
        return switch (node) {
            case MappingNode mapping -> "a mapping";
            case SequenceNode sequence -> "a list";
            case ScalarNode scalar when scalar.getTag().equals(Tag.NULL) -> "nothing";
            default -> "a single value";
        };
    }

    /** Returns the position at which a node starts. */
    public static FilePosition positionOf(Node node) {
        return LimitedParser.positionOf(node.getStartMark());
    }

    /** Returns whether a node is a YAML null, which includes a key without a value. */
    public static boolean isNull(Node node) {
        return node instanceof ScalarNode scalar && scalar.getTag().equals(Tag.NULL);
    }
}
