package io.aion.lists;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The base class for the CSV lists that describe a plant's machines, tags (PLC variables) and alarm limits. It detects
 * the encoding, the delimiter and the header line. It then passes each row to the subclass, and collects errors and
 * warnings. It is as lenient as the connectors' own parser, {@code readymade/tags.py}.
 *
 * <p>A column key is the subclass's own name for a column. Several headers may stand for the same key.
 */
public abstract class ListFile {

    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final int MAX_PRINTED_HEADERS = 60;
    private static final int MAX_SIMILAR_WARNINGS = 20;
    /** Shared by all lists, because the built-in headers have thousands of spellings. */
    private static final Map<String, List<String>> SPLIT_HEADERS = new ConcurrentHashMap<>();

    /** The file name as given in {@code services.yml}. */
    protected final String name;

    /**
     * Whether the file has no header, so that {@link AlarmRows#guessHeader} guesses the columns from its first row.
     */
    boolean isHeaderless;

    /** The entries of the setting {@code columns} that concern this list, by column key. */
    ColumnMapping mapping = ColumnMapping.NONE;

    private Map<String, String> builtInHeaders = Map.of();
    private CsvText likeliestText = new CsvText(List.of());
    private final List<Map.Entry<Integer, Supplier<String>>> descriptions = new ArrayList<>();
    /** The number of warnings that differ only in their quoted cells and numbers. */
    private final Map<String, Integer> countByWarning = new HashMap<>();

    /** The errors and warnings, in the order in which they were found. */
    private final List<String> faults = new ArrayList<>();

    private final List<String> errors = new ArrayList<>();
    private final Map<Integer, String> ignoredColumns = new TreeMap<>();
    /** The rows of each warning that may concern many of them. */
    private final Map<String, RowGroup> rowsByWarning = new LinkedHashMap<>();

    /**
     * A data row with content in at least one known column.
     *
     * @param cells the non-empty cells by column key
     * @param isComment whether the row starts with {@code #}
     * @param hasExtraCells whether it has content beyond the header's last column
     */
    protected record Row(int line, Map<String, String> cells, boolean isComment, boolean hasExtraCells) {}

    protected ListFile(String name) {
        this.name = name;
    }

    /**
     * Returns the errors and warnings, each as {@code NAME:LINE: error: TEXT} or {@code NAME:LINE: warning: TEXT}. Of
     * similar warnings, only the first {@value #MAX_SIMILAR_WARNINGS} are listed, and one more counts the rest.
     */
    public List<String> faults() {
        int omitted = countByWarning.values().stream()
                .mapToInt(count -> Math.max(0, count - MAX_SIMILAR_WARNINGS))
                .sum();
        return Stream.concat(
                        faults.stream(),
                        Stream.of(name + ": warning: " + omitted + " more warnings are like those above")
                                .filter(_ -> omitted > 0))
                .toList();
    }

    /** Returns only the errors. */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    /** Returns the columns that have content but are not read, each as its quoted header or its number. */
    public List<String> ignoredColumns() {
        return List.copyOf(ignoredColumns.values());
    }

    /** Returns the warnings that may concern many rows, such as ignored ones. Each warning lists its line numbers. */
    public List<String> groupedWarnings() {
        return rowsByWarning.entrySet().stream()
                .map(group ->
                        name + ":" + group.getValue().firstLine() + ": warning: " + group.getKey() + group.getValue())
                .toList();
    }

    /** Returns how AION has read each row, in words, as {@code NAME:LINE: TEXT}. */
    public List<String> describeRows() {
        return descriptions.stream()
                .map(row -> name + ":" + row.getKey() + ": " + row.getValue().get())
                .toList();
    }

    /** Returns the machine and tag names that a connector takes from this list. */
    public List<String> names() {
        return List.of();
    }

    /** Validates and processes one row. */
    protected abstract void onRow(Row row);

    /** Called before the first row, so that a subclass can change the mapping of keys to columns. */
    protected void onHeader(Map<String, Integer> indexes, List<String> header) {}

    /** Called if the last row seems truncated: it has no line break and lacks cells that all other rows have. */
    protected void onTruncated() {}

    /** Normalizes a header for the lookup. */
    protected String headerKey(String header) {
        return normalize(header);
    }

    /** Returns the key that the setting {@code columns} has for a column key. */
    protected String settingKey(String columnKey) {
        return columnKey.equals("name") ? "tag" : columnKey;
    }

    /**
     * Passes each row to {@link #onRow}. The encoding and delimiter are detected by trying them until a line parses as
     * the header.
     *
     * @param headers the built-in headers by column key: in lower case, without punctuation, and separated by spaces
     * @param isHeader whether a line with the given columns is the header
     * @return the line number of the header, 1 if the list needs none, or 0 if it is not found
     */
    protected int read(
            byte[] content, Map<String, String> headers, ColumnMapping columns, Predicate<Set<String>> isHeader) {
        builtInHeaders = headers;
        mapping = columns.select(headers.keySet(), this::settingKey);
        List<CsvText> texts = CsvText.decodings(content);
        likeliestText = texts.getFirst();
        if (mapping.isHeaderless()) {
            Map<String, Integer> indexes = mapping.indexesIn(List.of(), this::columnIndexes);
            if (!isHeader.test(indexes.keySet())) {
                return 0;
            }
            char delimiter = likeliestText.likeliestDelimiter();
            warnOfUnreadHeaders(likeliestText.firstLineWithSeveralCells(delimiter));
            List<String> blankHeader = Collections.nCopies(likeliestText.width(delimiter), "");
            readRows(likeliestText.lines(), likeliestText.firstRow(), new CsvRows(delimiter), blankHeader, indexes);
            return 1;
        }
        for (CsvText text : texts) {
            for (int i = 0; i < text.lines().size(); i++) {
                for (char delimiter : CsvText.DELIMITERS.toCharArray()) {
                    // The candidate for the header. In a file without a header, it is guessed from the first row.
                    CsvText.Line line = text.lineAt(i, delimiter);
                    List<String> header = new ArrayList<>(line.cells());
                    header.replaceAll(isHeaderless && i == 0 ? AlarmRows::guessHeader : cell -> cell);
                    Map<String, Integer> indexes = mapping.indexesIn(header, this::columnIndexes);
                    if (isHeader.test(indexes.keySet())
                            && mapping.missingHeaders(header).isEmpty()) {
                        readRows(text.lines(), isHeaderless ? 0 : line.end(), new CsvRows(delimiter), header, indexes);
                        return i + 1;
                    }
                }
            }
        }
        return 0;
    }

    /**
     * Warns if a list whose mapping has only numbers seems to have built-in headers. They stay without effect: a column
     * such as Type, Size or Resolution may mean something else, and would then drop or change values that are right.
     */
    private void warnOfUnreadHeaders(CsvText.Line first) {
        Map<Boolean, String> cellsByMapped = mapping.indexesIn(first.cells(), this::columnIndexes).entrySet().stream()
                .collect(Collectors.partitioningBy(
                        column -> mapping.maps(column.getKey()),
                        Collectors.mapping(
                                column -> RowGroup.quote(CsvText.cellAt(first.cells(), column.getValue())),
                                Collectors.joining(", "))));
        String titles = cellsByMapped.getOrDefault(false, "");
        if (!titles.isEmpty() && cellsByMapped.getOrDefault(true, "").chars().noneMatch(Character::isDigit)) {
            warning(
                    first.end(),
                    "AION reads this line as data and ignores " + titles + ", because 'columns' has only numbers"
                            + " (if the line is a header, map a column by its header)");
        }
    }

    /**
     * Explains why {@link #read} found no header. The text has the likeliest header, and a mapping to complete.
     *
     * @param neededHeaders completes the phrase "no line has the headers"
     * @param keys the column keys to suggest
     */
    protected String describeMissingHeader(String neededHeaders, List<String> keys) {
        CsvText.Line line = likeliestText.likeliestHeader();
        List<String> missing = mapping.missingHeaders(line.cells());
        String problem = "no line has the headers "
                + (missing.isEmpty()
                        ? neededHeaders
                        : "that 'columns' names, such as " + RowGroup.quote(missing.getFirst()));
        if (line.cells().size() < 2 || String.join("", line.cells()).matches("(?s).*[\\x01-\\x08].*")) {
            return problem + " (add them, and save the file as CSV)";
        }
        Map<String, Integer> found = mapping.indexesIn(line.cells(), this::columnIndexes);
        Map<String, String> suggestion = new LinkedHashMap<>();
        for (String key : Stream.concat(keys.stream(), mapping.columnByKey().keySet().stream())
                .toList()) {
            String header = found.containsKey(key) ? CsvText.cellAt(line.cells(), found.getOrDefault(key, 0)) : "";
            String column = header.isEmpty()
                    ? "HEADER"
                    : "'" + header.replace("'", "''").replace('\n', ' ') + "'";
            String given = mapping.columnByKey().getOrDefault(key, "?");
            suggestion.putIfAbsent(settingKey(key), given.matches("\\d*") ? "'" + given + "'" : column);
        }
        return problem + ". Line " + line.end() + " has "
                + line.cells().stream()
                        .limit(MAX_PRINTED_HEADERS)
                        .map(RowGroup::quote)
                        .collect(Collectors.joining(", "))
                + ". Add this setting, with one of these for each HEADER, or with column numbers if the file has no header: "
                + suggestion.entrySet().stream()
                        .map(column -> column.getKey() + ": " + column.getValue())
                        .collect(Collectors.joining(", ", "columns: {", "}"));
    }

    /** Records how a row was read. Only {@link #describeRows} builds the text. */
    protected void describe(int line, Supplier<String> description) {
        descriptions.add(Map.entry(line, description));
    }

    protected void error(int line, String message) {
        errors.add(name + ":" + line + ": error: " + message);
        faults.add(errors.getLast());
    }

    protected void warning(int line, String message) {
        if (countByWarning.merge(message.replaceAll("(?s)'.*'|\\d+", ""), 1, Integer::sum) <= MAX_SIMILAR_WARNINGS) {
            faults.add(name + ":" + line + ": warning: " + message);
        }
    }

    /**
     * Records that a row is ignored.
     *
     * @param reason completes the phrase "the lines with"
     */
    protected void ignoreRow(Row row, String reason) {
        groupedWarning(row.line(), "AION ignores the lines with " + reason, "");
        describe(row.line(), () -> "ignored, because the line has " + reason);
    }

    /**
     * Adds a line to one of the {@link #groupedWarnings}.
     *
     * @param cell the cell that causes the warning, or empty to quote none
     */
    protected void groupedWarning(int line, String message, String cell) {
        rowsByWarning.computeIfAbsent(message, _ -> new RowGroup()).add(line, cell);
    }

    /** Maps each column key to the index of the cell that has its most preferred header. */
    private Map<String, Integer> columnIndexes(List<String> cells) {
        List<String> headerKeys = cells.stream().map(this::headerKey).toList();
        List<String> exactHeaders = cells.stream().map(ListFile::normalize).toList(); // "High" wins over "High (old)"
        Map<String, Integer> indexes = new LinkedHashMap<>();
        builtInHeaders.forEach((key, words) ->
                SPLIT_HEADERS
                        .computeIfAbsent(words, _ -> words.isEmpty() ? List.of() : List.of(words.split(" ")))
                        .stream()
                        .filter(headerKeys::contains)
                        .findFirst()
                        .ifPresent(header -> indexes.put(
                                key, (exactHeaders.contains(header) ? exactHeaders : headerKeys).indexOf(header))));
        return indexes;
    }

    static String normalize(String cell) {
        return PUNCTUATION.matcher(cell.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /** Passes the rows below the header to {@link #onRow}, and records unused columns and a truncated last row. */
    private void readRows(
            List<String> lines, int headerLine, CsvRows csv, List<String> header, Map<String, Integer> indexes) {
        // A mapping may number a column beyond the header's last one.
        int width = Math.max(header.size(), Collections.max(indexes.values()) + 1);
        onHeader(
                indexes,
                IntStream.range(0, width)
                        .mapToObj(i -> CsvText.cellAt(header, i))
                        .toList());
        // The fewest cells in any row so far; 0 before the first row.
        int minCells = 0;
        int rowStartLine = headerLine;
        for (int i = headerLine; i < lines.size(); i++) {
            rowStartLine = csv.isInsideQuotes() ? rowStartLine : i + 1;
            List<String> cells = CsvText.splitCells(csv, lines.get(i));
            Map<String, String> row = new LinkedHashMap<>();
            indexes.forEach((key, index) -> row.put(key, CsvText.cellAt(cells, index)));
            row.values().removeIf(String::isEmpty);
            if (row.values().stream().allMatch(cell -> cell.startsWith("---"))) {
                row.clear(); // a line below the header of a text table
            }
            // Concatenated lists repeat their header, perhaps without its optional columns.
            boolean isRepeatedHeader = row.size() > 1
                    && indexes.entrySet().stream()
                            .allMatch(column -> !(row.get(column.getKey()) instanceof String cell)
                                    || normalize(cell).equals(normalize(CsvText.cellAt(header, column.getValue()))));
            for (int index = 0; index < cells.size() && !isRepeatedHeader; index++) {
                if (!cells.get(index).isEmpty()
                        && !ignoredColumns.containsKey(index)
                        && !indexes.containsValue(index)) {
                    boolean hasHeader = !CsvText.cellAt(header, index).isEmpty();
                    ignoredColumns.put(index, hasHeader ? "'" + header.get(index) + "'" : "number " + (index + 1));
                }
            }
            if (!row.isEmpty() && !isRepeatedHeader) {
                boolean isComment = cells.getFirst().startsWith("#");
                if (i == lines.size() - 1 && !isComment && cells.size() < header.size() && minCells >= header.size()) {
                    onTruncated();
                }
                minCells = minCells == 0 ? cells.size() : Math.min(minCells, cells.size());
                boolean hasExtraCells = cells.stream().skip(width).anyMatch(cell -> !cell.isEmpty());
                onRow(new Row(rowStartLine, row, isComment, hasExtraCells));
            }
        }
        if (csv.isInsideQuotes()) {
            error(rowStartLine, "a quote is not closed");
        }
    }
}
