package io.aion.lists;

import io.aion.catalog.Trait;
import io.aion.rules.Limit;
import io.aion.services.NamedFiles;
import io.aion.services.ReadyMade;
import io.aion.services.keys.ReadyMadeKeys;
import io.aion.services.keys.SettingsSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks a tag list, the CSV file with the name and address of each PLC variable that a connector reads. Reports the
 * columns and rows that the connector ({@code readymade/tags.py}) would ignore. It checks each cell's format, but not
 * whether the cells are consistent with each other.
 */
public final class TagList extends ListFile {

    /** The maximum number of tags, as in {@code readymade/tags.py}. */
    private static final int MAX_TAGS = 20_000;

    /** The name and scope of each tag so far, to detect duplicates. */
    private final Set<List<String>> names = new HashSet<>();

    private final Map<String, String> units = new HashMap<>();
    private final Map<Object, Pattern> formats = new HashMap<>();
    private int validTags;

    private TagList(String name) {
        super(name);
    }

    /**
     * Parses a tag list with the columns of the given connector. Only problems that would keep the connector from
     * starting are errors.
     */
    public static TagList of(String name, byte[] content, ReadyMade connector) {
        Map<String, String> headers = new HashMap<>();
        SettingsSchema read =
                ReadyMadeKeys.schema(connector.name()).at("properties").at("read");
        read.at("headers").keywords().forEach((key, words) -> headers.put(key.toString(), words.toString()));
        TagList list = new TagList(name);
        // The empty alternative in each pattern allows an empty cell.
        read.at("cells").keywords().forEach((key, format) -> list.formats.put(key, Pattern.compile("(?iU)|" + format)));
        if (list.read(content, headers, found -> found.contains("name") && hasAddress(found)) == 0) {
            list.fatal("no line has the headers 'name' and 'address' (give these to its columns, and save it as CSV)");
        } else if (list.validTags == 0) {
            list.fatal("it has no tag that " + connector.name() + " can read (correct its addresses and types)");
        } else if (list.validTags > MAX_TAGS) {
            list.fatal("it has more than " + MAX_TAGS + " tags (divide them among several microservices)");
        }
        return list;
    }

    /**
     * Returns the engineering unit of each field in a connector's tag list, or an empty map if it has no readable list.
     */
    public static Map<String, String> units(Path folder, ReadyMade connector) {
        if (!(connector.has(Trait.REACHES_MACHINE) && connector.settings().get("read") instanceof String name)) {
            return Map.of();
        }
        try (InputStream in =
                Files.newInputStream(folder.resolve(name.replace("$(" + NamedFiles.VARIABLE + ")", ".")))) {
            return of(name, in.readNBytes(LimitsFile.MAX_BYTES), connector).units;
        } catch (IOException | InvalidPathException e) {
            return Map.of();
        }
    }

    private void fatal(String message) {
        super.error(1, message);
    }

    /** Downgrades the parser's errors to warnings. Only {@link #fatal} reports an error. */
    @Override
    protected void error(int line, String message) {
        warning(line, message);
    }

    @Override
    protected void onHeader(Map<String, Integer> indexes, List<String> header) {
        // These columns have no effect without a scale column, so report them as ignored.
        if (!indexes.containsKey("scale")) {
            indexes.keySet().removeAll(Set.of("rawLow", "rawHigh", "scaledLow", "scaledHigh", "negate"));
        }
    }

    @Override
    protected void onRow(Row row) {
        Map<String, String> cells = row.cells();
        String tag = cells.getOrDefault("name", "");
        units.putIfAbsent(Limit.fieldOf(tag), cells.getOrDefault("unit", ""));
        if (tag.isEmpty() || !hasAddress(cells.keySet())) {
            ignore(row, "no name or no address");
        } else if (normalize(cells.getOrDefault("scale", "")).equals("squareroot")) {
            ignore(row, "square root scaling");
        } else if (cells.containsKey("address") && !names.add(List.of(tag, cells.getOrDefault("scope", "")))) {
            ignore(row, "the name of an earlier row");
        } else if (cells.getOrDefault("address", "").contains(" ") || isWellFormed(row)) {
            // An address with a space, such as "40001 REAL", may have its own type, so its row is not checked.
            validTags++;
        }
    }

    /** Returns whether all cells match their column's format. Otherwise records the row as ignored. */
    private boolean isWellFormed(Row row) {
        List<Object> unknown = formats.entrySet().stream()
                .filter(format -> !format.getValue()
                        .matcher(row.cells().getOrDefault(format.getKey(), "").replace(" ", ""))
                        .matches())
                .map(Map.Entry::getKey)
                .toList();
        unknown.forEach(column -> ignore(row, "an unknown " + column));
        return unknown.isEmpty();
    }

    private static boolean hasAddress(Set<String> columns) {
        return columns.contains("address") || columns.contains("hex") || columns.contains("offset");
    }
}
