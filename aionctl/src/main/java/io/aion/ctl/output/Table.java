package io.aion.ctl.output;

import io.aion.ctl.json.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Formats a text table. To fit a width, it first truncates the last column, unless that column is right-aligned. It
 * then truncates the widest columns. Control characters in cells are replaced, so that data can't control the terminal.
 */
public final class Table {

    private static final int MIN_COLUMN_WIDTH = 8;

    private final List<Json> items;
    private final List<String> headers = new ArrayList<>();
    private final List<List<String>> rows = new ArrayList<>();

    /** Creates a table that has one row for each item, and no columns yet. */
    public Table(List<Json> items) {
        this.items = items;
        items.forEach(_ -> rows.add(new ArrayList<>()));
    }

    /** Adds a column that shows a field of each item. */
    public Table column(String header, String... path) {
        return column(header, item -> item.text(path));
    }

    /**
     * Adds a column. A header that ends in {@code >} marks a right-aligned column. A header that ends in {@code !}
     * marks a fixed column, which is never truncated.
     *
     * @param cell called once for each item, from the first to the last
     */
    public Table column(String header, Function<Json, String> cell) {
        headers.add(header);
        for (int i = 0; i < items.size(); i++) {
            rows.get(i).add(printable(cell.apply(items.get(i))));
        }
        return this;
    }

    /** Removes the given columns unless {@code condition} is true. */
    public Table keepColumnsIf(boolean condition, String... columns) {
        if (!condition) {
            for (String header : columns) {
                int column = headers.indexOf(header);
                headers.remove(column);
                rows.forEach(row -> row.remove(column));
            }
        }
        return this;
    }

    /** Returns the {@link #lines}, or only {@code emptyText} if there are no rows. */
    public List<String> linesOr(String emptyText, int width) {
        return rows.isEmpty() ? List.of(emptyText) : lines(width);
    }

    /**
     * Returns the header and the rows, fitted to the width if possible. Fixed columns keep their width, and no column
     * shrinks below {@link #MIN_COLUMN_WIDTH}.
     */
    public List<String> lines(int width) {
        int[] widths = fitColumnWidths(width);
        List<String> lines = new ArrayList<>();
        lines.add(formatRow(headers.stream().map(Table::withoutMarker).toList(), widths));
        rows.forEach(row -> lines.add(formatRow(row, widths)));
        return lines;
    }

    /** Truncates a text to a width, with an ellipsis. */
    public static String truncate(String text, int width) {
        if (TextWidth.width(text) <= width) {
            return text;
        }
        return width <= 1 ? "" : text.substring(0, TextWidth.prefixLength(text, width - 1)) + "…";
    }

    /** Replaces line breaks and control characters, so that a text is safe to print. */
    public static String printable(String text) {
        boolean isClean = text.chars().noneMatch(Character::isISOControl);
        return isClean ? text : text.replaceAll("\\s*\\R\\s*", " | ").replaceAll("\\p{Cc}", "·");
    }

    private int[] fitColumnWidths(int maxWidth) {
        int[] widths = new int[headers.size()];
        for (int i = 0; i < widths.length; i++) {
            widths[i] = withoutMarker(headers.get(i)).length();
            for (List<String> row : rows) {
                widths[i] = Math.max(widths[i], TextWidth.width(row.get(i)));
            }
        }
        int excess = totalWidth(widths) - maxWidth;
        while (excess > 0) {
            int last = widths.length - 1;
            boolean canShrinkLast = widths[last] > MIN_COLUMN_WIDTH
                    && !isRightAligned(headers.get(last))
                    && !isFixed(headers.get(last));
            int column = canShrinkLast ? last : widestShrinkableColumn(widths);
            int reduction = column < 0 ? 0 : Math.min(excess, widths[column] - MIN_COLUMN_WIDTH);
            if (reduction <= 0) {
                break;
            }
            widths[column] -= reduction;
            excess -= reduction;
        }
        return widths;
    }

    private String formatRow(List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String cell = truncate(cells.get(i), widths[i]);
            String padding = " ".repeat(Math.max(0, widths[i] - TextWidth.width(cell)));
            line.append(i == 0 ? "" : "  ").append(isRightAligned(headers.get(i)) ? padding + cell : cell + padding);
        }
        return line.toString().stripTrailing();
    }

    /** Returns the index of the widest column that may be truncated, or -1. */
    private int widestShrinkableColumn(int[] widths) {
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

    private static String withoutMarker(String header) {
        return isRightAligned(header) || isFixed(header) ? header.substring(0, header.length() - 1) : header;
    }

    private static boolean isRightAligned(String header) {
        return header.endsWith(">");
    }

    private static boolean isFixed(String header) {
        return header.endsWith("!");
    }
}
