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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The base class for the CSV lists that describe a plant's machines, tags (PLC variables) and alarm limits. It detects
 * the encoding, the delimiter and the header line, passes each row to the subclass, and collects errors and warnings.
 * It is as lenient as the connectors' own parser, {@code readymade/tags.py}.
 *
 * <p>A column key is the subclass's own name for a column. Several headers may stand for the same key.
 */
public abstract class ListFile {

    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final Pattern OUTER_SPACE = Pattern.compile("(?U)^\\s+|\\s+$");
    /**
     * Matches a Shift JIS kana or common kanji followed by the start of another character, which does not occur in
     * Western text.
     */
    private static final Pattern SHIFT_JIS = Pattern.compile("(?s)[\\x81-\\x9F].?[\\x81-\\xFF]");

    /** The file name as given in {@code services.yml}. */
    protected final String name;

    /**
     * Whether the file has no header, so that {@link AlarmRows#impliedHeader} guesses the columns from its first row.
     */
    boolean headerless;

    /** The errors and warnings, in the order in which they were found. */
    private final List<String> faults = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private final Map<Integer, String> ignoredColumns = new TreeMap<>();
    /** The ranges of ignored lines (first to last), by reason. */
    private final Map<String, TreeMap<Integer, Integer>> ignoredRows = new LinkedHashMap<>();

    /**
     * A data row with content in at least one known column.
     *
     * @param cells the non-empty cells by column key
     * @param comment whether the row starts with {@code #}
     * @param surplus whether it has content beyond the header's last column
     */
    protected record Row(int line, Map<String, String> cells, boolean comment, boolean surplus) {}

    protected ListFile(String name) {
        this.name = name;
    }

    /** Returns all errors and warnings in the format {@code NAME:LINE: error: TEXT}. */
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

    /** Returns warnings about the rows that are valid but ignored: one warning per reason, with the line numbers. */
    public List<String> ignoredRows() {
        List<String> warnings = new ArrayList<>();
        ignoredRows.forEach((reason, runs) -> warnings.add(runs.entrySet().stream()
                .map(run -> run.getKey() + (run.getValue() > run.getKey() ? "-" + run.getValue() : ""))
                .collect(Collectors.joining(
                        ", ", name + ": warning: AION ignores the lines with " + reason + ": ", ""))));
        return warnings;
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
        Map<String, List<String>> known = new HashMap<>();
        headers.forEach((key, words) -> known.put(key, List.of(words.split(" "))));
        for (String text : decodings(content)) {
            // Remove NUL padding, the DOS end-of-file mark and byte order marks.
            List<String> lines =
                    List.of(text.replaceAll("[\\x00\\x1A\\uFEFF]", "").split("\r\n?|\n", -1));
            for (int i = 0; i < lines.size(); i++) {
                for (char delimiter : ",;\t|".toCharArray()) {
                    List<String> header = new ArrayList<>(cells(new CsvRows(delimiter), lines.get(i)));
                    header.replaceAll(headerless && i == 0 ? AlarmRows::impliedHeader : cell -> cell);
                    Map<String, Integer> indexes = columnIndexes(header, known);
                    if (isHeader.test(indexes.keySet())) {
                        readRows(lines, headerless ? 0 : i + 1, new CsvRows(delimiter), header, indexes);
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
    protected void ignore(Row row, String reason) {
        TreeMap<Integer, Integer> runs = ignoredRows.computeIfAbsent(reason, _ -> new TreeMap<>());
        boolean continues = !runs.isEmpty() && runs.lastEntry().getValue() == row.line() - 1;
        runs.put(continues ? runs.lastKey() : row.line(), row.line());
    }

    /**
     * Decodes the content in each plausible encoding, most likely first: Unicode if it is valid, otherwise the Western
     * and Japanese code pages.
     */
    private static List<String> decodings(byte[] content) {
        try {
            return List.of(TextEncoding.text(content));
        } catch (CharacterCodingException e) {
            List<String> texts = Stream.of("windows-1252", "windows-31j")
                    .map(charset -> new String(content, Charset.forName(charset)))
                    .toList();
            boolean japanese = !texts.getLast().contains("\uFFFD")
                    && SHIFT_JIS
                            .matcher(new String(content, StandardCharsets.ISO_8859_1))
                            .find();
            return japanese ? texts.reversed() : texts;
        }
    }

    /** Maps each column key to the index of the cell that has its most preferred header. */
    private Map<String, Integer> columnIndexes(List<String> cells, Map<String, List<String>> headers) {
        List<String> words = cells.stream().map(this::headerKey).toList();
        List<String> exact = cells.stream().map(ListFile::normalize).toList(); // "High" wins over "High (old)"
        Map<String, Integer> indexes = new LinkedHashMap<>();
        headers.forEach((key, known) -> known.stream()
                .filter(words::contains)
                .findFirst()
                .ifPresent(header -> indexes.put(key, (exact.contains(header) ? exact : words).indexOf(header))));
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
        int line = headerLine;
        for (int i = headerLine; i < lines.size(); i++) {
            line = csv.isWithinCell() ? line : i + 1;
            List<String> cells = cells(csv, lines.get(i));
            Map<String, String> row = new LinkedHashMap<>();
            indexes.forEach((key, index) -> row.put(key, index < cells.size() ? cells.get(index) : ""));
            row.values().removeIf(String::isEmpty);
            // Concatenated lists repeat their header.
            boolean isHeader = indexes.values().stream()
                    .allMatch(index ->
                            index < cells.size() && normalize(cells.get(index)).equals(normalize(header.get(index))));
            for (int index = 0; index < cells.size() && !isHeader; index++) {
                if (!cells.get(index).isEmpty()
                        && !ignoredColumns.containsKey(index)
                        && !indexes.containsValue(index)) {
                    boolean named = index < header.size() && !header.get(index).isEmpty();
                    ignoredColumns.put(index, named ? "'" + header.get(index) + "'" : "number " + (index + 1));
                }
            }
            if (!row.isEmpty() && !isHeader) {
                boolean comment = cells.getFirst().startsWith("#");
                if (i == lines.size() - 1 && !comment && cells.size() < header.size() && minCells >= header.size()) {
                    onTruncated();
                }
                minCells = minCells == 0 ? cells.size() : Math.min(minCells, cells.size());
                boolean surplus = cells.stream().skip(header.size()).anyMatch(cell -> !cell.isEmpty());
                onRow(new Row(line, row, comment, surplus));
            }
        }
        if (csv.isWithinCell()) {
            error(line, "a quote is not closed");
        }
    }

    /** Splits a line into trimmed cells. It unwraps {@code ="007"}, which Excel writes to keep a value as text. */
    private static List<String> cells(CsvRows csv, String line) {
        return csv.parseLine(line + "\n").stream()
                .map(cell -> OUTER_SPACE.matcher(cell).replaceAll(""))
                .map(cell -> cell.startsWith("=") ? cell.replaceFirst("^=\"(.*)\"$", "$1") : cell)
                .toList();
    }
}
