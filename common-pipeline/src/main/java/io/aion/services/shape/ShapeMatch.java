package io.aion.services.shape;

import io.aion.services.Faults;
import io.aion.services.Spelling;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.yaml.NodeFacts;
import io.aion.services.yaml.YamlDocument;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Whether an entry of a file looks like one of a given mapping. It reports nothing, and tolerates faults further down. */
public final class ShapeMatch {

    /** Keys of Compose and Kubernetes whose values can look like a microservice. */
    private static final Set<String> OF_OTHER_TOOLS = Set.of(
            "annotations",
            "build",
            "deploy",
            "description",
            "healthcheck",
            "labels",
            "networks",
            "securityContext",
            "volumes");

    private static final Pattern CAMEL_CASE = Pattern.compile("[a-z]+[A-Z]");

    private final ShapeReader silent;

    public ShapeMatch(YamlDocument document) {
        this.silent = new ShapeReader(document, new Faults(""));
    }

    /** Whether the entry is plainly meant for the mapping that it is in. */
    public boolean isAtHome(NodeTuple entry, Shape mapping) {
        String key = key(entry);
        Node value = entry.getValueNode();
        if (key.isEmpty() || entry.getKeyNode().getTag().equals(Tag.MERGE)) {
            return true;
        }
        if (mapping instanceof Group group) {
            return shapeOf(key, group).isPresent()
                    || group.keys().stream().anyMatch(known -> resembles(key, known) && fits(value, known.shape()));
        }
        if (!(mapping instanceof MapOf map)) {
            return false;
        }
        if (hasSingleValues(map)) {
            boolean quoted = ((ScalarNode) entry.getKeyNode()).getScalarStyle() != ScalarStyle.PLAIN;
            return value instanceof ScalarNode && (quoted || isInCapitals(key));
        }
        if (map.value() instanceof ListOf list) {
            return value instanceof SequenceNode items
                    && items.getValue().stream().allMatch(item -> hasOnlyKeysOf(item, list.item()));
        }
        return isEmpty(value)
                ? looksLikeName(key)
                : first(value).filter(first -> isAtHome(first, map.value())).isPresent();
    }

    /** Whether the entry would be a usual one of that mapping. Any name is valid in a map, so the value must show it. */
    public boolean belongs(NodeTuple entry, Shape mapping) {
        String key = key(entry);
        Node value = entry.getValueNode();
        if (!(mapping instanceof MapOf map)) {
            return shapeOf(key, mapping).filter(shape -> fits(value, shape)).isPresent();
        }
        if (!isName(key, map)) {
            return false;
        }
        if (hasSingleValues(map)) {
            return value instanceof ScalarNode
                    && (isInCapitals(key) || !isInCapitals(map.names().example()));
        }
        if (map.value() instanceof ListOf) {
            return isEmpty(value) ? key.equals(map.names().example()) : fits(value, map.value());
        }
        return isEmpty(value) ? looksLikeName(key) : fits(value, map.value());
    }

    /** Whether a name of that map of lists has entered the item before it, so that its own items have joined that list. */
    public static boolean hasLostItems(NodeTuple entry, Shape mapping) {
        return mapping instanceof MapOf map
                && map.value() instanceof ListOf
                && isName(key(entry), map)
                && NodeFacts.nothing(entry.getValueNode());
    }

    /** Whether a name without a value has left that map, so that the entries after it have become its value. */
    public boolean hasTakenSiblings(NodeTuple entry, Shape mapping) {
        return mapping instanceof MapOf
                && belongs(withoutValue(entry), mapping)
                && first(entry.getValueNode())
                        .filter(first -> belongs(first, mapping))
                        .isPresent();
    }

    private boolean fits(Node value, Shape shape) {
        if (NodeFacts.nothing(value)) {
            return true;
        }
        return switch (shape) {
            case ListOf list ->
                value instanceof SequenceNode items
                        && items.getValue().stream().limit(1).allMatch(item -> fits(item, list.item()));
            case MapOf map
            when value instanceof ScalarNode -> silent.read(value, map, "").isPresent();
            case MapOf map ->
                value instanceof MappingNode
                        && first(value).stream().allMatch(first -> fits(first.getValueNode(), map.value()));
            case Group group -> value instanceof MappingNode && hasKeysOf(value, group);
            case Shape.Bool _, Shape.Whole _, Shape.Text _, Shape.Choice _, Shape.Scalar _ ->
                value instanceof ScalarNode && silent.read(value, shape, "").isPresent();
        };
    }

    /** The first one is enough: a block that is indented too little takes in the entries that follow it. */
    private boolean hasKeysOf(Node mapping, Group group) {
        List<NodeTuple> entries = entries(mapping);
        return first(mapping).stream().allMatch(first -> belongs(first, group))
                || 2 * entries.stream().filter(entry -> belongs(entry, group)).count() >= entries.size();
    }

    private static boolean hasOnlyKeysOf(Node item, Shape shape) {
        return item instanceof MappingNode
                && entries(item).stream()
                        .allMatch(entry -> shapeOf(key(entry), shape).isPresent());
    }

    /** Misspelt, or as other tools call it: {@link UnknownKey} says so. {@code PATH} is a variable, though. */
    private static boolean resembles(String written, Key known) {
        return !isInCapitals(written)
                && (Spelling.slip(written, known.name())
                        || known.alsoCalled().stream().anyMatch(written::equalsIgnoreCase));
    }

    /** Keys are in camel case and variables in capitals. Names of microservices and devices rarely are. */
    private static boolean looksLikeName(String key) {
        return !isInCapitals(key) && !CAMEL_CASE.matcher(key).lookingAt();
    }

    /** The first entry of a mapping, also where {@code <<} brings it. */
    private static Optional<NodeTuple> first(Node mapping) {
        return entries(mapping).stream().findFirst().flatMap(first -> {
            if (!first.getKeyNode().getTag().equals(Tag.MERGE)) {
                return Optional.of(first);
            }
            return first.getValueNode() instanceof SequenceNode several
                    ? several.getValue().stream().findFirst().flatMap(ShapeMatch::first)
                    : first(first.getValueNode());
        });
    }

    public static NodeTuple withoutValue(NodeTuple entry) {
        Node key = entry.getKeyNode();
        return new NodeTuple(key, new ScalarNode(Tag.NULL, "", key.getEndMark(), key.getEndMark(), ScalarStyle.PLAIN));
    }

    /** {@code x-} is the usual prefix of a key that only holds an anchor. */
    private static boolean isName(String key, MapOf map) {
        return map.names().wrong(key).isEmpty() && !key.startsWith("x-") && !OF_OTHER_TOOLS.contains(key);
    }

    /** The shape of the value of that key; empty where the mapping has no such key. */
    public static Optional<Shape> shapeOf(String key, Shape mapping) {
        if (mapping instanceof Group group) {
            return group.keys().stream()
                    .filter(known -> known.name().equals(key))
                    .map(Key::shape)
                    .findFirst();
        }
        return mapping instanceof MapOf map ? Optional.of(map.value()) : Optional.empty();
    }

    public static boolean hasSingleValues(MapOf map) {
        return map.value() instanceof Shape.Text;
    }

    public static boolean isInCapitals(String name) {
        return name.chars().noneMatch(Character::isLowerCase) && name.chars().anyMatch(Character::isUpperCase);
    }

    public static boolean isEmpty(Node value) {
        return NodeFacts.nothing(value)
                || (value instanceof MappingNode && entries(value).isEmpty());
    }

    /** Those of a mapping; none of any other node. */
    public static List<NodeTuple> entries(Node node) {
        return node instanceof MappingNode mapping ? mapping.getValue() : List.of();
    }

    /** Empty where the key is no text. */
    public static String key(NodeTuple entry) {
        return entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "";
    }
}
