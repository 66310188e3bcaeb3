package io.aion.lists;

import io.aion.services.yaml.TextEncoding;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The lines of a CSV file in one encoding, before its delimiter and header are known. */
record CsvText(List<String> lines) {

    static final String DELIMITERS = ",;\t|";

    private static final int SAMPLE_LINES = 200;
    /** A spreadsheet keeps the line breaks within a header. The limit bounds the cost of a stray quote. */
    private static final int MAX_HEADER_LINES = 50;

    private static final Pattern SURROUNDING_SPACE = Pattern.compile("(?U)^\\s+|\\s+$");
    /**
     * Matches a lead byte of a Shift JIS kana or common kanji that is closely followed by another non-ASCII byte.
     * Western text rarely contains such a sequence.
     */
    private static final Pattern SHIFT_JIS_BYTES = Pattern.compile("(?s)[\\x81-\\x9F].?[\\x81-\\xFF]");

    /**
     * The cells of a line.
     *
     * @param end the index of the next line
     */
    record Line(List<String> cells, int end) {
        long filledCells() {
            return cells.stream().filter(cell -> !cell.isEmpty()).count();
        }
    }

    /**
     * Decodes the content in each plausible encoding, most likely first: Unicode if it is valid, otherwise the Western
     * and Japanese code pages.
     */
    static List<CsvText> decodings(byte[] content) {
        // In UTF-16, ASCII characters put zeros at only even or only odd offsets. A list need not start with one.
        int oddZerosExcess = IntStream.range(0, content.length)
                .map(i -> content[i] != 0 ? 0 : i % 2 * 2 - 1)
                .sum();
        // A byte order mark (FE FF or FF FE) wins, because full-width spaces put their zeros on the other side.
        if (Math.abs(oddZerosExcess) > Math.max(content.length / 10, 1) && (content[0] & 0xFE) != 0xFE) {
            return List.of(of(
                    new String(content, oddZerosExcess > 0 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE)));
        }
        try {
            return List.of(of(TextEncoding.decode(content)));
        } catch (CharacterCodingException e) {
            List<String> texts = Stream.of("windows-1252", "windows-31j")
                    .map(charset -> new String(content, Charset.forName(charset)))
                    .toList();
            boolean looksJapanese = !texts.getLast().contains("\uFFFD")
                    && SHIFT_JIS_BYTES
                            .matcher(new String(content, StandardCharsets.ISO_8859_1))
                            .find();
            return (looksJapanese ? texts.reversed() : texts)
                    .stream().map(CsvText::of).toList();
        }
    }

    private static CsvText of(String text) {
        // Remove NUL padding, the DOS end-of-file mark and byte order marks.
        return new CsvText(List.of(text.replaceAll("[\\x00\\x1A\\uFEFF]", "").split("\r\n?|\n", -1)));
    }

    /** Splits the line at an index, and the following ones while a quoted cell continues. */
    Line lineAt(int index, char delimiter) {
        CsvRows csv = new CsvRows(delimiter);
        List<String> cells = List.of();
        int end = index;
        while (cells.isEmpty() && end < Math.min(lines.size(), index + MAX_HEADER_LINES)) {
            cells = splitCells(csv, lines.get(end++));
        }
        return new Line(cells, end);
    }

    /**
     * Returns the delimiter that splits the most lines. One that only pads their ends counts less. The comma loses ties,
     * because it may be a decimal mark.
     */
    char likeliestDelimiter() {
        return Stream.of(';', '\t', '|', ',')
                .max(Comparator.comparing(delimiter -> sample(delimiter, SAMPLE_LINES)
                        .mapToLong(line -> Math.min(line.cells.size(), 2) + Math.min(line.filledCells(), 2))
                        .sum()))
                .orElseThrow();
    }

    /** Returns the first of the lines with the most filled cells. */
    Line likeliestHeader() {
        return sample(likeliestDelimiter(), SAMPLE_LINES)
                .max(Comparator.comparing(Line::filledCells))
                .orElse(new Line(List.of(), 0));
    }

    /** Returns the first line with more than one filled cell, which passes over a title. */
    Line firstLineWithSeveralCells(char delimiter) {
        return sample(delimiter, SAMPLE_LINES)
                .filter(line -> line.filledCells() > 1)
                .findFirst()
                .orElse(new Line(List.of(), 0));
    }

    /** Returns the number of cells in the widest line. */
    int width(char delimiter) {
        return sample(delimiter, lines.size())
                .mapToInt(line -> line.cells.size())
                .max()
                .orElse(0);
    }

    /** Returns the index of the line after Excel's hint {@code sep=;}, or else 0. */
    int firstRow() {
        return lines.getFirst().matches("(?i)\"?sep=.\"?") ? 1 : 0;
    }

    /** Splits a line into trimmed cells. It unwraps {@code ="007"}, which Excel writes to keep a value as text. */
    static List<String> splitCells(CsvRows csv, String line) {
        return csv.parseLine(line + "\n").stream()
                .map(cell -> SURROUNDING_SPACE.matcher(cell).replaceAll(""))
                .map(cell -> cell.startsWith("=") ? cell.replaceFirst("^=\"(.*)\"$", "$1") : cell)
                .toList();
    }

    /** Returns a cell, or an empty text if the line is too short. */
    static String cellAt(List<String> cells, int index) {
        return index < cells.size() ? cells.get(index) : "";
    }

    private Stream<Line> sample(char delimiter, int size) {
        return IntStream.range(0, Math.min(size, lines.size()))
                .filter(index -> !lines.get(index).startsWith("#"))
                .mapToObj(index -> lineAt(index, delimiter));
    }
}
