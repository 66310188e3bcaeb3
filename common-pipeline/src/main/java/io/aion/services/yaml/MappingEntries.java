package io.aion.services.yaml;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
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

/** Lists the entries of a YAML mapping. It resolves {@code <<} merges and reports duplicate keys. */
public record MappingEntries(Faults faults) {

    /** One entry, with the position of its key. */
    public record Entry(String key, FilePosition position, Node value) {}

    /** Returns the mapping's own entries in order, followed by the merged ones. The first of duplicate keys wins. */
    public List<Entry> read(MappingNode mapping) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        List<Node> merges = new ArrayList<>();
        for (NodeTuple tuple : mapping.getValue()) {
            FilePosition position = LimitedParser.positionOf(tuple.getKeyNode().getStartMark());
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                faults.error(position, "a key must be a text, not " + NodeInfo.describeKind(tuple.getKeyNode()));
            } else if (key.getTag().equals(Tag.MERGE)) {
                merges.add(tuple.getValueNode());
            } else {
                Entry first =
                        entries.putIfAbsent(key.getValue(), new Entry(key.getValue(), position, tuple.getValueNode()));
                if (first != null) {
                    reportDuplicate(first, position, tuple.getValueNode());
                }
            }
        }
        merges.forEach(node -> merge(node, entries));
        return List.copyOf(entries.values());
    }

    /** Reports a duplicate key, as a warning if both values are equal and as an error otherwise. */
    private void reportDuplicate(Entry first, FilePosition position, Node second) {
        int line = first.position().line();
        if (NodeEquality.equal(first.value(), second)) {
            faults.warning(
                    position,
                    "'" + first.key() + "' is given twice with the same content, first in line " + line,
                    "remove one of them");
        } else {
            faults.error(
                    position,
                    "'" + first.key() + "' is given twice, first in line " + line,
                    "rename or remove one of them");
        }
    }

    /** Adds the merged entries. The mapping's own entries take precedence, followed by earlier merges. */
    private void merge(Node node, Map<String, Entry> entries) {
        FilePosition position = LimitedParser.positionOf(node.getStartMark());
        switch (node) {
            case MappingNode mapping -> read(mapping).forEach(entry -> entries.putIfAbsent(entry.key(), entry));
            case SequenceNode list -> list.getValue().forEach(item -> merge(item, entries));
            default -> faults.error(position, "'<<' needs a mapping, but has " + NodeInfo.describeKind(node));
        }
    }
}
