package io.aion.ctl.trial.recording;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.PlainValues;
import io.aion.ctl.trial.engine.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A recording as a table for a spreadsheet (RFC 4180): a row for each kanban, and a column for each field of the metadata. */
final class Csv {

    private static final List<String> FIRST = List.of("at", "service", "number", "key", "flow", "id");
    private static final int MOST_COLUMNS = 1_000;

    private Csv() {}

    static void write(Recording recording, Path file) throws IOException {
        Set<String> fields = new LinkedHashSet<>();
        recording.read(entry -> {
            fields.addAll(values(entry).keySet());
            if (fields.size() > MOST_COLUMNS) {
                throw new Failure(
                        ExitCode.REFUSED,
                        "the metadata has more than " + MOST_COLUMNS
                                + " fields; choose one --service, or save as .jsonl");
            }
        });
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            // Without this mark Excel takes UTF-8 for the system's code page.
            out.print('\uFEFF');
            out.print(row(Stream.concat(
                    FIRST.stream(),
                    fields.stream().map(field -> FIRST.contains(field) ? "metadata." + field : field))));
            recording.read(entry -> {
                Map<String, @Nullable Object> values = values(entry);
                out.print(row(Stream.concat(
                        FIRST.stream().map(name -> entry.at(name).text()),
                        fields.stream().map(values::get))));
            });
            if (out.checkError()) {
                throw new IOException("is the disk full?");
            }
        }
    }

    private static Map<String, @Nullable Object> values(Json entry) {
        return Values.byPath(PlainValues.fields(entry.at("metadata")));
    }

    private static String row(Stream<?> cells) {
        return cells.map(Csv::cell).collect(Collectors.joining(",", "", "\r\n"));
    }

    /** A spreadsheet would run a text that begins like a formula. An apostrophe before it keeps it a text. */
    private static String cell(@Nullable Object value) {
        if (!(value instanceof String written)) {
            return value == null ? "" : PlainValues.line(value);
        }
        String text = written.matches("(?s)\\s*[-=+@].*|[\t\r].*") ? "'" + written : written;
        return text.matches("(?s).*[\",;\r\n].*") ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
