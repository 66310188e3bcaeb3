package io.aion.lists;

import java.util.ArrayList;
import java.util.List;

/** Splits the lines of a table into cells (RFC 4180, with any delimiter). */
public final class CsvRows {

    /** The maximum cell length, which keeps an unclosed quote from consuming the rest of the file. */
    private static final int MAX_CELL_LENGTH = 16 << 20;

    /** The character that separates cells. */
    public final char delimiter;

    private final List<String> cells = new ArrayList<>();
    private final StringBuilder cell = new StringBuilder();
    private boolean insideQuotes;

    public CsvRows(char delimiter) {
        this.delimiter = delimiter;
    }

    /**
     * Parses the next line, including its terminator.
     *
     * @return the completed row, or an empty list while a quoted cell continues
     * @throws IllegalArgumentException if a quoted cell is too long
     */
    public List<String> parseLine(String line) {
        for (int i = 0; i < line.length(); i++) {
            char current = line.charAt(i);
            // Within quotes, a doubled quote is a literal one. An opening quote counts only at the start of a cell.
            if (insideQuotes && line.startsWith("\"\"", i)) {
                cell.append(line.charAt(i++));
            } else if (current == '"' && (insideQuotes || cell.chars().allMatch(c -> c == ' '))) {
                insideQuotes = !insideQuotes;
            } else if (!insideQuotes && current == delimiter) {
                endCell();
            } else if (insideQuotes || (current != '\r' && current != '\n')) {
                cell.append(current);
            }
        }
        if (insideQuotes) {
            if (cell.length() > MAX_CELL_LENGTH) {
                throw new IllegalArgumentException("a quote is not closed");
            }
            return List.of();
        }
        endCell();
        List<String> row = List.copyOf(cells);
        cells.clear();
        return row;
    }

    /** Returns whether a quoted cell continues on the next line. */
    public boolean isInsideQuotes() {
        return insideQuotes;
    }

    private void endCell() {
        cells.add(cell.toString());
        cell.setLength(0);
    }
}
