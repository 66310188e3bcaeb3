package io.aion.ctl.trial.recording;

import io.aion.ctl.json.Json;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.lists.CsvRows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses a CSV recording from {@link CsvWriter} or from a spreadsheet. Only the columns "at" and "service" are
 * required. Lines above the header are skipped.
 */
final class CsvReader {

    /** Finds the column "at" in a header. Groups 1 and 2 capture the delimiters before and after it. */
    private static final Pattern AT_COLUMN =
            Pattern.compile("(?i)(?:^|([,;\t|]))[\" \u00A0]*at[\" \u00A0]*(?:([,;\t|])|$)");

    private static final List<String> REQUIRED = List.of("at", "service");

    private final Path file;
    private final Optional<ZoneId> zone;
    /** The time of each microservice's last row, to detect unsorted rows. */
    private final Map<String, Instant> latest = new HashMap<>();

    private CsvRows rows = new CsvRows(',');
    /**
     * The path of each column within an entry. An unnamed column has an empty path. Empty until the header is found.
     */
    private List<List<Object>> paths = List.of();
    /** Whether the file has AION's own format, in which {@code 1,5} is a string and spaces are significant. */
    private boolean verbatim;

    private @Nullable Set<Character> decimalMarks;

    /** Creates a reader. {@code zone} applies to times without an offset. */
    CsvReader(Path file, Optional<ZoneId> zone) {
        this.file = file;
        this.zone = zone;
    }

    /**
     * Parses the next line, including its line break.
     *
     * @return the entry, if this line completes one
     * @throws IllegalArgumentException if the row is invalid
     */
    Optional<Json> readLine(String line) {
        if (paths.isEmpty()) {
            seekHeader(line);
            return Optional.empty();
        }
        List<String> row = cells(rows.parseLine(line));
        return row.stream().allMatch(String::isEmpty) ? Optional.empty() : Optional.of(entry(row));
    }

    /** Returns the error to report if the file ends after the current line. */
    Optional<String> errorAtEnd() {
        if (rows.isWithinCell()) {
            return Optional.of("a quote is not closed");
        }
        return paths.isEmpty() ? Optional.of("no row names the columns at and service") : Optional.empty();
    }

    /** Detects the delimiter and sets {@link #paths} if this line completes a header with the required columns. */
    private void seekHeader(String line) {
        if (!rows.isWithinCell()) {
            Matcher at = AT_COLUMN.matcher(line);
            if (!at.find() || (at.group(1) == null && at.group(2) == null)) {
                return;
            }
            rows = new CsvRows(at.group(at.group(1) == null ? 2 : 1).charAt(0));
        }
        List<String> header = rows.parseLine(line);
        verbatim = rows.delimiter == ',' && header.containsAll(CsvColumns.LEADING);
        List<String> names = new ArrayList<>(cells(header));
        // Accept the required columns in any case, such as "At".
        REQUIRED.stream()
                .filter(needed -> !names.contains(needed))
                .forEach(needed -> names.replaceAll(name -> name.equalsIgnoreCase(needed) ? needed : name));
        if (names.containsAll(REQUIRED)) {
            paths = names.stream()
                    .map(name -> name.isEmpty() ? List.of() : CsvColumns.path(CsvValues.text(name)))
                    .toList();
            Set<List<Object>> seen = new HashSet<>();
            if (!paths.stream().allMatch(path -> path.isEmpty() || seen.add(path))) {
                throw new IllegalArgumentException("two columns have the same name");
            }
        }
    }

    private List<String> cells(List<String> row) {
        return verbatim ? row : row.stream().map(SpreadsheetCells::trimmed).toList();
    }

    /** Converts a row to an entry, and supplies a missing connection key, id and flow. */
    private Json entry(List<String> row) {
        if (row.stream().skip(paths.size()).anyMatch(cell -> !cell.isEmpty())) {
            throw new IllegalArgumentException("this row has " + row.size() + " cells, the first has " + paths.size());
        }
        Map<List<Object>, Json> values = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(row.size(), paths.size()); i++) {
            List<Object> path = paths.get(i);
            String cell = row.get(i);
            if (!path.isEmpty()) {
                CsvValues.read(verbatim ? cell : SpreadsheetCells.normalize(cell, () -> decimalMark(cell)))
                        .ifPresent(value -> values.put(path, value));
            }
        }
        values.putIfAbsent(List.of("key"), Json.of(Kanban.DEFAULT_KEY));
        Json entry = CsvColumns.entry(values);
        if (entry.text("service").isEmpty()) {
            throw new IllegalArgumentException("service is empty");
        }
        Instant at = SpreadsheetCells.time(entry.text("at"), zone);
        if (latest.put(entry.text("service"), at) instanceof Instant before && at.isBefore(before)) {
            throw new IllegalArgumentException(
                    "this row is older than one above it; sort the rows by at, oldest first");
        }
        entry = entry.with("at", Json.of(at.toString()));
        if (entry.at("id").isNull()) {
            entry = entry.with("id", Json.of(KanbanId.first(Clock.fixed(at, ZoneOffset.UTC))));
        }
        return entry.at("flow").isNull() ? entry.with("flow", entry.at("id")) : entry;
    }

    /**
     * Guesses the decimal separator of an ambiguous cell such as 1.234, from the other numbers in the whole file. If
     * they are inconclusive, assumes a point in a comma-separated file.
     */
    private Optional<Character> decimalMark(String cell) {
        if (decimalMarks == null) {
            decimalMarks = marksInFile();
        }
        if (decimalMarks.size() == 1) {
            return decimalMarks.stream().findFirst();
        }
        return rows.delimiter == ',' && cell.contains(".") ? Optional.of('.') : Optional.empty();
    }

    private Set<Character> marksInFile() {
        Set<Character> found = new HashSet<>();
        CsvRows all = new CsvRows(rows.delimiter);
        try (TextLines lines = new TextLines(file)) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                cells(all.parseLine(line)).stream()
                        .map(SpreadsheetCells::decimalMarks)
                        .filter(marks -> marks.size() == 1)
                        .forEach(found::addAll);
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the rest of the file can't be read as UTF-8", e);
        }
        return found;
    }
}
