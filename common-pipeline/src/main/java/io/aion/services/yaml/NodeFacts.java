package io.aion.services.yaml;

import io.aion.services.At;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** What a message says about a node of YAML. */
public final class NodeFacts {

    private NodeFacts() {}

    /** What a node is, in a person's words. */
    public static String kind(Node node) {
        return switch (node) {
            case MappingNode mapping -> "a mapping";
            case SequenceNode sequence -> "a list";
            case ScalarNode scalar when scalar.getTag().equals(Tag.NULL) -> "nothing";
            default -> "a single value";
        };
    }

    /** Where it begins. */
    public static At at(Node node) {
        return LimitedParser.at(node.getStartMark());
    }

    /** Whether it is an empty value. */
    public static boolean nothing(Node node) {
        return node instanceof ScalarNode scalar && scalar.getTag().equals(Tag.NULL);
    }
}
