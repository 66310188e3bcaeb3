package io.aion.ctl.trial.recording;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a recording (logged kanban) as CSV for a spreadsheet, following RFC 4180. Each kanban is a row, and each
 * metadata field is a column.
 */
final class CsvWriter {

    private static final int MAX_COLUMNS = 1_000;
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\r\n]");

    private CsvWriter() {}

    static void write(Recording recording, Path file) throws IOException {
        // The first pass collects the columns, and the second writes the rows.
        Set<String> usedColumns = new LinkedHashSet<>(CsvColumns.LEADING_COLUMNS);
        recording.read(entry -> {
            usedColumns.addAll(CsvColumns.toColumns(entry).keySet());
            if (usedColumns.size() > MAX_COLUMNS) {
                throw CommandFailedException.refused(
                        "the metadata has more than " + MAX_COLUMNS
                                + " fields, too many for a CSV file. Select one microservice with --service, or save as .jsonl");
            }
        });
        List<String> columns = Stream.concat(
                        usedColumns.stream().filter(column -> !CsvColumns.TRAILING_COLUMNS.contains(column)),
                        CsvColumns.TRAILING_COLUMNS.stream().filter(usedColumns::contains))
                .toList();
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            // Without a byte order mark, Excel reads UTF-8 in the system's code page.
            out.print('\uFEFF');
            out.print(formatRow(columns.stream().map(column -> CsvValues.format(Json.of(column)))));
            recording.read(entry -> {
                Map<String, Json> values = CsvColumns.toColumns(entry);
                out.print(formatRow(columns.stream()
                        .map(column -> values.get(column) instanceof Json value ? CsvValues.format(value) : "")));
            });
            if (out.checkError()) {
                throw new IOException("the write failed; the disk may be full");
            }
        }
    }

    private static String formatRow(Stream<String> cells) {
        return cells.map(cell -> NEEDS_QUOTES.matcher(cell).find() ? '"' + cell.replace("\"", "\"\"") + '"' : cell)
                .collect(Collectors.joining(",", "", "\r\n"));
    }
}
