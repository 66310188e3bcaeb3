package io.aion.services.yaml;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.DocumentEndEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.ImplicitTuple;
import org.yaml.snakeyaml.events.MappingEndEvent;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceEndEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.events.StreamEndEvent;
import org.yaml.snakeyaml.events.StreamStartEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Queries YAML nodes and creates modified copies. A copy keeps the original's position, so faults point into the user's
 * file. A node of an unexpected kind is treated as empty, and {@code ShapeReader} reports it later.
 *
 * <p>A method that creates a node takes an {@code origin}, whose position the new node gets.
 */
public final class YamlNodes {

    private static final Resolver RESOLVER = new Resolver();

    private YamlNodes() {}

    /** Returns a copy with all {@code <<} merges resolved. The other methods expect such a copy. */
    public static Node resolveMerges(Node node, Faults faults) {
        return switch (node) {
            case MappingNode mapping ->
                mapping(
                        node,
                        new MappingEntries(faults)
                                .read(mapping).stream()
                                        .map(entry -> new NodeTuple(
                                                text(entry.key(), mark(entry.position())),
                                                resolveMerges(entry.value(), faults)))
                                        .toList());
            case SequenceNode list ->
                list(
                        list,
                        list.getValue().stream()
                                .map(item -> resolveMerges(item, faults))
                                .toList());
            default -> node;
        };
    }

    /** Returns the root of a file with its merges resolved, or empty if the file is empty or not valid YAML. */
    public static Optional<Node> parseRoot(byte[] content) {
        try {
            return YamlReader.read(content).map(document -> resolveMerges(document.root(), new Faults("")));
        } catch (InvalidYamlException e) {
            return Optional.empty();
        }
    }

    /** Returns the values of the mapping at a path by key, in order. The result is empty if there is no mapping. */
    public static Map<String, Node> entries(Node node, String... path) {
        Map<String, Node> entries = new LinkedHashMap<>();
        find(node, path)
                .ifPresent(mapping -> tuples(mapping).forEach(tuple -> entries.put(key(tuple), tuple.getValueNode())));
        return entries;
    }

    /** Returns the non-null value at a path of keys. */
    public static Optional<Node> find(Node node, String... path) {
        Optional<Node> found = Optional.of(node);
        for (String key : path) {
            found = found.flatMap(parent -> tuples(parent).stream()
                    .filter(tuple -> key(tuple).equals(key))
                    .map(NodeTuple::getValueNode)
                    .findFirst());
        }
        return found.filter(value -> !NodeInfo.isNull(value));
    }

    /** Returns the scalar at a path of keys, or an empty string. */
    public static String textAt(Node node, String... path) {
        return find(node, path).orElse(null) instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    public static List<Node> items(Node node) {
        return node instanceof SequenceNode list ? list.getValue() : List.of();
    }

    /**
     * Returns a copy of a mapping with the key set. An existing key keeps its position. If {@code mapping} is a YAML
     * null, it counts as an empty mapping. If it is a list or another scalar, it is returned unchanged.
     */
    public static Node with(Node mapping, String key, Node value) {
        if (!(mapping instanceof MappingNode) && !NodeInfo.isNull(mapping)) {
            return mapping;
        }
        Map<String, NodeTuple> tuplesByKey = new LinkedHashMap<>();
        tuples(mapping).forEach(tuple -> tuplesByKey.put(key(tuple), tuple));
        tuplesByKey.compute(
                key,
                (_, oldTuple) -> new NodeTuple(oldTuple == null ? text(key, value) : oldTuple.getKeyNode(), value));
        return mapping(mapping, tuplesByKey.values());
    }

    /** Returns a copy of a mapping with each value transformed. An empty result removes the entry. */
    public static Node mapEntries(Node node, BiFunction<String, Node, Optional<Node>> mapper) {
        if (!(node instanceof MappingNode)) {
            return node;
        }
        return mapping(
                node,
                tuples(node).stream()
                        .flatMap(tuple -> mapper
                                .apply(key(tuple), tuple.getValueNode())
                                .map(value -> new NodeTuple(tuple.getKeyNode(), value))
                                .stream())
                        .toList());
    }

    public static Node without(Node mapping, String key) {
        return mapEntries(mapping, (name, value) -> name.equals(key) ? Optional.empty() : Optional.of(value));
    }

    /** Returns a copy with all scalar values transformed recursively. Keys are unchanged. */
    public static Node mapScalars(Node node, UnaryOperator<ScalarNode> mapper) {
        return switch (node) {
            case ScalarNode scalar -> mapper.apply(scalar);
            case SequenceNode list ->
                list(
                        list,
                        list.getValue().stream()
                                .map(item -> mapScalars(item, mapper))
                                .toList());
            default -> mapEntries(node, (_, value) -> Optional.of(mapScalars(value, mapper)));
        };
    }

    public static Node emptyMapping(Node origin) {
        return mapping(origin, List.of());
    }

    public static Node list(Node origin, List<? extends Node> items) {
        FlowStyle style = origin instanceof SequenceNode list ? list.getFlowStyle() : FlowStyle.BLOCK;
        return new SequenceNode(Tag.SEQ, true, List.copyOf(items), origin.getStartMark(), origin.getEndMark(), style);
    }

    public static ScalarNode text(String text, Node origin) {
        return text(text, origin.getStartMark());
    }

    public static Node number(int number, Node origin) {
        return new ScalarNode(
                Tag.INT, Integer.toString(number), origin.getStartMark(), origin.getEndMark(), ScalarStyle.PLAIN);
    }

    /**
     * Serializes a node without comments or aliases. Lists and mappings are always in block style, but scalars keep
     * their quoting.
     */
    public static String write(Node root) {
        DumperOptions options = new DumperOptions();
        options.setSplitLines(false);
        StringWriter out = new StringWriter();
        Emitter emitter = new Emitter(out, options);
        try {
            emitter.emit(new StreamStartEvent(null, null));
            // In these events, null stands for an absent source position, anchor, tag or YAML version.
            emitter.emit(new DocumentStartEvent(null, null, false, null, null));
            emit(root, emitter);
            emitter.emit(new DocumentEndEvent(null, null, false));
            emitter.emit(new StreamEndEvent(null, null));
        } catch (IOException e) {
            throw new UncheckedIOException("writing into memory", e);
        }
        return out.toString();
    }

    /**
     * Emits a node. SnakeYAML's serializer would write aliases, and tags such as {@code !!int '010'} that AION's parser
     * rejects.
     */
    private static void emit(Node node, Emitter emitter) throws IOException {
        switch (node) {
            case ScalarNode scalar -> {
                // A scalar may be written without quotes only if it would be read back with the same type.
                boolean canBePlain =
                        RESOLVER.resolve(NodeId.scalar, scalar.getValue(), true).equals(scalar.getTag());
                emitter.emit(new ScalarEvent(
                        null,
                        null,
                        new ImplicitTuple(canBePlain, true),
                        scalar.getValue(),
                        null,
                        null,
                        scalar.getScalarStyle()));
            }
            case SequenceNode list -> {
                emitter.emit(new SequenceStartEvent(null, null, true, null, null, FlowStyle.BLOCK));
                for (Node item : list.getValue()) {
                    emit(item, emitter);
                }
                emitter.emit(new SequenceEndEvent(null, null));
            }
            default -> {
                emitter.emit(new MappingStartEvent(null, null, true, null, null, FlowStyle.BLOCK));
                for (NodeTuple tuple : tuples(node)) {
                    emit(tuple.getKeyNode(), emitter);
                    emit(tuple.getValueNode(), emitter);
                }
                emitter.emit(new MappingEndEvent(null, null));
            }
        }
    }

    /** Returns the entries of a mapping as written, or an empty list for any other node. */
    public static List<NodeTuple> tuples(Node node) {
        return node instanceof MappingNode mapping ? mapping.getValue() : List.of();
    }

    private static String key(NodeTuple tuple) {
        return ((ScalarNode) tuple.getKeyNode()).getValue();
    }

    private static Node mapping(Node origin, Collection<NodeTuple> tuples) {
        return new MappingNode(
                Tag.MAP, true, List.copyOf(tuples), origin.getStartMark(), origin.getEndMark(), FlowStyle.BLOCK);
    }

    /** Creates a string node. The emitter adds quotes if the plain text would have another meaning. */
    private static ScalarNode text(String text, Mark origin) {
        return new ScalarNode(Tag.STR, text, origin, origin, ScalarStyle.PLAIN);
    }

    private static Mark mark(FilePosition position) {
        return new Mark("", 0, position.line() - 1, position.column() - 1, new int[0], 0);
    }
}
