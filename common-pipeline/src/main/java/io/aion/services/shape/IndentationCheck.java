package io.aion.services.shape;

import static io.aion.services.shape.ShapeMatch.key;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.yaml.NodeFacts;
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

    public static final String PREFIX = "wrong indentation: ";

    private final YamlDocument document;
    private final Faults faults;
    private final ShapeMatch match;

    /**
     * A mapping or list of the file.
     *
     * @param called the name of this mapping or list in messages
     * @param last false if a sibling follows it, or follows the list that contains it
     */
    private record Level(Shape shape, String called, Node node, boolean last) {

        boolean has(String key) {
            return YamlNodes.tuples(node).stream().anyMatch(entry -> key(entry).equals(key));
        }
    }

    private IndentationCheck(YamlDocument document, Faults faults) {
        this.document = document;
        this.faults = faults;
        this.match = new ShapeMatch(document);
    }

    /** Reports the misplaced entries and returns whether there were any. */
    public static boolean report(YamlDocument document, Group keys, Faults faults) {
        int before = faults.errors();
        new IndentationCheck(document, faults).walk(new Level(keys, "the top level", document.root(), true), List.of());
        return faults.errors() > before;
    }

    /**
     * Checks a node recursively.
     *
     * @param outer the enclosing mappings, innermost first
     */
    private void walk(Level here, List<Level> outer) {
        if (here.node() instanceof SequenceNode list && here.shape() instanceof ListOf items) {
            for (Node item : list.getValue()) {
                checkSwallowedItem(item);
                boolean last = here.last() && item.equals(list.getValue().getLast());
                walk(new Level(items.item(), "an entry of " + here.called(), item, last), outer);
            }
        } else if (here.node() instanceof MappingNode mapping && mapping.getFlowStyle() != FlowStyle.FLOW) {
            walk(mapping.getValue(), here, outer);
        }
    }

    /** Checks the entries of one mapping, and removes the misplaced ones from the list. */
    private void walk(List<NodeTuple> entries, Level here, List<Level> outer) {
        // The mappings that are still open at the end of the previous entry. An under-indented entry may belong to one
        // of them.
        List<Level> inner = List.of();
        for (int i = 0; i < entries.size(); i++) {
            NodeTuple entry = entries.get(i);
            List<NodeTuple> rest = entries.subList(i + 1, entries.size());
            if (!match.isInPlace(entry, here.shape())) {
                if (checkUnderIndented(entry, here, inner)) {
                    entries.remove(i--);
                    continue;
                }
                if (checkOverIndented(entry, here, outer, i == 0, rest)) {
                    if (NodeFacts.isNull(entry.getValueNode())) {
                        // Only the key's line is misplaced. The following entries are its value.
                        rest.clear();
                    }
                    entries.remove(i--);
                    continue;
                }
            }
            Optional<Shape> shape = ShapeMatch.shapeOf(key(entry), here.shape());
            if (shape.isPresent()) {
                Level value = new Level(shape.get(), quoted(entry), entry.getValueNode(), rest.isEmpty());
                boolean hadEntries = !YamlNodes.tuples(value.node()).isEmpty();
                walk(value, Stream.concat(Stream.of(here), outer.stream()).toList());
                // If all nested entries were removed as misplaced, treat the key as having no value.
                if (hadEntries && YamlNodes.tuples(value.node()).isEmpty()) {
                    entries.set(i, ShapeMatch.withoutValue(entry));
                }
                inner = openAtEnd(value);
            }
        }
    }

    /** Returns the mappings that the next line could continue, outermost first. */
    private static List<Level> openAtEnd(Level level) {
        List<Level> open = new ArrayList<>();
        if (level.shape() instanceof ListOf items) {
            if (level.node() instanceof SequenceNode list && !list.getValue().isEmpty()) {
                open.addAll(openAtEnd(new Level(
                        items.item(),
                        "an entry of " + level.called(),
                        list.getValue().getLast(),
                        true)));
            }
        } else if (level.shape() instanceof Group || level.shape() instanceof MapOf) {
            open.add(level);
            List<NodeTuple> entries = YamlNodes.tuples(level.node());
            if (!entries.isEmpty()) {
                NodeTuple last = entries.getLast();
                ShapeMatch.shapeOf(key(last), level.shape())
                        .ifPresent(shape ->
                                open.addAll(openAtEnd(new Level(shape, quoted(last), last.getValueNode(), true))));
            }
        }
        return open;
    }

    /** Reports an entry that belongs in a mapping that ends just before it. Returns whether it reported an error. */
    private boolean checkUnderIndented(NodeTuple entry, Level here, List<Level> inner) {
        // A key without a value fits almost anywhere, so try only the nearest mapping for it.
        for (Level owner : ShapeMatch.isEmpty(entry.getValueNode()) ? nearest(inner) : inner) {
            boolean fits = match.belongs(entry, owner.shape()) || match.hasTakenSiblings(entry, owner.shape());
            // Don't suggest a move that would duplicate a key with a plain value.
            if (fits && !(isSingleValue(entry) && owner.has(key(entry)))) {
                // A map with user-defined names, such as 'set', accepts any key, so a fit proves little. Report an
                // unknown key, and mention the indentation only as a possible cause.
                if (here.shape() instanceof Group group
                        && group.strict()
                        && owner.shape() instanceof MapOf
                        && isSingleValue(entry)) {
                    String known = group.keys().stream().map(Key::name).collect(Collectors.joining(", "));
                    faults.error(
                            at(entry),
                            "unknown key " + quoted(entry) + " in " + here.called(),
                            "its keys are " + known + ". If it belongs in " + owner.called()
                                    + ", it needs more indentation");
                } else {
                    faults.error(at(entry), misplaced(entry, here, owner), "indent it further");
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
     * @param first whether the entry is the first of its mapping
     * @param rest the entries that follow in the same mapping
     */
    private boolean checkOverIndented(
            NodeTuple entry, Level here, List<Level> outer, boolean first, List<NodeTuple> rest) {
        // If a valid sibling follows, outdenting this line can't be the fix. The key is then just unknown, as is common
        // in files for aion-core, AION's predecessor.
        boolean single = isSingleValue(entry);
        if (single && rest.stream().anyMatch(next -> match.isInPlace(next, here.shape()))) {
            return false;
        }
        boolean near = single || ShapeMatch.isEmpty(entry.getValueNode());
        for (Level owner : near ? reachable(here, outer) : outer) {
            boolean fits = match.belongs(entry, owner.shape()) || ShapeMatch.hasLostItems(entry, owner.shape());
            if (fits && !(single && owner.has(key(entry)))) {
                return reportOverIndented(entry, here, owner, first);
            }
        }
        return false;
    }

    /**
     * Returns the mappings to which an entry without nested content may belong. Normally this is only the enclosing
     * mapping. For the last item of a map of lists, such as {@code nextService}, it includes the mapping around that
     * map.
     */
    private static List<Level> reachable(Level here, List<Level> outer) {
        boolean item =
                outer.size() > 1 && outer.getFirst().shape() instanceof MapOf map && map.value() instanceof ListOf;
        return item && here.last() ? outer.subList(0, 2) : nearest(outer);
    }

    private static List<Level> nearest(List<Level> levels) {
        return levels.subList(0, Math.min(1, levels.size()));
    }

    /**
     * Reports an over-indented entry, and returns whether it reported an error.
     *
     * <p>In a map with user-defined names, such as {@code env}, a key like {@code interval} may be intended. There the
     * key is an error only if it clearly stands out: the map's example name is upper case, and so are all preceding
     * names, of which there is at least one.
     */
    private boolean reportOverIndented(NodeTuple entry, Level here, Level owner, boolean first) {
        if (!(here.shape() instanceof MapOf map && ShapeMatch.hasSingleValues(map) && isSingleValue(entry))) {
            faults.error(at(entry), misplaced(entry, here, owner), "indent it less");
            return true;
        }
        String hint = "indent it less; if it belongs in " + here.called() + ", put quotes around the key";
        boolean capitals = ShapeMatch.isUpperCase(map.names().example());
        if (capitals
                && !first
                && YamlNodes.tuples(here.node()).stream()
                        .takeWhile(other -> !other.equals(entry))
                        .allMatch(other -> ShapeMatch.isUpperCase(key(other)))) {
            faults.error(at(entry), misplaced(entry, here, owner), hint);
            return true;
        }
        // Warn, except for the first entry of a map that allows lower-case names.
        if (capitals || !first) {
            faults.warning(
                    at(entry), "check the indentation: " + quoted(entry) + " may belong in " + owner.called(), hint);
        }
        return false;
    }

    /** Detects an over-indented list item, which YAML reads as a continuation of the previous item. */
    private void checkSwallowedItem(Node item) {
        if (item instanceof ScalarNode text && text.getScalarStyle() == ScalarStyle.PLAIN) {
            int end = Math.min(item.getEndMark().getLine(), document.lines().length - 1);
            for (int line = item.getStartMark().getLine() + 1; line <= end; line++) {
                String source = document.lines()[line];
                if (source.stripLeading().startsWith("- ")) {
                    faults.error(
                            new FilePosition(line + 1, source.indexOf('-') + 1),
                            PREFIX + "this entry of a list has become part of the one before",
                            "indent it less, or put quotes around the whole text");
                }
            }
        }
    }

    private static String misplaced(NodeTuple entry, Level here, Level owner) {
        return PREFIX + quoted(entry) + " belongs in " + owner.called() + ", but is in " + here.called();
    }

    private static String quoted(NodeTuple entry) {
        return "'" + ShapeReader.truncate(key(entry)) + "'";
    }

    private static boolean isSingleValue(NodeTuple entry) {
        return entry.getValueNode() instanceof ScalarNode && !NodeFacts.isNull(entry.getValueNode());
    }

    private static FilePosition at(NodeTuple entry) {
        return NodeFacts.at(entry.getKeyNode());
    }
}
