package io.aion.ctl.trial.recording;

import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.json.JsonWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One value as the content of a cell, and back. A number, {@code true}, {@code false}, {@code null} and a list are written as in JSON. A
 * text is written as it is, with an apostrophe before it if a spreadsheet or AION would take it for something else.
 */
final class CsvValues {

    private static final Pattern NOT_PLAIN = Pattern.compile(
            "(?is)|\\s*[-=+@].*|['\\[{\t\r].*|true|false|null|\\s*(?:\\d+\\.?\\d*|\\.\\d+)(?:e[-+]?\\d+)?\\s*");
    private static final Pattern IN_JSON =
            Pattern.compile("(?s)[\\[{].*|-?(?:0|[1-9]\\d*)(?:\\.\\d+)?(?:[eE][-+]?\\d+)?");
    /** A spreadsheet saves them in capitals. */
    private static final Pattern WORD = Pattern.compile("(?i)true|false|null");

    private CsvValues() {}

    static String write(Json value) {
        if (value instanceof Json.Text(String text)) {
            return NOT_PLAIN.matcher(text).matches()
                            || !SpreadsheetCells.marks(text).isEmpty()
                    ? "'" + text
                    : text;
        }
        return JsonWriter.line(value);
    }

    /**
     * Empty for an empty cell: the kanban has no such field.
     *
     * @throws IllegalArgumentException for a cell that begins like JSON and is none
     */
    static Optional<Json> read(String cell) {
        if (cell.isEmpty()) {
            return Optional.empty();
        }
        if (WORD.matcher(cell).matches()) {
            return Optional.of(JsonReader.read(cell.toLowerCase(Locale.ROOT)));
        }
        return Optional.of(IN_JSON.matcher(cell).matches() ? JsonReader.read(cell) : Json.of(text(cell)));
    }

    /** A cell that can only be a text. */
    static String text(String cell) {
        return cell.startsWith("'") ? cell.substring(1) : cell;
    }
}
