package io.aion.ctl.trial.cases;

import io.aion.ctl.json.PlainValues;
import io.aion.services.Faults;
import io.aion.services.Spelling;
import io.aion.services.yaml.MappingEntries;
import io.aion.services.yaml.MappingEntries.Entry;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.Scalars;
import io.aion.text.TimeSpans;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads the YAML nodes of a test file. An invalid node is reported and treated as empty. A null node means a missing
 * key. A {@code label} names the node in error messages.
 */
record TestNodeReader(Faults faults) {

    /** Numbers follow JSON's syntax, because YAML 1.1 would also read {@code 0010} and {@code 12:30} as numbers. */
    private static final Pattern INTEGER = Pattern.compile("-?(0|[1-9][0-9]*)");

    private static final Pattern DECIMAL = Pattern.compile(INTEGER + "(\\.[0-9]+)?([eE][-+]?[0-9]{1,2})?");

    void reportError(Node node, String message, String hint) {
        faults.error(NodeInfo.positionOf(node), message, hint);
    }

    /** Returns the entries of a mapping with arbitrary keys. */
    List<Entry> entries(@Nullable Node node, String label) {
        if (node instanceof MappingNode mapping) {
            return new MappingEntries(faults).read(mapping);
        }
        reportTypeError(node, label + " must be a mapping");
        return List.of();
    }

    /** Returns the values of a mapping, and reports keys that are not in {@code allowedKeys}. */
    Map<String, Node> fields(Node node, String label, List<String> allowedKeys) {
        Map<String, Node> fields = new LinkedHashMap<>();
        for (Entry entry : entries(node, label)) {
            if (allowedKeys.contains(entry.key())) {
                fields.put(entry.key(), entry.value());
            } else {
                faults.error(
                        entry.position(),
                        "unknown key '" + entry.key() + "' in " + label,
                        suggestion(entry.key(), allowedKeys));
            }
        }
        return fields;
    }

    List<Node> items(@Nullable Node node, String label) {
        if (node instanceof SequenceNode list) {
            return list.getValue();
        }
        reportTypeError(node, label + " must be a list");
        return List.of();
    }

    String text(@Nullable Node node) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        reportTypeError(node, "this value must be a string");
        return "";
    }

    Duration duration(@Nullable Node node) {
        if (node == null) {
            return Duration.ZERO;
        }
        long millis = TimeSpans.tryParse(text(node), "").map(Duration::toMillis).orElse(0L);
        if (millis == 0) {
            reportError(
                    node, "'" + text(node) + "' is not a duration greater than 0", "as in: 100ms, 30s, 10m, 2h or 1d");
        }
        return Duration.ofMillis(millis);
    }

    Map<String, @Nullable Object> metadata(@Nullable Node node) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        entries(node, "'metadata'").forEach(entry -> fields.put(entry.key(), toPlainValue(entry.value())));
        return fields;
    }

    static String suggestion(String input, Collection<String> validNames) {
        return Spelling.hint(input, validNames, "there are " + String.join(", ", validNames));
    }

    private @Nullable Object toPlainValue(Node node) {
        if (node instanceof SequenceNode list) {
            List<@Nullable Object> values = new ArrayList<>();
            list.getValue().forEach(item -> values.add(toPlainValue(item)));
            return values;
        }
        if (!(node instanceof ScalarNode scalar)) {
            return metadata(node);
        }
        String text = scalar.getValue();
        // A quoted scalar is always a string.
        if (!scalar.isPlain()) {
            return text;
        }
        if (INTEGER.matcher(text).matches()) {
            return PlainValues.narrow(new BigInteger(text));
        }
        if (DECIMAL.matcher(text).matches()) {
            return Double.valueOf(text);
        }
        if (scalar.getTag().equals(Tag.BOOL)) {
            return Scalars.parseBoolean(text).orElseThrow();
        }
        return scalar.getTag().equals(Tag.NULL) ? null : text;
    }

    private void reportTypeError(@Nullable Node node, String message) {
        if (node != null && !NodeInfo.isNull(node)) {
            reportError(node, message + ", not " + NodeInfo.describeKind(node), "");
        }
    }
}
