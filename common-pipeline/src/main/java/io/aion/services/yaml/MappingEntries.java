package io.aion.services.yaml;

import io.aion.services.At;
import io.aion.services.Faults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** The keys and values of a YAML mapping: {@code <<} merged in, a key given twice reported. */
public final class MappingEntries {

    /** One of them. */
    public record Entry(String key, At at, Node value) {}

    private final Faults faults;

    public MappingEntries(Faults faults) {
        this.faults = faults;
    }

    public List<Entry> of(MappingNode mapping) {
        Map<String, Entry> own = new LinkedHashMap<>();
        List<Node> merges = new ArrayList<>();
        for (NodeTuple tuple : mapping.getValue()) {
            At at = LimitedParser.at(tuple.getKeyNode().getStartMark());
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                faults.error(at, "a key must be a text, not " + NodeFacts.kind(tuple.getKeyNode()));
            } else if (key.getTag().equals(Tag.MERGE)) {
                merges.add(tuple.getValueNode());
            } else {
                Entry first = own.putIfAbsent(key.getValue(), new Entry(key.getValue(), at, tuple.getValueNode()));
                if (first != null) {
                    twice(first, at, tuple.getValueNode());
                }
            }
        }
        merges.forEach(node -> merge(node, own));
        return List.copyOf(own.values());
    }

    /** The same once more is only too much; of two that differ, nobody can say which one is meant. */
    private void twice(Entry first, At at, Node second) {
        int line = first.at().line();
        if (SameContent.of(first.value(), second)) {
            faults.warning(
                    at,
                    "'" + first.key() + "' is given twice with the same content, first in line " + line,
                    "remove one of them");
        } else {
            faults.error(
                    at, "'" + first.key() + "' is given twice, first in line " + line, "rename or remove one of them");
        }
    }

    /** What is merged never wins over what stands there itself, nor a later merge over an earlier one. */
    private void merge(Node node, Map<String, Entry> own) {
        At at = LimitedParser.at(node.getStartMark());
        switch (node) {
            case MappingNode mapping -> of(mapping).forEach(entry -> own.putIfAbsent(entry.key(), entry));
            case SequenceNode several -> several.getValue().forEach(each -> merge(each, own));
            default -> faults.error(at, "'<<' needs a mapping, but has " + NodeFacts.kind(node));
        }
    }
}
