package io.aion.lists;

import io.aion.catalog.Trait;
import io.aion.rules.Limit;
import io.aion.services.NamedFiles;
import io.aion.services.ReadyMade;
import io.aion.services.keys.ReadyMadeKeys;
import io.aion.services.keys.SettingsSchema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a tag list, the CSV file with the name and address of each PLC variable that a connector reads. Reports the
 * columns and rows that the connector ({@code readymade/tags.py}) would ignore. It checks each cell's format, but not
 * whether the cells are consistent with each other.
 */
public final class TagList extends ListFile {

    /** The maximum number of tags, as in {@code readymade/tags.py}. */
    private static final int MAX_TAGS = 20_000;

    /** Matches the names of the rows that the connector skips as gaps between addresses. */
    private static final Pattern FILLER_NAME =
            Pattern.compile("(?iU)(?:reserved?|reserviert|spare|not used|unused|予約|予備)[\\W\\d]*");

    /** Matches an address with its own type or factor, such as {@code 40001 REAL}. */
    private static final Pattern TYPED_ADDRESS = Pattern.compile("(?s).*\\w +[A-Za-z*].*");

    /** The name and scope of each tag so far, to detect duplicates. */
    private final Set<List<String>> seenTags = new HashSet<>();

    private final Map<String, String> unitByField = new HashMap<>();
    private final List<String> names = new ArrayList<>();
    private final ReadyMade connector;
    /** The syntax of an address in the setting {@code read}. */
    private final Pattern addressFormat;

    /** Matches {@code ADDRESS:TYPE} for common types that do not fit their address. */
    private final Pattern misfit;

    private final Map<String, Pattern> formatByColumn = new TreeMap<>();
    /** The node of each absent setting that some lists need. It has the patterns of their cells, and a message. */
    private final List<SettingsSchema> missingSettings = new ArrayList<>();

    private Set<String> columns = Set.of();
    private int validTagCount;

    private TagList(String name, ReadyMade connector, Map<?, ?> section) {
        super(name);
        this.connector = connector;
        SettingsSchema schema = readSchema(connector);
        addressFormat = schema.child("additionalProperties").textRule("").pattern();
        misfit = Pattern.compile(schema.text("misfit", ""), Pattern.CASE_INSENSITIVE);
        formatByColumn.put("address", Pattern.compile(""));
        // The empty alternative in each pattern allows an empty cell.
        schema.child("cells")
                .keywords()
                .forEach((key, format) -> formatByColumn.put(key.toString(), Pattern.compile("(?i)|" + format)));
        schema.child("needs").children().forEach((setting, need) -> {
            if (!section.containsKey(setting)) {
                missingSettings.add(need);
            }
        });
    }

    /**
     * Parses a tag list with the columns of the given connector. The result has only warnings, because the connector
     * has the last word, and the other microservices run without it.
     */
    public static TagList of(String name, byte[] content, ReadyMade connector) {
        // The settings beside the `read` that names this list: those of the connector, or of a Modbus unit.
        List<?> units = connector.settings().get("units") instanceof List<?> entries ? entries : List.of();
        Map<?, ?> section = Stream.concat(Stream.of(connector.settings()), units.stream())
                .<Map<?, ?>>map(settings -> (Map<?, ?>) settings)
                .filter(settings -> NamedFiles.refersTo(settings.get("read"), name))
                .findFirst()
                .orElse(connector.settings());
        TagList list = new TagList(name, connector, section);
        if (list.read(
                        content,
                        headersOf(connector),
                        ColumnMapping.of(section),
                        keys -> keys.contains("name") && hasAddress(keys))
                == 0) {
            list.cannotStart(list.describeMissingHeader("'name' and 'address'", List.of("name", "address")));
        } else if (list.validTagCount == 0) {
            list.cannotStart("the list has no tag that AION can read (correct the addresses and types)");
        } else if (list.validTagCount > MAX_TAGS) {
            list.cannotStart("the list has more than " + MAX_TAGS + " tags (divide them among several microservices)");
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
        return of(name, LimitsReader.readBytes(folder, name), connector).unitByField;
    }

    @Override
    public List<String> names() {
        return List.copyOf(names);
    }

    private void cannotStart(String reason) {
        warning(1, connector.name() + " cannot start, because " + reason);
    }

    /** Downgrades the parser's errors to warnings. */
    @Override
    protected void error(int line, String message) {
        warning(line, message);
    }

    @Override
    protected void onHeader(Map<String, Integer> indexes, List<String> header) {
        columns = indexes.keySet();
        // These columns have no effect without a scale column. Removing them gets them reported as ignored.
        if (!indexes.containsKey("scale")) {
            indexes.keySet().removeAll(Set.of("rawLow", "rawHigh", "scaledLow", "scaledHigh", "negate"));
        }
    }

    @Override
    protected void onRow(Row row) {
        Map<String, String> cells = row.cells();
        cells.computeIfPresent("address", (_, address) -> Numerals.plain(address));
        String tag = cells.getOrDefault("name", "");
        unitByField.putIfAbsent(Limit.fieldOf(tag), cells.getOrDefault("unit", ""));
        checkMissingSettings(row);
        if (FILLER_NAME.matcher(tag).matches()) {
            describe(row.line(), () -> "ignored, because '" + tag + "' marks a gap");
        } else if (tag.isEmpty() || !hasAddress(cells.keySet())) {
            ignoreRow(row, "no name or no address");
        } else if (cells.getOrDefault("address", "").matches(AlarmRows.NO_VALUE_REGEX)) {
            ignoreRow(
                    row,
                    "a symbolic tag, which has no address (read such tags with opcua, or give them absolute addresses)");
        } else if (normalize(cells.getOrDefault("scale", "")).equals("squareroot")) {
            ignoreRow(row, "square root scaling");
        } else if (cells.containsKey("address") && !seenTags.add(List.of(tag, cells.getOrDefault("scope", "")))) {
            ignoreRow(row, "the same name as an earlier row");
        } else if (checkFormats(row)) {
            validTagCount++;
            names.add(tag);
            describe(
                    row.line(),
                    () -> new TreeMap<>(cells)
                            .entrySet().stream()
                                    .filter(cell -> !cell.getKey().equals("name"))
                                    .map(cell -> cell.getKey() + " " + cell.getValue())
                                    .collect(Collectors.joining(", ", tag + ": ", "")));
        }
    }

    /** Reports each absent setting once, at the first row whose address needs it. */
    private void checkMissingSettings(Row row) {
        String column = Stream.of("address", "hex")
                .filter(columns::contains)
                .findFirst()
                .orElse("offset");
        String cell = row.cells().getOrDefault(column, "");
        missingSettings.removeIf(need -> {
            boolean isNeeded = cell.matches(need.text(column, "(?!)"));
            if (isNeeded) {
                warning(
                        row.line(),
                        connector.name() + " cannot start, because the " + column + " '" + cell + "' "
                                + need.text("problem", ""));
            }
            return isNeeded;
        });
    }

    /** Returns whether all cells match their column's format. Otherwise records the row as ignored. */
    private boolean checkFormats(Row row) {
        String address = row.cells().getOrDefault("address", "");
        if (misfit.matcher(address + ":" + row.cells().getOrDefault("type", "")).matches()) {
            ignoreRow(row, "a type that does not fit the address");
            return false;
        }
        boolean isReadSyntax = addressFormat.matcher(address).matches();
        if (isReadSyntax && TYPED_ADDRESS.matcher(address).matches()) {
            return true;
        }
        List<String> invalidColumns = new ArrayList<>();
        formatByColumn.forEach((column, format) -> {
            String cell = row.cells().getOrDefault(column, "");
            if (column.equals("address")
                    ? !isReadSyntax && !format.matcher(cell).matches()
                    : !format.matcher(cell.replace(" ", "")).matches()) {
                invalidColumns.add(column);
            }
        });
        invalidColumns.forEach(column -> ignoreRow(row, "an unknown " + column));
        return invalidColumns.isEmpty();
    }

    /** Returns the built-in headers of a connector's tag list by column key. */
    static Map<String, String> headersOf(ReadyMade connector) {
        Map<String, String> headers = new HashMap<>();
        readSchema(connector)
                .child("headers")
                .keywords()
                .forEach((key, words) -> headers.put(key.toString(), words.toString()));
        return headers;
    }

    private static SettingsSchema readSchema(ReadyMade connector) {
        return ReadyMadeKeys.schema(connector.name()).child("properties").child("read");
    }

    private static boolean hasAddress(Set<String> columns) {
        return columns.contains("address") || columns.contains("hex") || columns.contains("offset");
    }
}
