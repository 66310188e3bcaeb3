package io.aion.services.shape;

import static io.aion.services.yaml.NodeFacts.at;
import static io.aion.services.yaml.NodeFacts.isNull;
import static io.aion.services.yaml.NodeFacts.kind;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.shape.Item.Field;
import io.aion.services.shape.Item.Fields;
import io.aion.services.shape.Item.Items;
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
 * Converts YAML nodes to {@link Item}s, validating each against its {@link Shape} (its expected type). Invalid values
 * are reported to {@link Faults} and omitted, so that one pass finds all errors.
 *
 * <p>There are two shapes for mappings. A {@code MapOf} has names that the user chooses, and a {@code Group} has
 * predefined keys. In a strict group, every unknown key is an error. Both record the keys of their invalid entries.
 */
public final class ShapeReader {

    private final Faults faults;
    private final MappingEntries entries;
    private final ScalarReader scalars;
    private final ValueWarnings warnings;

    public ShapeReader(YamlDocument document, Faults faults) {
        this.faults = faults;
        this.entries = new MappingEntries(faults);
        this.scalars = new ScalarReader(faults);
        this.warnings = new ValueWarnings(document, faults);
    }

    /**
     * Parses a node.
     *
     * @param label its key, for messages
     * @return the value, or empty if it is unusable. A mapping or a list of mappings may be returned although errors
     *     were reported for some of its entries
     */
    public Optional<Item> read(Node node, Shape shape, String label) {
        return switch (shape) {
            case Bool bool -> scalar(node, bool, label).flatMap(scalar -> scalars.bool(scalar, label));
            case WholeNumber whole ->
                scalar(node, whole, label).flatMap(scalar -> scalars.integer(scalar, whole, label));
            case Text text -> scalar(node, text, label).flatMap(scalar -> scalars.text(scalar, text, label));
            case Choice choice -> scalar(node, choice, label).flatMap(scalar -> scalars.choice(scalar, choice, label));
            case Shape.Scalar any -> scalar(node, any, label).flatMap(scalar -> scalars.any(scalar, any, label));
            case ListOf list -> list(node, list, label);
            case MapOf map -> map(node, map, label);
            case Group group -> group(node, group, label);
        };
    }

    private Optional<ScalarNode> scalar(Node node, Shape shape, String label) {
        if (node instanceof ScalarNode scalar) {
            return Optional.of(scalar);
        }
        String quotes = shape instanceof Text ? "put quotes around a text with brackets or braces" : "";
        faults.error(at(node), "'" + label + "' is " + kind(node) + ", but must be " + shape.describe(), quotes);
        return Optional.empty();
    }

    private Optional<Item> list(Node node, ListOf list, String label) {
        if (isNull(node)) {
            return Optional.of(new Items(List.of(), at(node)));
        }
        if (!(node instanceof SequenceNode sequence)) {
            faults.error(
                    at(node),
                    "'" + label + "' is " + kind(node) + ", but must be a list",
                    hint(node, "as in: " + list.example()));
            return Optional.empty();
        }
        if (sequence.getValue().size() > list.max()) {
            faults.error(
                    at(node),
                    "'" + label + "' has " + sequence.getValue().size() + " entries; at most " + list.max()
                            + " are allowed");
            return Optional.empty();
        }
        warnings.checkCommas(sequence, label);
        List<Item> items = new ArrayList<>();
        boolean valid = true;
        for (Node each : sequence.getValue()) {
            if (isNull(each)) {
                faults.error(at(each), "an entry of '" + label + "' is empty", "as in: " + list.example());
                valid = false;
            } else {
                warnings.check(new Entry(label, at(each), each), list.item());
                Optional<Item> item = read(each, list.item(), label);
                valid &= item.isPresent();
                item.ifPresent(items::add);
            }
        }
        // Mappings are independent of each other, so keep the valid ones for later checks.
        return valid || list.item() instanceof Group ? Optional.of(new Items(items, at(node))) : Optional.empty();
    }

    private Optional<Item> map(Node node, MapOf map, String label) {
        if (isNull(node)) {
            return Optional.of(new Fields(Map.of(), Set.of(), at(node)));
        }
        // Some mappings may be replaced by a string, such as the path of a file with the entries.
        Text text = map.orText();
        if (text != null
                && node instanceof ScalarNode scalar
                && text.rule().problem(scalar.getValue()).isEmpty()) {
            return read(node, text, label);
        }
        if (!(node instanceof MappingNode mapping)) {
            faults.error(
                    at(node),
                    "'" + label + "' is " + kind(node) + ", but must be " + map.describe(),
                    hint(node, "as in: " + map.example()));
            return Optional.empty();
        }
        Map<String, Field> fields = new LinkedHashMap<>();
        Set<String> bad = new HashSet<>();
        List<Entry> all = entries.of(mapping);
        if (all.size() > map.max()) {
            faults.error(
                    at(node), "'" + label + "' has " + all.size() + " entries; at most " + map.max() + " are allowed");
            return Optional.empty();
        }
        for (Entry entry : all) {
            String problem = nameProblem(map, entry.key());
            if (!problem.isEmpty()) {
                String example = map.names().example().isEmpty()
                        ? ""
                        : "as in: " + map.names().example();
                faults.error(
                        entry.at(),
                        "the name '" + truncate(entry.key()) + "' in '" + label + "' " + problem,
                        hint(entry.key(), example));
                bad.add(entry.key());
            }
            warnings.check(entry, map.value());
            value(entry, map.value(), fields, bad);
        }
        return Optional.of(new Fields(fields, bad, at(node)));
    }

    /** Returns why a name is invalid. Even where any word is allowed, a leading or trailing space is a mistake. */
    private static String nameProblem(MapOf map, String name) {
        String problem = map.names().problem(name);
        return problem.isEmpty() && Lookalikes.outerBlank(name).isPresent() ? "begins or ends with a blank" : problem;
    }

    private Optional<Item> group(Node node, Group group, String label) {
        if (!(node instanceof MappingNode) && !isNull(node)) {
            String first = group.keys().getFirst().name();
            faults.error(
                    at(node),
                    "'" + label + "' is " + kind(node) + ", but must be " + group.describe(),
                    hint(node, "as in: " + first + ": ..."));
            return Optional.empty();
        }
        Map<String, Field> fields = new LinkedHashMap<>();
        Set<String> bad = new HashSet<>();
        Map<String, FilePosition> empty = new LinkedHashMap<>();
        List<Entry> all = node instanceof MappingNode mapping ? entries.of(mapping) : List.of();
        for (Entry entry : all) {
            // Look for a key with this exact name, and then try the group's regular expression for further keys.
            Optional<Key> key = group.keys().stream()
                    .filter(k -> k.name().equals(entry.key()))
                    .findFirst()
                    .or(() -> Optional.ofNullable(group.others())
                            .filter(k -> entry.key().matches(k.name())));
            if (key.isEmpty()) {
                if (group.strict()) {
                    UnknownKey.reportStrict(entry, group, faults);
                } else {
                    UnknownKey.report(entry, group, all, faults);
                }
            } else {
                warnings.check(entry, key.get().shape());
                // A key without a value normally gets its default. In a strict group, a list without a value is empty
                // instead, because its default may mean "everything".
                if (!isNull(entry.value()) || (group.strict() && key.get().shape() instanceof ListOf)) {
                    value(entry, key.get().shape(), fields, bad);
                } else if (group.strict() && key.get().shape() instanceof Bool) {
                    // The default may be the opposite of what the user meant to write.
                    faults.error(entry.at(), "'" + entry.key() + "' has no value", "write yes or no, or remove it");
                } else {
                    empty.put(entry.key(), entry.at());
                }
            }
        }
        boolean valid = true;
        for (Key key : group.keys()) {
            if (key.required() && !fields.containsKey(key.name())) {
                valid = false;
                if (!bad.contains(key.name())) {
                    faults.error(at(node), group.title() + " has no '" + key.name() + "'", key.meaning());
                }
            }
        }
        return valid ? Optional.of(new Fields(fields, bad, empty, at(node))) : Optional.empty();
    }

    /** Parses an entry into {@code fields}, and adds its key to {@code bad} if that reports any error. */
    private void value(Entry entry, Shape shape, Map<String, Field> fields, Set<String> bad) {
        int before = faults.errors();
        Optional<Item> item = read(entry.value(), shape, entry.key());
        if (faults.errors() > before) {
            bad.add(entry.key());
        }
        item.ifPresent(value -> fields.put(entry.key(), new Field(entry.at(), value)));
    }

    private static String hint(Node node, String fallback) {
        return node instanceof ScalarNode scalar ? hint(scalar.getValue(), fallback) : fallback;
    }

    /** Returns a hint for an invalid key or value, preferring one about non-YAML syntax in it. */
    static String hint(String text, String fallback) {
        return ForeignSyntax.find(text).map(ForeignSyntax::hint).orElse(fallback);
    }

    /** Shortens a text for a message. A text of more than 80 characters is cut to its first 40. */
    public static String truncate(String text) {
        return text.length() <= 80 ? text : text.substring(0, text.offsetByCodePoints(0, 40)) + "...";
    }
}
