package io.aion.ctl.output;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Formats a text table. To fit a width, it truncates the last column first and then the widest ones. Control characters
 * in cells are replaced, so that data can't control the terminal.
 */
public final class Table {

    private static final int MIN_COLUMN = 8;

    private final List<String> headers;
    private final List<List<String>> rows = new ArrayList<>();

    /**
     * Creates a table. A header that ends in {@code >} marks a right-aligned column. A header that ends in {@code !}
     * marks a fixed column, which is never truncated.
     */
    public Table(String... headers) {
        this.headers = new ArrayList<>(List.of(headers));
    }

    /** Adds a row, which must have one cell per column. */
    public void row(String... cells) {
        if (cells.length != headers.size()) {
            throw new IllegalArgumentException(cells.length + " cells for " + headers.size() + " columns");
        }
        rows.add(new ArrayList<>(Stream.of(cells).map(Table::printable).toList()));
    }

    /** Removes the given columns unless {@code wanted} is true. Call it after adding the last row. */
    public Table keepIf(boolean wanted, String... columns) {
        if (!wanted) {
            for (String header : columns) {
                int column = headers.indexOf(header);
                headers.remove(column);
                rows.forEach(row -> row.remove(column));
            }
        }
        return this;
    }

    /** Returns the {@link #lines}, or only {@code none} if there are no rows. */
    public List<String> linesOr(String none, int width) {
        return rows.isEmpty() ? List.of(none) : lines(width);
    }

    /** Returns the header and the rows, fitted to the width. */
    public List<String> lines(int width) {
        int[] widths = widths(width);
        List<String> lines = new ArrayList<>();
        lines.add(line(headers.stream().map(Table::title).toList(), widths));
        rows.forEach(row -> lines.add(line(row, widths)));
        return lines;
    }

    /** Truncates a text to a width, with an ellipsis. */
    public static String cut(String text, int width) {
        if (Columns.width(text) <= width) {
            return text;
        }
        return width <= 1 ? "" : text.substring(0, Columns.prefixLength(text, width - 1)) + "…";
    }

    /** Replaces line breaks and control characters, so that a text is safe to print. */
    public static String printable(String text) {
        boolean clean = text.chars().noneMatch(Character::isISOControl);
        return clean ? text : text.replaceAll("\\s*\\R\\s*", " | ").replaceAll("\\p{Cc}", "·");
    }

    private int[] widths(int width) {
        int[] widths = new int[headers.size()];
        for (int i = 0; i < widths.length; i++) {
            widths[i] = title(headers.get(i)).length();
            for (List<String> row : rows) {
                widths[i] = Math.max(widths[i], Columns.width(row.get(i)));
            }
        }
        int excess = totalWidth(widths) - width;
        while (excess > 0) {
            int last = widths.length - 1;
            boolean lastFirst =
                    widths[last] > MIN_COLUMN && !isRightAligned(headers.get(last)) && !isFixed(headers.get(last));
            int column = lastFirst ? last : widest(widths);
            int cut = column < 0 ? 0 : Math.min(excess, widths[column] - MIN_COLUMN);
            if (cut <= 0) {
                break;
            }
            widths[column] -= cut;
            excess -= cut;
        }
        return widths;
    }

    private String line(List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String cell = cut(cells.get(i), widths[i]);
            String space = " ".repeat(Math.max(0, widths[i] - Columns.width(cell)));
            line.append(i == 0 ? "" : "  ").append(isRightAligned(headers.get(i)) ? space + cell : cell + space);
        }
        return line.toString().stripTrailing();
    }

    /** Returns the index of the widest column that may be truncated, or -1. */
    private int widest(int[] widths) {
        int widest = -1;
        for (int i = 0; i < widths.length; i++) {
            if (!isFixed(headers.get(i)) && (widest < 0 || widths[i] > widths[widest])) {
                widest = i;
            }
        }
        return widest;
    }

    private static int totalWidth(int[] widths) {
        // Two spaces separate adjacent columns.
        return 2 * (widths.length - 1) + Arrays.stream(widths).sum();
    }

    private static String title(String header) {
        return isRightAligned(header) || isFixed(header) ? header.substring(0, header.length() - 1) : header;
    }

    private static boolean isRightAligned(String header) {
        return header.endsWith(">");
    }

    private static boolean isFixed(String header) {
        return header.endsWith("!");
    }
}
