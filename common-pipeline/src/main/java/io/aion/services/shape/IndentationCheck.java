package io.aion.services.shape;

import static io.aion.services.shape.ShapeMatcher.keyOf;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlDocument;
import io.aion.services.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Finds entries in valid YAML that are indented too much or too little. Such an entry does not fit its own mapping, but
 * fits an enclosing mapping or one that ends just before it.
 *
 * <p>These entries are removed from the document, so that {@link ShapeReader} does not report them again.
 */
public final class IndentationCheck {

    public static final String MESSAGE_PREFIX = "wrong indentation: ";

    private final YamlDocument document;
    private final Faults faults;
    private final ShapeMatcher matcher;

    /**
     * A mapping or list of the file.
     *
     * @param label the name of this mapping or list in messages
     * @param isLast false if a sibling follows this node, or follows the list that contains this node
     */
    private record Level(Shape shape, String label, Node node, boolean isLast) {

        boolean hasKey(String key) {
            return YamlNodes.tuples(node).stream()
                    .anyMatch(entry -> keyOf(entry).equals(key));
        }
    }

    private IndentationCheck(YamlDocument document, Faults faults) {
        this.document = document;
        this.faults = faults;
        this.matcher = new ShapeMatcher(document);
    }

    /** Reports the misplaced entries and returns whether there were any. */
    public static boolean report(YamlDocument document, Group schema, Faults faults) {
        int errorsBefore = faults.errorCount();
        new IndentationCheck(document, faults)
                .walk(new Level(schema, "the top level", document.root(), true), List.of());
        return faults.errorCount() > errorsBefore;
    }

    /**
     * Checks a node recursively.
     *
     * @param ancestors the enclosing mappings, innermost first
     */
    private void walk(Level current, List<Level> ancestors) {
        if (current.node() instanceof SequenceNode list && current.shape() instanceof ListOf listShape) {
            for (Node item : list.getValue()) {
                checkOverIndentedItem(item);
                boolean isLast = current.isLast() && item.equals(list.getValue().getLast());
                walk(new Level(listShape.itemShape(), "an entry of " + current.label(), item, isLast), ancestors);
            }
        } else if (current.node() instanceof MappingNode mapping && mapping.getFlowStyle() != FlowStyle.FLOW) {
            walk(mapping.getValue(), current, ancestors);
        }
    }

    /** Checks the entries of one mapping, and removes the misplaced ones from {@code entries}. */
    private void walk(List<NodeTuple> entries, Level current, List<Level> ancestors) {
        // The mappings that are still open at the end of the previous entry. An under-indented entry may belong to one
        // of them.
        List<Level> openMappings = List.of();
        for (int i = 0; i < entries.size(); i++) {
            NodeTuple entry = entries.get(i);
            List<NodeTuple> laterEntries = entries.subList(i + 1, entries.size());
            if (!matcher.isInPlace(entry, current.shape())) {
                if (checkUnderIndented(entry, current, openMappings)) {
                    entries.remove(i--);
                    continue;
                }
                if (checkOverIndented(entry, current, ancestors, i == 0, laterEntries)) {
                    if (NodeInfo.isNull(entry.getValueNode())) {
                        // Only the key's line is misplaced. The following entries are its value.
                        laterEntries.clear();
                    }
                    entries.remove(i--);
                    continue;
                }
            }
            Optional<Shape> shape = ShapeMatcher.shapeOf(keyOf(entry), current.shape());
            if (shape.isPresent()) {
                Level child = new Level(shape.get(), quotedKey(entry), entry.getValueNode(), laterEntries.isEmpty());
                boolean hadEntries = !YamlNodes.tuples(child.node()).isEmpty();
                walk(
                        child,
                        Stream.concat(Stream.of(current), ancestors.stream()).toList());
                // If all nested entries were removed as misplaced, treat the key as having no value.
                if (hadEntries && YamlNodes.tuples(child.node()).isEmpty()) {
                    entries.set(i, ShapeMatcher.withoutValue(entry));
                }
                openMappings = mappingsOpenAtEnd(child);
            }
        }
    }

    /** Returns the mappings that the next line could continue, outermost first. */
    private static List<Level> mappingsOpenAtEnd(Level level) {
        List<Level> mappings = new ArrayList<>();
        if (level.shape() instanceof ListOf listShape) {
            if (level.node() instanceof SequenceNode list && !list.getValue().isEmpty()) {
                mappings.addAll(mappingsOpenAtEnd(new Level(
                        listShape.itemShape(),
                        "an entry of " + level.label(),
                        list.getValue().getLast(),
                        true)));
            }
        } else if (level.shape() instanceof Group || level.shape() instanceof MapOf) {
            mappings.add(level);
            List<NodeTuple> entries = YamlNodes.tuples(level.node());
            if (!entries.isEmpty()) {
                NodeTuple last = entries.getLast();
                ShapeMatcher.shapeOf(keyOf(last), level.shape())
                        .ifPresent(shape -> mappings.addAll(
                                mappingsOpenAtEnd(new Level(shape, quotedKey(last), last.getValueNode(), true))));
            }
        }
        return mappings;
    }

    /** Reports an entry that belongs in a mapping that ends just before it. Returns whether it reported an error. */
    private boolean checkUnderIndented(NodeTuple entry, Level current, List<Level> openMappings) {
        // A key without a value fits almost anywhere, so try only the outermost open mapping, whose indentation is
        // nearest.
        for (Level owner : ShapeMatcher.isEmpty(entry.getValueNode()) ? nearest(openMappings) : openMappings) {
            boolean fits = matcher.belongsIn(entry, owner.shape()) || matcher.hasAbsorbedSiblings(entry, owner.shape());
            // Don't suggest a move that would duplicate a key with a plain value.
            if (fits && !(hasScalarValue(entry) && owner.hasKey(keyOf(entry)))) {
                // A map with user-defined names, such as 'set', accepts any key, so a fit proves little. Report an
                // unknown key, and mention the indentation only as a possible cause.
                if (current.shape() instanceof Group group
                        && group.strict()
                        && owner.shape() instanceof MapOf
                        && hasScalarValue(entry)) {
                    String knownKeys = group.keys().stream().map(Key::name).collect(Collectors.joining(", "));
                    faults.error(
                            keyPosition(entry),
                            "unknown key " + quotedKey(entry) + " in " + current.label(),
                            "the valid keys are " + knownKeys + ". If this key belongs in " + owner.label()
                                    + ", it needs more indentation");
                } else {
                    faults.error(keyPosition(entry), misplacedMessage(entry, current, owner), "indent it further");
                }
                return true;
            }
        }
        return false;
    }

    /**
     * Reports an entry that belongs in an enclosing mapping. Returns true if it reported an error, and false for a
     * warning or nothing.
     *
     * @param isFirst whether the entry is the first of its mapping
     * @param laterEntries the entries that follow in the same mapping
     */
    private boolean checkOverIndented(
            NodeTuple entry, Level current, List<Level> ancestors, boolean isFirst, List<NodeTuple> laterEntries) {
        // If a valid sibling follows, outdenting this line can't be the fix. The key is then just unknown, as is common
        // in files for aion-core, AION's predecessor.
        boolean isScalar = hasScalarValue(entry);
        if (isScalar && laterEntries.stream().anyMatch(next -> matcher.isInPlace(next, current.shape()))) {
            return false;
        }
        boolean hasNoChildren = isScalar || ShapeMatcher.isEmpty(entry.getValueNode());
        for (Level owner : hasNoChildren ? candidateOwners(current, ancestors) : ancestors) {
            boolean fits =
                    matcher.belongsIn(entry, owner.shape()) || ShapeMatcher.isOverIndentedListKey(entry, owner.shape());
            if (fits && !(isScalar && owner.hasKey(keyOf(entry)))) {
                return reportOverIndented(entry, current, owner, isFirst);
            }
        }
        return false;
    }

    /**
     * Returns the mappings to which an entry without nested content may belong. Normally this is only the enclosing
     * mapping. For the last item of a map of lists, such as {@code nextService}, it includes the mapping around that
     * map.
     */
    private static List<Level> candidateOwners(Level current, List<Level> ancestors) {
        boolean isInMapOfLists = ancestors.size() > 1
                && ancestors.getFirst().shape() instanceof MapOf map
                && map.valueShape() instanceof ListOf;
        return isInMapOfLists && current.isLast() ? ancestors.subList(0, 2) : nearest(ancestors);
    }

    private static List<Level> nearest(List<Level> levels) {
        return levels.subList(0, Math.min(1, levels.size()));
    }

    /**
     * Reports an over-indented entry, and returns whether it reported an error.
     *
     * <p>In a map with user-defined names, such as {@code env}, a key like {@code interval} may be intended. There the
     * key is an error only if it clearly stands out: the map expects upper-case names, the key is not the first, and
     * all names before it are upper case.
     */
    private boolean reportOverIndented(NodeTuple entry, Level current, Level owner, boolean isFirst) {
        if (!(current.shape() instanceof MapOf map && ShapeMatcher.hasTextValues(map) && hasScalarValue(entry))) {
            faults.error(keyPosition(entry), misplacedMessage(entry, current, owner), "indent it less");
            return true;
        }
        String hint =
                "indent it less. If it really belongs in " + current.label() + ", put quotes around the key instead";
        boolean expectsUpperCase = ShapeMatcher.isUpperCase(map.nameRule().example());
        if (expectsUpperCase
                && !isFirst
                && YamlNodes.tuples(current.node()).stream()
                        .takeWhile(other -> !other.equals(entry))
                        .allMatch(other -> ShapeMatcher.isUpperCase(keyOf(other)))) {
            faults.error(keyPosition(entry), misplacedMessage(entry, current, owner), hint);
            return true;
        }
        // Warn, except for the first entry of a map that allows lower-case names.
        if (expectsUpperCase || !isFirst) {
            faults.warning(
                    keyPosition(entry),
                    "check the indentation: " + quotedKey(entry) + " may belong in " + owner.label(),
                    hint);
        }
        return false;
    }

    /** Detects an over-indented list item, which YAML reads as a continuation of the previous item. */
    private void checkOverIndentedItem(Node item) {
        if (item instanceof ScalarNode text && text.getScalarStyle() == ScalarStyle.PLAIN) {
            int lastLine = Math.min(item.getEndMark().getLine(), document.lines().length - 1);
            for (int line = item.getStartMark().getLine() + 1; line <= lastLine; line++) {
                String lineText = document.lines()[line];
                if (lineText.stripLeading().startsWith("- ")) {
                    faults.error(
                            new FilePosition(line + 1, lineText.indexOf('-') + 1),
                            MESSAGE_PREFIX + "this list entry is read as part of the previous entry",
                            "indent it less, or put quotes around the whole text");
                }
            }
        }
    }

    private static String misplacedMessage(NodeTuple entry, Level current, Level owner) {
        return MESSAGE_PREFIX + quotedKey(entry) + " belongs in " + owner.label() + ", but is in " + current.label();
    }

    private static String quotedKey(NodeTuple entry) {
        return "'" + ShapeReader.truncate(keyOf(entry)) + "'";
    }

    private static boolean hasScalarValue(NodeTuple entry) {
        return entry.getValueNode() instanceof ScalarNode && !NodeInfo.isNull(entry.getValueNode());
    }

    private static FilePosition keyPosition(NodeTuple entry) {
        return NodeInfo.positionOf(entry.getKeyNode());
    }
}
