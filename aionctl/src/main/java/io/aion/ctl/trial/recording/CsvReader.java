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
 * Parses a CSV recording from {@link CsvWriter} or from a spreadsheet. Only two columns are required: "at" holds the
 * send time, and "service" the sender. Lines above the header are skipped.
 */
final class CsvReader {

    /** Finds the column "at" in a header. Groups 1 and 2 capture the delimiters before and after it. */
    private static final Pattern AT_COLUMN =
            Pattern.compile("(?i)(?:^|([,;\t|]))[\" \u00A0]*at[\" \u00A0]*(?:([,;\t|])|$)");

    private static final List<String> REQUIRED_COLUMNS = List.of("at", "service");

    private final Path file;
    private final Optional<ZoneId> zone;
    /** The time of each microservice's last row, to detect unsorted rows. */
    private final Map<String, Instant> lastTimeByService = new HashMap<>();

    private CsvRows rowParser = new CsvRows(',');
    /**
     * The path of each column within an entry. An unnamed column has an empty path. The list is empty until the header
     * is found.
     */
    private List<List<Object>> columnPaths = List.of();
    /** Whether the file has AION's own format, in which {@code 1,5} is a string and spaces are significant. */
    private boolean isNativeFormat;

    /** The decimal separators of the file's unambiguous numbers, or null until an ambiguous cell needs them. */
    private @Nullable Set<Character> decimalSeparators;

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
        if (columnPaths.isEmpty()) {
            tryReadHeader(line);
            return Optional.empty();
        }
        List<String> row = trimCells(rowParser.parseLine(line));
        return row.stream().allMatch(String::isEmpty) ? Optional.empty() : Optional.of(toEntry(row));
    }

    /** Returns the error to report if the file ends after the current line. */
    Optional<String> errorAtEnd() {
        if (rowParser.isInsideQuotes()) {
            return Optional.of("a quote is not closed");
        }
        return columnPaths.isEmpty()
                ? Optional.of("no header row has the columns 'at' and 'service'")
                : Optional.empty();
    }

    /** Detects the delimiter and sets {@link #columnPaths} if this line completes a header with the required columns. */
    private void tryReadHeader(String line) {
        if (!rowParser.isInsideQuotes()) {
            Matcher matcher = AT_COLUMN.matcher(line);
            if (!matcher.find() || (matcher.group(1) == null && matcher.group(2) == null)) {
                return;
            }
            rowParser =
                    new CsvRows(matcher.group(matcher.group(1) == null ? 2 : 1).charAt(0));
        }
        List<String> header = rowParser.parseLine(line);
        isNativeFormat = rowParser.delimiter == ',' && header.containsAll(CsvColumns.LEADING_COLUMNS);
        List<String> names = new ArrayList<>(trimCells(header));
        // Accept the required columns in any case, such as "At".
        REQUIRED_COLUMNS.stream()
                .filter(required -> !names.contains(required))
                .forEach(required -> names.replaceAll(name -> name.equalsIgnoreCase(required) ? required : name));
        if (names.containsAll(REQUIRED_COLUMNS)) {
            columnPaths = names.stream()
                    .map(name -> name.isEmpty() ? List.of() : CsvColumns.parsePath(CsvValues.parseString(name)))
                    .toList();
            Set<List<Object>> seen = new HashSet<>();
            if (!columnPaths.stream().allMatch(path -> path.isEmpty() || seen.add(path))) {
                throw new IllegalArgumentException("two columns have the same name");
            }
        }
    }

    private List<String> trimCells(List<String> row) {
        return isNativeFormat ? row : row.stream().map(SpreadsheetCells::trim).toList();
    }

    /** Converts a row to an entry, and supplies a missing connection key, id and flow. */
    private Json toEntry(List<String> row) {
        if (row.stream().skip(columnPaths.size()).anyMatch(cell -> !cell.isEmpty())) {
            throw new IllegalArgumentException(
                    "this row has " + row.size() + " cells, but the header row has " + columnPaths.size());
        }
        Map<List<Object>, Json> values = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(row.size(), columnPaths.size()); i++) {
            List<Object> path = columnPaths.get(i);
            String cell = row.get(i);
            if (!path.isEmpty()) {
                CsvValues.parse(
                                isNativeFormat
                                        ? cell
                                        : SpreadsheetCells.normalize(cell, () -> guessDecimalSeparator(cell)))
                        .ifPresent(value -> values.put(path, value));
            }
        }
        values.putIfAbsent(List.of("key"), Json.of(Kanban.DEFAULT_KEY));
        Json entry = CsvColumns.toEntry(values);
        if (entry.text("service").isEmpty()) {
            throw new IllegalArgumentException("service is empty");
        }
        Instant sentAt = SpreadsheetCells.parseTime(entry.text("at"), zone);
        if (lastTimeByService.put(entry.text("service"), sentAt) instanceof Instant previous
                && sentAt.isBefore(previous)) {
            throw new IllegalArgumentException(
                    "this row is older than an earlier row; sort the rows by 'at', oldest first");
        }
        entry = entry.with("at", sentAt.toString());
        if (entry.at("id").isNull()) {
            entry = entry.with("id", KanbanId.newFlowId(Clock.fixed(sentAt, ZoneOffset.UTC)));
        }
        return entry.at("flow").isNull() ? entry.with("flow", entry.at("id")) : entry;
    }

    /**
     * Guesses the decimal separator of an ambiguous cell such as 1.234, from the other numbers in the whole file. If
     * those numbers are inconclusive, a point in a comma-separated file counts as the decimal separator. Otherwise
     * returns empty.
     */
    private Optional<Character> guessDecimalSeparator(String cell) {
        if (decimalSeparators == null) {
            decimalSeparators = scanDecimalSeparators();
        }
        if (decimalSeparators.size() == 1) {
            return decimalSeparators.stream().findFirst();
        }
        return rowParser.delimiter == ',' && cell.contains(".") ? Optional.of('.') : Optional.empty();
    }

    private Set<Character> scanDecimalSeparators() {
        Set<Character> separators = new HashSet<>();
        CsvRows parser = new CsvRows(rowParser.delimiter);
        try (TextLineReader lines = new TextLineReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                trimCells(parser.parseLine(line)).stream()
                        .map(SpreadsheetCells::possibleDecimalSeparators)
                        .filter(candidates -> candidates.size() == 1)
                        .forEach(separators::addAll);
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the rest of the file can't be read as UTF-8", e);
        }
        return separators;
    }
}
