package io.aion.ctl.trial.recording;

import io.aion.ctl.json.Json;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes entries of the lines of a table, as {@link CsvWriter} writes it. One made by hand needs only {@code at} and {@code service}. */
final class CsvReader {

    /** A quote that is never closed would take in the rest of the file. */
    private static final int LONGEST_CELL = 16 << 20;

    private final List<String> cells = new ArrayList<>();
    private final StringBuilder cell = new StringBuilder();
    private boolean quoted;
    private List<List<Object>> paths = List.of();

    /**
     * Takes the next line, with its line end.
     *
     * @return the entry that it completes
     * @throws IllegalArgumentException with what is wrong
     */
    Optional<Json> take(String line) {
        if (!split(line)) {
            return Optional.empty();
        }
        List<String> row = List.copyOf(cells);
        cells.clear();
        if (row.stream().allMatch(String::isEmpty)) {
            return Optional.empty();
        }
        if (paths.isEmpty()) {
            readHeader(row.stream().map(CsvValues::text).toList());
            return Optional.empty();
        }
        return Optional.of(entry(row));
    }

    /** Whether a quote is open. */
    boolean isWithinCell() {
        return quoted;
    }

    /** Whether the row has ended. */
    private boolean split(String line) {
        for (int i = 0; i < line.length(); i++) {
            char next = line.charAt(i);
            if (quoted && line.startsWith("\"\"", i)) {
                cell.append(line.charAt(i++));
            } else if (next == '"' && (quoted || cell.isEmpty())) {
                quoted = !quoted;
            } else if (!quoted && next == ',') {
                endCell();
            } else if (quoted || (next != '\r' && next != '\n')) {
                cell.append(next);
            }
        }
        if (!quoted) {
            endCell();
        } else if (cell.length() > LONGEST_CELL) {
            throw new IllegalArgumentException("a quote is not closed");
        }
        return !quoted;
    }

    private void endCell() {
        cells.add(cell.toString());
        cell.setLength(0);
    }

    private void readHeader(List<String> columns) {
        if (!columns.containsAll(List.of("at", "service"))) {
            throw new IllegalArgumentException("the first row must name the columns at and service, between commas");
        }
        paths = columns.stream().map(CsvColumns::path).toList();
        if (new HashSet<>(paths).size() < paths.size()) {
            throw new IllegalArgumentException("two columns have the same name");
        }
    }

    private Json entry(List<String> row) {
        if (row.size() > paths.size()) {
            throw new IllegalArgumentException("this row has " + row.size() + " cells, the first has " + paths.size());
        }
        Map<List<Object>, Json> values = new LinkedHashMap<>();
        for (int i = 0; i < row.size(); i++) {
            List<Object> path = paths.get(i);
            CsvValues.read(row.get(i)).ifPresent(value -> values.put(path, value));
        }
        values.putIfAbsent(List.of("key"), Json.of(Kanban.DEFAULT_KEY));
        Json entry = CsvColumns.entry(values);
        if (entry.at("service").text().isEmpty()) {
            throw new IllegalArgumentException("service is empty");
        }
        if (entry.at("id").isNull()) {
            entry = entry.with("id", Json.of(KanbanId.first(Clock.fixed(Entries.at(entry), ZoneOffset.UTC))));
        }
        return entry.at("flow").isNull() ? entry.with("flow", entry.at("id")) : entry;
    }
}
