package io.aion.lists;

import io.aion.services.yaml.TextEncoding;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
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
    private static final Pattern SURROUNDING_SPACE = Pattern.compile("(?U)^\\s+|\\s+$");
    /**
     * Matches a lead byte of a Shift JIS kana or common kanji that is closely followed by another non-ASCII byte.
     * Western text rarely contains such a sequence.
     */
    private static final Pattern SHIFT_JIS_BYTES = Pattern.compile("(?s)[\\x81-\\x9F].?[\\x81-\\xFF]");

    /** The file name as given in {@code services.yml}. */
    protected final String name;

    /**
     * Whether the file has no header, so that {@link AlarmRows#guessHeader} guesses the columns from its first row.
     */
    boolean isHeaderless;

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

    /** Returns all errors and warnings, each as {@code NAME:LINE: error: TEXT} or {@code NAME:LINE: warning: TEXT}. */
    public List<String> faults() {
        return List.copyOf(faults);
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

    /** Returns all cells of a CSV file without interpreting its columns. */
    public static Stream<String> allCells(byte[] content) {
        // Split at every possible delimiter and line break, and strip the surrounding spaces and quotes.
        return decodings(content).stream().flatMap(Pattern.compile("[\\h\"]*[,;\\t|\\r\\n][\\h\"]*")::splitAsStream);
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

    /**
     * Passes each row to {@link #onRow}. The encoding and delimiter are detected by trying them until a line parses as
     * the header.
     *
     * @param headers the accepted headers by column key: in lower case, without punctuation, and separated by spaces
     * @param isHeader whether a line with the given columns is the header
     * @return the line number of the header, or 0 if there is none
     */
    protected int read(byte[] content, Map<String, String> headers, Predicate<Set<String>> isHeader) {
        Map<String, List<String>> acceptedHeaders = new HashMap<>();
        headers.forEach((key, words) -> acceptedHeaders.put(key, List.of(words.split(" "))));
        for (String text : decodings(content)) {
            // Remove NUL padding, the DOS end-of-file mark and byte order marks.
            List<String> lines =
                    List.of(text.replaceAll("[\\x00\\x1A\\uFEFF]", "").split("\r\n?|\n", -1));
            for (int i = 0; i < lines.size(); i++) {
                for (char delimiter : ",;\t|".toCharArray()) {
                    // The candidate for the header. In a file without a header, it is guessed from the first row.
                    List<String> header = new ArrayList<>(splitCells(new CsvRows(delimiter), lines.get(i)));
                    header.replaceAll(isHeaderless && i == 0 ? AlarmRows::guessHeader : cell -> cell);
                    Map<String, Integer> indexes = columnIndexes(header, acceptedHeaders);
                    if (isHeader.test(indexes.keySet())) {
                        readRows(lines, isHeaderless ? 0 : i + 1, new CsvRows(delimiter), header, indexes);
                        return i + 1;
                    }
                }
            }
        }
        return 0;
    }

    protected void error(int line, String message) {
        errors.add(name + ":" + line + ": error: " + message);
        faults.add(errors.getLast());
    }

    protected void warning(int line, String message) {
        faults.add(name + ":" + line + ": warning: " + message);
    }

    /**
     * Records that a row is ignored.
     *
     * @param reason completes the phrase "the lines with"
     */
    protected void ignoreRow(Row row, String reason) {
        groupedWarning(row.line(), "AION ignores the lines with " + reason, "");
    }

    /**
     * Adds a line to one of the {@link #groupedWarnings}.
     *
     * @param cell the cell that causes the warning, or empty to quote none
     */
    protected void groupedWarning(int line, String message, String cell) {
        rowsByWarning.computeIfAbsent(message, _ -> new RowGroup()).add(line, cell);
    }

    /**
     * Decodes the content in each plausible encoding, most likely first: Unicode if it is valid, otherwise the Western
     * and Japanese code pages.
     */
    private static List<String> decodings(byte[] content) {
        try {
            return List.of(TextEncoding.decode(content));
        } catch (CharacterCodingException e) {
            List<String> texts = Stream.of("windows-1252", "windows-31j")
                    .map(charset -> new String(content, Charset.forName(charset)))
                    .toList();
            boolean looksJapanese = !texts.getLast().contains("\uFFFD")
                    && SHIFT_JIS_BYTES
                            .matcher(new String(content, StandardCharsets.ISO_8859_1))
                            .find();
            return looksJapanese ? texts.reversed() : texts;
        }
    }

    /** Maps each column key to the index of the cell that has its most preferred header. */
    private Map<String, Integer> columnIndexes(List<String> cells, Map<String, List<String>> headers) {
        List<String> headerKeys = cells.stream().map(this::headerKey).toList();
        List<String> exactHeaders = cells.stream().map(ListFile::normalize).toList(); // "High" wins over "High (old)"
        Map<String, Integer> indexes = new LinkedHashMap<>();
        headers.forEach((key, accepted) -> accepted.stream()
                .filter(headerKeys::contains)
                .findFirst()
                .ifPresent(header ->
                        indexes.put(key, (exactHeaders.contains(header) ? exactHeaders : headerKeys).indexOf(header))));
        return indexes;
    }

    static String normalize(String cell) {
        return PUNCTUATION.matcher(cell.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /** Passes the rows below the header to {@link #onRow}, and records unused columns and a truncated last row. */
    private void readRows(
            List<String> lines, int headerLine, CsvRows csv, List<String> header, Map<String, Integer> indexes) {
        onHeader(indexes, header);
        // The fewest cells in any row so far; 0 before the first row.
        int minCells = 0;
        int rowStartLine = headerLine;
        for (int i = headerLine; i < lines.size(); i++) {
            rowStartLine = csv.isInsideQuotes() ? rowStartLine : i + 1;
            List<String> cells = splitCells(csv, lines.get(i));
            Map<String, String> row = new LinkedHashMap<>();
            indexes.forEach((key, index) -> row.put(key, index < cells.size() ? cells.get(index) : ""));
            row.values().removeIf(String::isEmpty);
            // Concatenated lists repeat their header, perhaps without its optional columns.
            boolean isRepeatedHeader = row.size() > 1
                    && indexes.entrySet().stream()
                            .allMatch(column -> !(row.get(column.getKey()) instanceof String cell)
                                    || normalize(cell).equals(normalize(header.get(column.getValue()))));
            for (int index = 0; index < cells.size() && !isRepeatedHeader; index++) {
                if (!cells.get(index).isEmpty()
                        && !ignoredColumns.containsKey(index)
                        && !indexes.containsValue(index)) {
                    boolean hasHeader =
                            index < header.size() && !header.get(index).isEmpty();
                    ignoredColumns.put(index, hasHeader ? "'" + header.get(index) + "'" : "number " + (index + 1));
                }
            }
            if (!row.isEmpty() && !isRepeatedHeader) {
                boolean isComment = cells.getFirst().startsWith("#");
                if (i == lines.size() - 1 && !isComment && cells.size() < header.size() && minCells >= header.size()) {
                    onTruncated();
                }
                minCells = minCells == 0 ? cells.size() : Math.min(minCells, cells.size());
                boolean hasExtraCells = cells.stream().skip(header.size()).anyMatch(cell -> !cell.isEmpty());
                onRow(new Row(rowStartLine, row, isComment, hasExtraCells));
            }
        }
        if (csv.isInsideQuotes()) {
            error(rowStartLine, "a quote is not closed");
        }
    }

    /** Splits a line into trimmed cells. It unwraps {@code ="007"}, which Excel writes to keep a value as text. */
    private static List<String> splitCells(CsvRows csv, String line) {
        return csv.parseLine(line + "\n").stream()
                .map(cell -> SURROUNDING_SPACE.matcher(cell).replaceAll(""))
                .map(cell -> cell.startsWith("=") ? cell.replaceFirst("^=\"(.*)\"$", "$1") : cell)
                .toList();
    }
}
