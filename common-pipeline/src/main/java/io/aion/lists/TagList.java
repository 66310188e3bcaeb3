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
    private final Set<List<String>> seenTags = new HashSet<>();

    private final Map<String, String> unitByField = new HashMap<>();
    private final Map<Object, Pattern> formatByColumn = new HashMap<>();
    private int validTagCount;

    private TagList(String name) {
        super(name);
    }

    /**
     * Parses a tag list with the columns of the given connector. The result has only warnings, because the connector
     * has the last word, and the other microservices run without it.
     */
    public static TagList of(String name, byte[] content, ReadyMade connector) {
        Map<String, String> headers = new HashMap<>();
        SettingsSchema readSchema =
                ReadyMadeKeys.schema(connector.name()).child("properties").child("read");
        readSchema.child("headers").keywords().forEach((key, words) -> headers.put(key.toString(), words.toString()));
        TagList list = new TagList(name);
        // The empty alternative in each pattern allows an empty cell.
        readSchema
                .child("cells")
                .keywords()
                .forEach((key, format) -> list.formatByColumn.put(key, Pattern.compile("(?iU)|" + format)));
        if (list.read(content, headers, columns -> columns.contains("name") && hasAddress(columns)) == 0) {
            list.cannotStart(
                    connector, "no line has the headers 'name' and 'address' (add them, and save the file as CSV)");
        } else if (list.validTagCount == 0) {
            list.cannotStart(connector, "the list has no tag that AION can read (correct the addresses and types)");
        } else if (list.validTagCount > MAX_TAGS) {
            list.cannotStart(
                    connector,
                    "the list has more than " + MAX_TAGS + " tags (divide them among several microservices)");
        }
        return list;
    }

    /**
     * Returns the engineering unit of each field in a connector's tag list, or an empty map if it has no readable list.
     */
    public static Map<String, String> readUnits(Path folder, ReadyMade connector) {
        if (!(connector.has(Trait.REACHES_MACHINE) && connector.settings().get("read") instanceof String name)) {
            return Map.of();
        }
        try (InputStream in =
                Files.newInputStream(folder.resolve(name.replace("$(" + NamedFiles.DIR_VARIABLE + ")", ".")))) {
            return of(name, in.readNBytes(LimitsFile.MAX_BYTES), connector).unitByField;
        } catch (IOException | InvalidPathException e) {
            return Map.of();
        }
    }

    private void cannotStart(ReadyMade connector, String reason) {
        warning(1, connector.name() + " cannot start, because " + reason);
    }

    /** Downgrades the parser's errors to warnings. */
    @Override
    protected void error(int line, String message) {
        warning(line, message);
    }

    @Override
    protected void onHeader(Map<String, Integer> indexes, List<String> header) {
        // These columns have no effect without a scale column. Removing them gets them reported as ignored.
        if (!indexes.containsKey("scale")) {
            indexes.keySet().removeAll(Set.of("rawLow", "rawHigh", "scaledLow", "scaledHigh", "negate"));
        }
    }

    @Override
    protected void onRow(Row row) {
        Map<String, String> cells = row.cells();
        String tag = cells.getOrDefault("name", "");
        unitByField.putIfAbsent(Limit.fieldOf(tag), cells.getOrDefault("unit", ""));
        if (tag.isEmpty() || !hasAddress(cells.keySet())) {
            ignoreRow(row, "no name or no address");
        } else if (normalize(cells.getOrDefault("scale", "")).equals("squareroot")) {
            ignoreRow(row, "square root scaling");
        } else if (cells.containsKey("address") && !seenTags.add(List.of(tag, cells.getOrDefault("scope", "")))) {
            ignoreRow(row, "the same name as an earlier row");
        } else if (cells.getOrDefault("address", "").contains(" ") || checkFormats(row)) {
            // An address with a space, such as "40001 REAL", may have its own type, so its row is not checked.
            validTagCount++;
        }
    }

    /** Returns whether all cells match their column's format. Otherwise records the row as ignored. */
    private boolean checkFormats(Row row) {
        List<Object> invalidColumns = formatByColumn.entrySet().stream()
                .filter(format -> !format.getValue()
                        .matcher(row.cells().getOrDefault(format.getKey(), "").replace(" ", ""))
                        .matches())
                .map(Map.Entry::getKey)
                .toList();
        invalidColumns.forEach(column -> ignoreRow(row, "an unknown " + column));
        return invalidColumns.isEmpty();
    }

    private static boolean hasAddress(Set<String> columns) {
        return columns.contains("address") || columns.contains("hex") || columns.contains("offset");
    }
}
