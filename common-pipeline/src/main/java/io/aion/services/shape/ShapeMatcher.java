package io.aion.services.shape;

import io.aion.services.Faults;
import io.aion.services.Spelling;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlDocument;
import io.aion.services.yaml.YamlNodes;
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

/**
 * Guesses whether a YAML entry belongs to a given mapping, so that {@link IndentationCheck} can find wrongly indented
 * lines. It reports nothing and tolerates faults in nested values.
 *
 * <p>A mapping is either a {@link Group}, which has predefined keys, or a {@link MapOf} (a map), whose names the user
 * chooses.
 */
public final class ShapeMatcher {

    /**
     * Keys of Compose and Kubernetes. The value of such a key can look like a microservice, but the key is never taken
     * for a microservice's name.
     */
    private static final Set<String> FOREIGN_KEYS = Set.of(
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

    /** Tests whether a value parses. Its faults are discarded. */
    private final ShapeReader quietReader;

    public ShapeMatcher(YamlDocument document) {
        this.quietReader = new ShapeReader(document, new Faults(""));
    }

    /**
     * Returns whether the entry is clearly meant for the mapping that contains it. Its indentation then needs no check.
     */
    public boolean isInPlace(NodeTuple entry, Shape mapping) {
        String key = keyOf(entry);
        Node value = entry.getValueNode();
        if (key.isEmpty() || entry.getKeyNode().getTag().equals(Tag.MERGE)) {
            return true;
        }
        if (mapping instanceof Group group) {
            return shapeOf(key, group).isPresent()
                    || group.keys().stream()
                            .anyMatch(knownKey -> resembles(key, knownKey) && fits(value, knownKey.shape()));
        }
        if (!(mapping instanceof MapOf map)) {
            return false;
        }
        if (hasTextValues(map)) {
            // In a map such as 'env', only a quoted or upper-case name is clearly not a stray key.
            boolean isQuoted = ((ScalarNode) entry.getKeyNode()).getScalarStyle() != ScalarStyle.PLAIN;
            return value instanceof ScalarNode && (isQuoted || isUpperCase(key));
        }
        if (map.valueShape() instanceof ListOf list) {
            return value instanceof SequenceNode items
                    && items.getValue().stream().allMatch(item -> hasOnlyKeysOf(item, list.itemShape()));
        }
        return isEmpty(value)
                ? looksLikeName(key)
                : firstEntry(value)
                        .filter(first -> isInPlace(first, map.valueShape()))
                        .isPresent();
    }

    /**
     * Returns whether the entry would be typical for a mapping to which it might be moved. A map accepts any name, so
     * there the value decides.
     */
    public boolean belongsIn(NodeTuple entry, Shape mapping) {
        String key = keyOf(entry);
        Node value = entry.getValueNode();
        if (!(mapping instanceof MapOf map)) {
            return shapeOf(key, mapping).filter(shape -> fits(value, shape)).isPresent();
        }
        if (!isValidName(key, map)) {
            return false;
        }
        if (hasTextValues(map)) {
            return value instanceof ScalarNode
                    && (isUpperCase(key) || !isUpperCase(map.nameRule().example()));
        }
        if (map.valueShape() instanceof ListOf) {
            return isEmpty(value) ? key.equals(map.nameRule().example()) : fits(value, map.valueShape());
        }
        return isEmpty(value) ? looksLikeName(key) : fits(value, map.valueShape());
    }

    /**
     * Returns whether the entry could be an over-indented key of a map of lists, such as {@code nextService}. Such a
     * key has no value, because YAML adds its items to the previous list.
     */
    public static boolean isOverIndentedListKey(NodeTuple entry, Shape mapping) {
        return mapping instanceof MapOf map
                && map.valueShape() instanceof ListOf
                && isValidName(keyOf(entry), map)
                && NodeInfo.isNull(entry.getValueNode());
    }

    /**
     * Returns whether the entry could be an under-indented name of the map, with no value of its own. YAML then reads
     * the following entries of the map as the value of that name.
     */
    public boolean hasAbsorbedSiblings(NodeTuple entry, Shape mapping) {
        return mapping instanceof MapOf
                && belongsIn(withoutValue(entry), mapping)
                && firstEntry(entry.getValueNode())
                        .filter(first -> belongsIn(first, mapping))
                        .isPresent();
    }

    /** Returns whether a value roughly has the shape. Of a list or map, only the first element is examined. */
    private boolean fits(Node value, Shape shape) {
        if (NodeInfo.isNull(value)) {
            return true;
        }
        return switch (shape) {
            case ListOf list when list.allowsBareItem() && value instanceof ScalarNode -> true;
            case ListOf list ->
                value instanceof SequenceNode items
                        && items.getValue().stream().limit(1).allMatch(item -> fits(item, list.itemShape()));
            case MapOf map
            when value instanceof ScalarNode -> quietReader.read(value, map, "").isPresent();
            case MapOf map ->
                value instanceof MappingNode
                        && firstEntry(value).stream().allMatch(first -> fits(first.getValueNode(), map.valueShape()));
            case Group group -> value instanceof MappingNode && hasKeysOf(value, group);
            case Shape.Bool _, Shape.WholeNumber _, Shape.Text _, Shape.Choice _, Shape.Scalar _ ->
                value instanceof ScalarNode
                        && quietReader.read(value, shape, "").isPresent();
        };
    }

    /**
     * Returns whether the first key, or at least half of the keys, belong to the group. Some keys may be foreign,
     * because an under-indented block absorbs the unrelated entries after it.
     */
    private boolean hasKeysOf(Node mapping, Group group) {
        List<NodeTuple> entries = YamlNodes.tuples(mapping);
        return firstEntry(mapping).stream().allMatch(first -> belongsIn(first, group))
                || 2 * entries.stream().filter(entry -> belongsIn(entry, group)).count() >= entries.size();
    }

    private static boolean hasOnlyKeysOf(Node item, Shape shape) {
        return item instanceof MappingNode
                && YamlNodes.tuples(item).stream()
                        .allMatch(entry -> shapeOf(keyOf(entry), shape).isPresent());
    }

    /**
     * Returns whether a key is a typo or a synonym of a known key, which {@link UnknownKeyReporter} reports. An upper-case key
     * such as {@code PATH} never matches, because it is probably an environment variable.
     */
    private static boolean resembles(String key, Key knownKey) {
        return !isUpperCase(key)
                && (Spelling.isTypoOf(key, knownKey.name())
                        || knownKey.synonyms().stream().anyMatch(key::equalsIgnoreCase));
    }

    /**
     * Returns whether a key looks like a microservice or device name. Unlike keys and variables, these are rarely in
     * camel case or upper case.
     */
    private static boolean looksLikeName(String key) {
        return !isUpperCase(key) && !CAMEL_CASE.matcher(key).lookingAt();
    }

    /** Returns the first entry of a mapping, following a {@code <<} merge. */
    private static Optional<NodeTuple> firstEntry(Node mapping) {
        return YamlNodes.tuples(mapping).stream().findFirst().flatMap(first -> {
            if (!first.getKeyNode().getTag().equals(Tag.MERGE)) {
                return Optional.of(first);
            }
            return first.getValueNode() instanceof SequenceNode mergedMappings
                    ? mergedMappings.getValue().stream().findFirst().flatMap(ShapeMatcher::firstEntry)
                    : firstEntry(first.getValueNode());
        });
    }

    public static NodeTuple withoutValue(NodeTuple entry) {
        Node key = entry.getKeyNode();
        return new NodeTuple(key, new ScalarNode(Tag.NULL, "", key.getEndMark(), key.getEndMark(), ScalarStyle.PLAIN));
    }

    /**
     * Returns whether a key could be a name in the map. The prefix {@code x-} conventionally marks a key that only
     * holds an anchor.
     */
    private static boolean isValidName(String key, MapOf map) {
        return map.nameRule().problem(key).isEmpty() && !key.startsWith("x-") && !FOREIGN_KEYS.contains(key);
    }

    /** Returns the shape of a key's value, or empty if the mapping has no such key. */
    public static Optional<Shape> shapeOf(String key, Shape mapping) {
        if (mapping instanceof Group group) {
            return group.keys().stream()
                    .filter(knownKey -> knownKey.name().equals(key))
                    .map(Key::shape)
                    .findFirst();
        }
        return mapping instanceof MapOf map ? Optional.of(map.valueShape()) : Optional.empty();
    }

    /** Returns whether the map's values are plain texts, as in {@code env}. */
    public static boolean hasTextValues(MapOf map) {
        return map.valueShape() instanceof Shape.Text;
    }

    public static boolean isUpperCase(String name) {
        return name.chars().noneMatch(Character::isLowerCase) && name.chars().anyMatch(Character::isUpperCase);
    }

    public static boolean isEmpty(Node value) {
        return NodeInfo.isNull(value)
                || (value instanceof MappingNode && YamlNodes.tuples(value).isEmpty());
    }

    /** Returns the key of an entry, or an empty string if it is not a scalar. */
    public static String keyOf(NodeTuple entry) {
        return entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "";
    }
}
