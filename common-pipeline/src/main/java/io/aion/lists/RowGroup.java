package io.aion.lists;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Collects the rows of a list that share one warning, so that the warning is printed once and stays short. */
final class RowGroup {

    private static final int MAX_LISTED = 20;
    private static final int MAX_CELL_LENGTH = 60;

    /** The last line of each run of lines, by its first line. */
    private final TreeMap<Integer, Integer> ranges = new TreeMap<>();

    private final Set<String> cells = new LinkedHashSet<>();

    /** Adds a line, which must not be before the earlier ones. An empty cell is not quoted. */
    void add(int line, String cell) {
        boolean extendsLastRange = !ranges.isEmpty() && ranges.lastEntry().getValue() >= line - 1;
        ranges.put(extendsLastRange ? ranges.lastKey() : line, line);
        if (!cell.isEmpty()) {
            cells.add(quote(cell));
        }
    }

    int firstLine() {
        return ranges.firstKey();
    }

    /** Returns the end of the warning, such as {@code ('Motor', 'WORD'): 2-4, 9}. */
    @Override
    public String toString() {
        List<String> lines = ranges.entrySet().stream()
                .map(range -> range.getKey() + (range.getValue() > range.getKey() ? "-" + range.getValue() : ""))
                .toList();
        return (cells.isEmpty() ? "" : " (" + abbreviate(cells) + ")") + ": " + abbreviate(lines);
    }

    static String quote(String cell) {
        return "'" + (cell.length() > MAX_CELL_LENGTH ? cell.substring(0, MAX_CELL_LENGTH) + "…" : cell) + "'";
    }

    private static String abbreviate(Collection<String> items) {
        String rest = items.size() > MAX_LISTED ? " and " + (items.size() - MAX_LISTED) + " more" : "";
        return items.stream().limit(MAX_LISTED).collect(Collectors.joining(", ", "", rest));
    }
}
