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
public final class MappingEntries {

    /** One entry, with the position of its key. */
    public record Entry(String key, FilePosition at, Node value) {}

    private final Faults faults;

    public MappingEntries(Faults faults) {
        this.faults = faults;
    }

    /** Returns the mapping's own entries in order, followed by the merged ones. The first of duplicate keys wins. */
    public List<Entry> of(MappingNode mapping) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        List<Node> merges = new ArrayList<>();
        for (NodeTuple tuple : mapping.getValue()) {
            FilePosition at = LimitedParser.at(tuple.getKeyNode().getStartMark());
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                faults.error(at, "a key must be a text, not " + NodeFacts.kind(tuple.getKeyNode()));
            } else if (key.getTag().equals(Tag.MERGE)) {
                merges.add(tuple.getValueNode());
            } else {
                Entry first = entries.putIfAbsent(key.getValue(), new Entry(key.getValue(), at, tuple.getValueNode()));
                if (first != null) {
                    reportDuplicate(first, at, tuple.getValueNode());
                }
            }
        }
        merges.forEach(node -> merge(node, entries));
        return List.copyOf(entries.values());
    }

    /** Reports a duplicate key, as a warning if both values are equal and as an error otherwise. */
    private void reportDuplicate(Entry first, FilePosition at, Node second) {
        int line = first.at().line();
        if (SameContent.equal(first.value(), second)) {
            faults.warning(
                    at,
                    "'" + first.key() + "' is given twice with the same content, first in line " + line,
                    "remove one of them");
        } else {
            faults.error(
                    at, "'" + first.key() + "' is given twice, first in line " + line, "rename or remove one of them");
        }
    }

    /** Adds the merged entries. The mapping's own entries take precedence, followed by earlier merges. */
    private void merge(Node node, Map<String, Entry> entries) {
        FilePosition at = LimitedParser.at(node.getStartMark());
        switch (node) {
            case MappingNode mapping -> of(mapping).forEach(entry -> entries.putIfAbsent(entry.key(), entry));
            case SequenceNode list -> list.getValue().forEach(each -> merge(each, entries));
            default -> faults.error(at, "'<<' needs a mapping, but has " + NodeFacts.kind(node));
        }
    }
}
