package io.aion.services.shape;

import static io.aion.services.yaml.NodeInfo.describeKind;
import static io.aion.services.yaml.NodeInfo.isNull;
import static io.aion.services.yaml.NodeInfo.positionOf;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.shape.ParsedItem.Field;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.ParsedItem.Items;
import io.aion.services.shape.Shape.Bool;
import io.aion.services.shape.Shape.Choice;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.Shape.WholeNumber;
import io.aion.services.yaml.ForeignSyntax;
import io.aion.services.yaml.Lookalikes;
import io.aion.services.yaml.MappingEntries;
import io.aion.services.yaml.MappingEntries.Entry;
import io.aion.services.yaml.YamlDocument;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Converts YAML nodes to {@link ParsedItem}s, validating each against its {@link Shape} (its expected type). Invalid
 * values are reported to {@link Faults} and omitted, so that one pass finds all errors.
 *
 * <p>There are two shapes for mappings. A {@code MapOf} has names that the user chooses, and a {@code Group} has
 * predefined keys. In a strict group, every unknown key is an error. For both shapes, the result records the keys of
 * the invalid entries.
 */
public final class ShapeReader {

    private final Faults faults;
    private final MappingEntries entryReader;
    private final ScalarReader scalarReader;
    private final ValueWarnings warnings;

    public ShapeReader(YamlDocument document, Faults faults) {
        this.faults = faults;
        this.entryReader = new MappingEntries(faults);
        this.scalarReader = new ScalarReader(faults);
        this.warnings = new ValueWarnings(document, faults);
    }

    /**
     * Parses a node.
     *
     * @param label its key, for messages
     * @return the value, or empty if it is unusable. A mapping or a list of mappings may be returned although errors
     *     were reported for some of its entries
     */
    public Optional<ParsedItem> read(Node node, Shape shape, String label) {
        return switch (shape) {
            case Bool bool ->
                requireScalar(node, bool, label).flatMap(scalar -> scalarReader.readBoolean(scalar, label));
            case WholeNumber whole ->
                requireScalar(node, whole, label).flatMap(scalar -> scalarReader.readInteger(scalar, whole, label));
            case Text text ->
                requireScalar(node, text, label).flatMap(scalar -> scalarReader.readText(scalar, text, label));
            case Choice choice ->
                requireScalar(node, choice, label).flatMap(scalar -> scalarReader.readChoice(scalar, choice, label));
            case Shape.Scalar anyScalar ->
                requireScalar(node, anyScalar, label).flatMap(scalar -> scalarReader.readAny(scalar, anyScalar, label));
            case ListOf list -> readList(node, list, label);
            case MapOf map -> readMap(node, map, label);
            case Group group -> readGroup(node, group, label);
        };
    }

    private Optional<ScalarNode> requireScalar(Node node, Shape shape, String label) {
        if (node instanceof ScalarNode scalar) {
            return Optional.of(scalar);
        }
        String quoteHint = shape instanceof Text ? "put quotes around a text with brackets or braces" : "";
        return wrongKind(node, shape, label, quoteHint);
    }

    private Optional<ParsedItem> readList(Node node, ListOf list, String label) {
        if (isNull(node)) {
            return Optional.of(new Items(List.of(), positionOf(node)));
        }
        if (list.allowsBareItem() && node instanceof ScalarNode) {
            return read(node, list.itemShape(), label).map(item -> new Items(List.of(item), positionOf(node)));
        }
        if (!(node instanceof SequenceNode sequence)) {
            return wrongKind(node, list, label, "as in: " + list.example());
        }
        if (sequence.getValue().size() > list.maxEntries()) {
            return tooManyEntries(node, label, sequence.getValue().size(), list.maxEntries());
        }
        warnings.checkCommas(sequence, label);
        List<ParsedItem> items = new ArrayList<>();
        boolean isValid = true;
        for (Node itemNode : sequence.getValue()) {
            if (isNull(itemNode)) {
                faults.error(positionOf(itemNode), "an entry of '" + label + "' is empty", "as in: " + list.example());
                isValid = false;
            } else {
                warnings.check(new Entry(label, positionOf(itemNode), itemNode), list.itemShape());
                Optional<ParsedItem> item = read(itemNode, list.itemShape(), label);
                isValid &= item.isPresent();
                item.ifPresent(items::add);
            }
        }
        // Mappings are independent of each other, so keep the valid ones for later checks.
        return isValid || list.itemShape() instanceof Group
                ? Optional.of(new Items(items, positionOf(node)))
                : Optional.empty();
    }

    private Optional<ParsedItem> readMap(Node node, MapOf map, String label) {
        if (isNull(node)) {
            return Optional.of(new Fields(Map.of(), Set.of(), positionOf(node)));
        }
        // Some mappings may be replaced by a string, such as the path of a file with the entries.
        Text text = map.textAlternative();
        if (text != null
                && node instanceof ScalarNode scalar
                && text.rule().problem(scalar.getValue()).isEmpty()) {
            return read(node, text, label);
        }
        if (!(node instanceof MappingNode mapping)) {
            return wrongKind(node, map, label, "as in: " + map.example());
        }
        Map<String, Field> fields = new LinkedHashMap<>();
        Set<String> invalidKeys = new HashSet<>();
        List<Entry> entries = entryReader.read(mapping);
        if (entries.size() > map.maxEntries()) {
            return tooManyEntries(node, label, entries.size(), map.maxEntries());
        }
        for (Entry entry : entries) {
            String problem = nameProblem(map, entry.key());
            if (!problem.isEmpty()) {
                String example = map.nameRule().example().isEmpty()
                        ? ""
                        : "as in: " + map.nameRule().example();
                faults.error(
                        entry.position(),
                        "the name '" + truncate(entry.key()) + "' in '" + label + "' " + problem,
                        hint(entry.key(), example));
                invalidKeys.add(entry.key());
            }
            warnings.check(entry, map.valueShape());
            readEntry(entry, map.valueShape(), fields, invalidKeys);
        }
        return Optional.of(new Fields(fields, invalidKeys, positionOf(node)));
    }

    /**
     * Returns why a name is invalid, or an empty string if it is valid. Even where any word is allowed, a leading or
     * trailing space is a mistake.
     */
    private static String nameProblem(MapOf map, String name) {
        String problem = map.nameRule().problem(name);
        return problem.isEmpty() && Lookalikes.findOuterBlank(name).isPresent()
                ? "begins or ends with a space"
                : problem;
    }

    private Optional<ParsedItem> readGroup(Node node, Group group, String label) {
        if (!(node instanceof MappingNode) && !isNull(node)) {
            return wrongKind(
                    node, group, label, "as in: " + group.keys().getFirst().name() + ": ...");
        }
        Map<String, Field> fields = new LinkedHashMap<>();
        Set<String> invalidKeys = new HashSet<>();
        Map<String, FilePosition> emptyKeys = new LinkedHashMap<>();
        List<Entry> entries = node instanceof MappingNode mapping ? entryReader.read(mapping) : List.of();
        for (Entry entry : entries) {
            // Look for a key with this exact name, and then try the group's regular expression for further keys.
            Optional<Key> key = group.keys().stream()
                    .filter(candidate -> candidate.name().equals(entry.key()))
                    .findFirst()
                    .or(() -> Optional.ofNullable(group.patternKey())
                            .filter(candidate -> entry.key().matches(candidate.name())));
            if (key.isEmpty()) {
                if (group.strict()) {
                    UnknownKeyReporter.reportStrict(entry, group, faults);
                } else {
                    UnknownKeyReporter.report(entry, group, entries, faults);
                }
            } else {
                warnings.check(entry, key.get().shape());
                // A key without a value normally gets its default. In a strict group, a list without a value is empty
                // instead, because its default may mean "everything".
                if (!isNull(entry.value()) || (group.strict() && key.get().shape() instanceof ListOf)) {
                    readEntry(entry, key.get().shape(), fields, invalidKeys);
                } else if (group.strict() && key.get().shape() instanceof Bool) {
                    // The default may be the opposite of what the user meant to write.
                    faults.error(
                            entry.position(), "'" + entry.key() + "' has no value", "write yes or no, or remove it");
                } else {
                    emptyKeys.put(entry.key(), entry.position());
                }
            }
        }
        boolean isValid = true;
        for (Key key : group.keys()) {
            if (key.required() && !fields.containsKey(key.name())) {
                isValid = false;
                if (!invalidKeys.contains(key.name())) {
                    faults.error(positionOf(node), group.title() + " has no '" + key.name() + "'", key.description());
                }
            }
        }
        return isValid ? Optional.of(new Fields(fields, invalidKeys, emptyKeys, positionOf(node))) : Optional.empty();
    }

    /** Parses an entry into {@code fields}, and adds its key to {@code invalidKeys} if that reports any error. */
    private void readEntry(Entry entry, Shape shape, Map<String, Field> fields, Set<String> invalidKeys) {
        int errorsBefore = faults.errorCount();
        Optional<ParsedItem> item = read(entry.value(), shape, entry.key());
        if (faults.errorCount() > errorsBefore) {
            invalidKeys.add(entry.key());
        }
        item.ifPresent(value -> fields.put(entry.key(), new Field(entry.position(), value)));
    }

    private <T> Optional<T> wrongKind(Node node, Shape shape, String label, String hint) {
        String message = "'" + label + "' is " + describeKind(node) + ", but must be " + shape.describe();
        faults.error(positionOf(node), message, node instanceof ScalarNode text ? hint(text.getValue(), hint) : hint);
        return Optional.empty();
    }

    private Optional<ParsedItem> tooManyEntries(Node node, String label, int count, int max) {
        faults.error(positionOf(node), "'" + label + "' has " + count + " entries; at most " + max + " are allowed");
        return Optional.empty();
    }

    /** Returns a hint about non-YAML syntax in an invalid key or value, or {@code fallback} if it has none. */
    static String hint(String text, String fallback) {
        return ForeignSyntax.find(text).map(ForeignSyntax::hint).orElse(fallback);
    }

    /** Shortens a text for a message. A text of more than 80 characters is cut to its first 40. */
    public static String truncate(String text) {
        return text.length() <= 80 ? text : text.substring(0, text.offsetByCodePoints(0, 40)) + "...";
    }
}
